"""The parts of `bench serve` that simulate a class get results and playbacks from the server."""

import pytest


@pytest.mark.slow
def test_paced_lesson_and_room(program):
    results = program.json("bench", "serve", "--part", "paced", "--part", "room", "--divisor", "50")
    values = {each["name"]: each["value"] for each in results}
    # So few learners may have no playback in the sampled minute.
    assert values.pop("serve-paced-frame") >= 0
    assert set(values) == {
        "serve-paced-result", "serve-paced-cpu", "serve-paced-inputs",
        "serve-room-result", "serve-room-playing", "serve-room-frame"}
    assert min(values.values()) > 0


@pytest.mark.slow
def test_exam_start(program):
    [result] = program.json("bench", "serve", "--part", "exam", "--divisor", "50")
    assert result["name"] == "serve-exam" and result["value"] > 0
