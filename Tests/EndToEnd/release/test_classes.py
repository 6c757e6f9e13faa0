"""The classes that releases stored open unchanged, in SQLite and in PostgreSQL.

If a release continued the store of the one before, its folder may omit the files that stayed the same.
"""

import contextlib
import csv
import html
import io
import json
import lzma
import re
import shutil
import sqlite3
from urllib.parse import urlencode

import pytest
from support.learners import LAB, write_lab
from support.paths import LAB_IDS, RELEASED, releases_with
from support.server import Server
from support.visitor import Visitor

VERSIONS = releases_with("links.json")
# The releases that began with an empty store.
FRESH = {"0.3.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0", "0.14.0"}
POSTGRES_DUMP = "store.pgdump.sql.xz"
# These depend on the time at which they are read.
CHANGING = {"stuck"}
# The classes that had ended when a release stored them.
ENDED_CLASSES = {version: {"Evening course"} for version in ("0.5.0", "0.6.0", "0.7.0", "0.8.0")}
# Unfinished attempts that cannot continue, because their exam or their class had ended.
ENDED_ATTEMPTS = {"0.5.0": {
    ("Hana Sato", "yard/final"), ("Jörg Weiß", "yard/final"), ("Uma Patel", "yard/final"),
    ("Jörg Weiß", "scale-up/overview"), ("Noor Aziz", "mongodb/removing-a-shard"), ("Noor Aziz", "scale-out/overview"),
}}
ENDED_ATTEMPTS["0.6.0"] = ENDED_ATTEMPTS["0.5.0"] | {
    (name, "dock/incident") for name in ("Hana Sato", "Jörg Weiß", "Uma Patel")}
ENDED_ATTEMPTS["0.8.0"] = ENDED_ATTEMPTS["0.7.0"] = ENDED_ATTEMPTS["0.6.0"]
ENDED_ATTEMPTS["0.9.0"] = {("Learner B", "orchard/exam")}
ENDED_ATTEMPTS["0.10.0"] = {("Learner B", "bakery/exam")}
ENDED_ATTEMPTS["0.11.0"] = {("Learner B", "dairy/exam"), ("Learner C", "dairy/exam")}
ENDED_ATTEMPTS["0.13.0"] = ENDED_ATTEMPTS["0.12.0"] = {(f"Learner {letter}", "bakery/exam") for letter in "BCD"}
ENDED_ATTEMPTS["0.14.0"] = {
    ("Learner B", "garden/midterm-index"), ("Learner B", "garden/midterm-order"), ("Learner D", "garden/final-budget")}
# Bundled labs that are not assigned, and so are closed by an exam that is still open.
CLOSED_LABS = {"0.11.0": {"puzzles/votes"}, "0.13.0": {"puzzles/one-index"}}
# Exams that ended without an input. They have a grade of 0, but nothing to verify.
EMPTY_EXAMS = {"0.11.0": {("Learner C", "dairy/exam")}, "0.12.0": {("Learner D", "bakery/exam")}}
EMPTY_EXAMS["0.13.0"] = EMPTY_EXAMS["0.12.0"]
# The part in which a learner continues after starting an exam, by the exam's number.
FIRST_PARTS = {825939: "garden/final-index"}
# The fixtures for files that only some releases recorded.
OPTIONAL_FILES = {
    "unfinished": "unfinished.json", "mistakes": "mistakes.json", "skills": "skills.json", "downloads": "files.json",
    "written": "written.json", "codes": "codes.json", "exams": "exams.json", "pages": "pages.json"}


def level(test, version, database):
    """The gate opens and migrates the store of every release, and replays only the work of the newest two."""
    if test in (test_progress_is_the_same, test_links_join_codes_and_grades_are_the_same):
        is_in_gate = True
    elif version == VERSIONS[0]:
        # The oldest store needs every migration, so the gate also writes to it, in both databases.
        is_in_gate = test in (
            test_only_commands_that_write_migrate, test_classes_keep_their_labs_and_admission,
            test_unfinished_attempts_continue)
    elif test in (test_only_commands_that_write_migrate, test_stored_work_is_submitted_and_verified_with_the_same_points):
        # These repeat the replays of the released submissions.
        is_in_gate = version == VERSIONS[-1]
    else:
        is_in_gate = version in VERSIONS[-2:] and database == "sqlite"
    return () if is_in_gate else pytest.mark.slow


def pytest_generate_tests(metafunc):
    needed = [file for fixture, file in OPTIONAL_FILES.items() if fixture in metafunc.fixturenames]
    versions = [each for each in VERSIONS if all((RELEASED / each / file).exists() for file in needed)]
    databases = ["sqlite", "postgres"] if "store" in metafunc.fixturenames else ["sqlite"]
    metafunc.parametrize("release", [
        pytest.param((version, database), id=f"{version}-{database}", marks=level(metafunc.function, version, database))
        for version in versions for database in databases
        if database == "sqlite" or (RELEASED / version / POSTGRES_DUMP).exists()])


@pytest.fixture
def folder(release):
    return RELEASED / release[0]


@pytest.fixture
def unfinished(folder):
    closed = CLOSED_LABS.get(folder.name, ())
    return [entry for entry in recorded(folder, "unfinished.json") if entry["lab"] not in closed]


@pytest.fixture
def mistakes(folder):
    return recorded(folder, "mistakes.json")


@pytest.fixture
def skills(folder):
    return recorded(folder, "skills.json")


@pytest.fixture
def downloads(folder):
    return recorded(folder, "files.json")


@pytest.fixture
def written(folder):
    return recorded(folder, "written.json")


@pytest.fixture
def codes(folder):
    return recorded(folder, "codes.json")


@pytest.fixture
def exams(folder):
    return recorded(folder, "exams.json")


@pytest.fixture
def pages(folder):
    return recorded(folder, "pages.json")


def folders_up_to(folder):
    """The folders of the releases that wrote to this folder's store, oldest first."""
    if folder.name in FRESH:
        return [folder]
    return [*folders_up_to(RELEASED / VERSIONS[VERSIONS.index(folder.name) - 1]), folder]


def files(folder, pattern):
    """A release's files, with those that it shares with earlier ones, sorted by name."""
    latest = {file.name: file for each in folders_up_to(folder) for file in each.glob(pattern)}
    return [latest[name] for name in sorted(latest)]


def recorded(folder, name):
    [file] = files(folder, name)
    return json.loads(file.read_text())


def assert_contains(found, expected, path="$"):
    """Later versions may add fields, but not change any."""
    if isinstance(expected, dict):
        for key in expected.keys() - CHANGING:
            assert key in found, f"{path}.{key} is missing"
            assert_contains(found[key], expected[key], f"{path}.{key}")
    elif isinstance(expected, list):
        assert len(found) == len(expected), path
        for index, (one, other) in enumerate(zip(found, expected)):
            assert_contains(one, other, f"{path}[{index}]")
    elif path.endswith(".gradedBy"):
        # Once a lab is revised, its earlier edition is named after the last release that had it.
        assert found == expected or found.startswith(f"{expected} of shardlab "), path
    else:
        assert found == expected, path


@pytest.fixture
def store(request, tmp_path, release, folder):
    """The options that name a copy of the released store."""
    (tmp_path / "data").mkdir()
    shutil.copy(folder / "progress.sqlite", tmp_path / "data")
    if release[1] == "sqlite":
        return ["--data-dir", "data"]
    postgres = request.getfixturevalue("postgres")
    url, dump = postgres.new_database(), postgres.folder / "released.sql"
    dump.write_bytes(lzma.decompress((folder / POSTGRES_DUMP).read_bytes()))
    postgres.run("psql", "--no-psqlrc", "--quiet", "-v", "ON_ERROR_STOP=1", "-f", dump, url)
    return ["--store", url]


@pytest.fixture
def server(program, store):
    with Server(program, "serve", "--host", "127.0.0.1", "--workers", 1, *store) as server:
        yield server


def signed_in(server, folder, name):
    return Visitor(server.port).sign_in(recorded(folder, "links.json")[name])


def send(learner, path, entered):
    """Sends a line for the shell, or the fields of a form."""
    page = learner.get(path)
    fields = {"do": "line", "line": entered} if isinstance(entered, str) else dict(entered)
    if fields["do"] == "form":
        control = next(name for name in fields if name.startswith("control-"))
        fields["number"] = re.findall(r'id="form-(\d+)"', page[:page.index(f'name="{control}"')])[-1]
    learner.post(path, {**fields, "n": re.search(r'data-version="(\d+)"', page)[1]})


def install_packs(program, folder):
    """Later versions of a pack sort after earlier ones."""
    for pack in files(folder, "*.labs"):
        program.output("add", pack, "--data-dir", "packs")


def export_path(name):
    """The route that wrote a recorded CSV file."""
    if match := re.fullmatch(r"answers-class-(\d+)-(on-call|\w+)-([\w-]+)\.csv", name):
        return "/classes/{}/answers/{}/{}".format(*match.groups())
    number, form = re.fullmatch(r"grades-class-(\d+)-?(\w*)\.csv", name).groups()
    query = {"": "?form=plain", "import": "", "canvas": "?form=platform"}.get(form, f"?form={form}")
    return f"/classes/{number}/grades.csv{query}"


def filled_cells(text):
    """The cells of a file for a platform, by the first cell of their row and their heading."""
    headings, *rows = csv.reader(io.StringIO(text, newline=""))
    return {(row[0], heading): cell for row in rows for heading, cell in zip(headings, row) if cell}


def current_skills(program, store):
    return {(row["learner"], row["puzzle"]): row for row in program.json("progress", "--skills", *store)}


def test_progress_is_the_same(program, store, folder):
    assert_contains(program.json("progress", *store), recorded(folder, "progress.json"))


def test_only_commands_that_write_migrate(program, store, folder, request):
    def state():
        if store[0] == "--data-dir":
            return (program.folder / "data/progress.sqlite").read_bytes()
        return request.getfixturevalue("postgres").query(store[1], "SELECT * FROM shardlab_version")

    before = state()
    for command in (["progress"], ["learners", "list"], ["lti", "list"]):
        program.output(*command, *store)
    program.output("verify", store[1], "--class", list(recorded(folder, "classes.json"))[-1])
    assert state() == before
    # The latest release may have the current format.
    if folder.name == VERSIONS[0]:
        assert "Migrated the store" in program.run("learners", "link", "--instructor", *store).stderr


def with_share(answer):
    """Replaces the points and the maximum of an answer's row with their ratio."""
    points, maximum = answer[4:6]
    return [*answer[:4], points and round(float(points) / (float(maximum) or 1), 2), *answer[6:]]


def test_links_join_codes_and_grades_are_the_same(server, folder):
    for name in recorded(folder, "links.json").keys() - {"(administrator)"}:
        assert name in signed_in(server, folder, name).get("/account")
    for title, entry in recorded(folder, "classes.json").items():
        has_ended = title in ENDED_CLASSES.get(folder.name, ())
        page = Visitor(server.port).request("GET", f"/join/{entry['code']}", status=403 if has_ended else 200).text
        assert ("closed to new learners" if has_ended else title) in page
    administrator = signed_in(server, folder, "(administrator)")
    exports = files(folder, "grades-class-*.csv") + files(folder, "answers-class-*.csv")
    assert len(exports) >= 2
    for file in exports:
        new, old = administrator.get(export_path(file.name)), file.read_bytes().decode()
        if file.name.startswith("answers") or "details" in file.name:
            # Later releases append columns, and list answers without points.
            new, old = (list(csv.reader(io.StringIO(text, newline=""))) for text in (new, old))
            new = [row[:len(old[0])] for row in new if row[5] != "0" or row in old]
            if file.name.startswith("answers"):
                # Later releases give an exam's answers on the exam's scale.
                new, old = (rows[:1] + [with_share(row) for row in rows[1:]] for rows in (new, old))
        elif "import" in file.name:
            # Later releases give missed work 0 points.
            new, old = filled_cells(new), filled_cells(old)
            new = {cell: text for cell, text in new.items() if text != "0" or cell in old}
        elif "canvas" in file.name and "exams/" in old:
            # Later releases name an exam's new column after its title.
            for row in csv.DictReader((folder / "grades-class-1-details.csv").read_text().splitlines()):
                old = old.replace(row["lab"], row["title"]) if row["lab"].startswith("exams/") else old
        assert new == old, file.name


def test_classes_keep_their_labs_and_admission(program, server, folder):
    with contextlib.closing(sqlite3.connect(f"file:{folder}/progress.sqlite?immutable=1", uri=True)) as old:
        classes = old.execute("SELECT id, admission, has_all_labs FROM class").fetchall()
        old.row_factory = sqlite3.Row
        # The parts of an exam are not in the list of labs.
        assignments = [
            (row["class"], row["lab"]) for row in old.execute("SELECT * FROM assignment") if not dict(row).get("exam")]
    write_lab(program.folder)
    server.stop()
    administrator = signed_in(server.start().wait_until_ready(), folder, "(administrator)")
    for number, admission, has_all_labs in classes:
        assert f'value="{admission}" checked' in administrator.get(f"/classes/{number}/settings")
        page = administrator.get(f"/classes/{number}/labs")
        selected = set(re.findall(r'name="lab" value="([^"]*)" checked', page))
        expected = {lab for owner, lab in assignments if owner == number}
        if has_all_labs:
            expected |= {lab for lab in LAB_IDS if not lab.startswith("puzzles/")}
        assert selected & set(LAB_IDS) == expected & set(LAB_IDS)
        assert f'value="{LAB}"' in page
        assert LAB not in selected


def test_verify_and_class_report_the_grades(program, store, folder):
    title, entry = recorded(folder, "classes.json").popitem()
    [export] = files(folder, f"grades-class-{entry['id']}.csv")
    header, _, *rows = csv.reader(export.read_text("utf-8-sig").splitlines())
    expected = {(row[0], lab): float(cell) for row in rows for lab, cell in zip(header[1:-1], row[1:]) if cell}
    source = [store[1], "--class", title]

    def points(grades):
        return {(grade["learner"], grade["lab"]): grade["points"] for grade in grades}

    assert points(program.json("class", *source)["grades"]) == expected
    for key in EMPTY_EXAMS.get(folder.name, ()):
        del expected[key]
    assert points(each["grade"] for each in program.json("verify", *source)) == expected


def test_unfinished_attempts_continue(program, store, server, folder):
    before = recorded(folder, "progress.json")
    latest = {(row["learner"], row["course"], row["lab"], row["mode"]): row for row in before if not row["practice"]}
    ended = ENDED_ATTEMPTS.get(folder.name, ())
    unfinished = [
        row for row in latest.values() if row["passed"] < row["steps"] and (row["learner"], row["lab"]) not in ended
        and row["lab"] not in CLOSED_LABS.get(folder.name, ())]
    assert len(unfinished) >= 5
    for row in unfinished:
        learner = signed_in(server, folder, row["learner"])
        path = f"/labs/{row['lab']}?" + urlencode({key: row[key] for key in ("mode", "course") if row[key]})
        assert "Since the upgrade" not in learner.get(path), row
        send(learner, path, "6 * 7")
    after = program.json("progress", *store)
    expected = [(row["points"], row["passed"], row["inputs"] + (row in unfinished)) for row in before]
    assert [(row["points"], row["passed"], row["inputs"]) for row in after] == expected


def text_of(page):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", page)).split())


def start_exam(learner, entry):
    """A replaced start code is refused, and the current one starts the exam."""
    if "exam" in entry:
        exam = f"/exams/1/{entry['exam']}"
        assert f"{entry['minutes']} minutes" in text_of(learner.get(exam))
    else:
        exam = learner.request("GET", f"/labs/{entry['lab']}", status=303).headers["Location"]
    learner.post(exam, {"start-code": entry["replaced"]}, 403)
    learner.post(exam, {"start-code": entry["code"]})


def test_exams_keep_their_start_codes(server, folder, codes):
    staff = signed_in(server, folder, "(administrator)")
    for entry in codes:
        room = re.search(r'action="(/classes/1/exams/\d+)/rules"', staff.get(f"/classes/1/labs/{entry['lab']}"))[1]
        assert entry["code"] in staff.get(f"{room}/code")


def test_exams_with_parts_keep_their_start_codes(server, folder, exams):
    staff = signed_in(server, folder, "(administrator)")
    for entry in exams:
        assert entry["code"] in staff.get(f"/classes/1/exams/{entry['exam']}/code")


def test_pages_show_and_withhold_the_same(server, folder, pages):
    for entry in pages:
        text = text_of(signed_in(server, folder, entry["who"]).get(entry["path"]))
        assert [each for each in entry["has"] + entry.get("lacks", []) if each in text] == entry["has"], entry


def test_written_answers_and_their_comments_remain(server, folder, written):
    for entry in written:
        assert entry["text"] in signed_in(server, folder, "(administrator)").get(f"/classes/1/answers/{entry['lab']}")
        assignment = signed_in(server, folder, entry["learner"]).get(f"/labs/{entry['lab']}/assignment")
        assert entry.get("comment", "") in assignment


def test_drafts_remain_and_further_inputs_earn_the_same_points(program, store, server, folder, unfinished):
    codes = [entry for file in files(folder, "codes.json") + files(folder, "exams.json")
             for entry in json.loads(file.read_text())]
    exams = {(entry["learner"], entry.get("lab") or FIRST_PARTS[entry["exam"]]): entry
             for entry in codes if "learner" in entry}
    expected = {}
    # Exams come last, because a running one closes all other labs.
    for entry in sorted(unfinished, key=lambda entry: (entry["learner"], entry["lab"]) in exams or "column" in entry):
        learner, path = signed_in(server, folder, entry["learner"]), f"/labs/{entry['lab']}"
        if exam := exams.pop((entry["learner"], entry["lab"]), None):
            start_exam(learner, exam)
        if "draft" in entry:
            assert entry["draft"] in html.unescape(learner.get(path))
        if "inputs" in entry:
            for entered in entry["inputs"]:
                send(learner, path, entered)
            assert entry.get("says", "") in html.unescape(learner.get(path)), entry
            key = entry["learner"], entry["lab"]
            expected[key] = entry["points"]
            points = {(row["learner"], row["lab"]): row["points"] for row in program.json("progress", *store)}
            assert points[key] == entry["points"], entry
        if "grade" in entry:
            grades = filled_cells(signed_in(server, folder, "(administrator)").get("/classes/1/grades.csv?form=plain"))
            assert float(grades[entry["learner"], entry.get("column", entry["lab"])]) == entry["grade"], entry
    for key, skill in current_skills(program, store).items():
        if key in expected:
            assert (skill["level"], skill["solvedWithoutHints"]) == ("solved without hints", 1), key


def test_skills_are_the_same(program, store, skills):
    """Later versions may bundle more puzzles, and add cases to them."""
    found = current_skills(program, store)
    for skill in skills:
        key = skill["learner"], skill["puzzle"]
        if skill["puzzle"] in LAB_IDS:
            del skill["cases"]
        assert_contains(found[key], skill, str(key))


def test_learners_download_the_same_files(server, folder, downloads):
    for entry in downloads:
        path = f"/labs/{entry['lab']}/file?" + urlencode({key: entry[key] for key in ("step", "name")})
        assert entry["has"] in signed_in(server, folder, entry["learner"]).get(path), path


def test_mistakes_in_uploaded_labs_keep_their_counts(server, folder, mistakes):
    """Bundled labs are left out, because rewording advice restarts its count."""
    expected = [each for each in mistakes if each["lab"] not in LAB_IDS]
    assert expected
    texts = {each["text"] for each in expected}
    administrator = signed_in(server, folder, "(administrator)")
    row = re.compile(r'class="figure">(\d+).*?class="text">(.*?)</span>.*?class="dim">(.*?)</span>', re.DOTALL)
    found = []
    for lab in dict.fromkeys(each["lab"] for each in expected):
        page = html.unescape(administrator.get(f"/classes/1?lab={lab}&show=mistakes"))
        for step, section in re.findall(r'id="mistakes-(\d+)"(.*?)</section>', page, re.DOTALL):
            found += [{"lab": lab, "step": int(step), "learners": int(count), "text": text, "task": task}
                      for count, text, task in row.findall(section)]
        for text, link in re.findall(r'class="text">(.*?)</span>.*?href="([^"]*)"[^>]*>Play<', page, re.DOTALL):
            if text not in texts:
                continue
            # Another browser, because playing a mistake hides names.
            example = html.unescape(signed_in(server, folder, "(administrator)").get(link))
            assert text.removeprefix("The query fails ").split(".")[0] in example
    if "task" in expected[0]:
        assert found == expected
    else:
        # Only the pack's own advice was recorded, in any order.
        counts = [{key: each[key] for key in expected[0]} for each in found if each["text"] in texts]
        assert sorted(counts, key=str) == sorted(expected, key=str)


def test_stored_work_is_submitted_and_verified_with_the_same_points(program, store, folder):
    program.output("submit", "--all", "-o", "submissions", *store)
    install_packs(program, folder)
    found = program.json("verify", "submissions", "--data-dir", "packs")
    verified = [each for earlier in folders_up_to(folder) for each in recorded(earlier, "verify.json")]
    submitted = [each for each in verified if "downloaded-in-browser" not in each["file"]]
    assert {each["file"]: each["result"]["steps"] for each in found} == {
        each["file"]: each["result"]["steps"] for each in submitted}


def test_submissions_verify_with_the_same_results(program, folder):
    """A file that several releases have is verified with the last of them."""
    later = {file.read_bytes() for version in VERSIONS[VERSIONS.index(folder.name) + 1:]
             for file in (RELEASED / version).glob("submissions/*")}
    expected = [each for each in recorded(folder, "verify.json") if (folder / each["file"]).read_bytes() not in later]
    (program.folder / "submissions").mkdir()
    for each in expected:
        shutil.copy(folder / each["file"], program.folder / each["file"])
    install_packs(program, folder)
    assert_contains(program.json("verify", "submissions", "--data-dir", "packs"), expected)
