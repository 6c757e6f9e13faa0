"""Whatever one person sends, the server process stays small and other learners' requests succeed."""

import concurrent.futures
import contextlib
import copy
import select
import shutil
import time

import pytest
from support.learners import LAB, LAB_PATH, LAB_TEXT, SOLUTION, Learner, working
from support.visitor import Visitor
from support.waiting import TIMEOUT, eventually

from .expensive import (
    UPLOADS,
    fill,
    instructor,
    marks,
    marks_in_shell,
    peak_mib,
    wait_for_replays,
    zeros,
)

MARKS = marks_in_shell(200_000)
INPUTS = [
    f"print({MARKS})",
    f"throw new Error({MARKS})",
    f"[{{ a: {MARKS}, b: 1 }}, {{ a: 1, b: 2 }}]",
    f"{MARKS}.localeCompare({MARKS} + 1)",
    f"{MARKS}.normalize()",
    'throw new Error("x".repeat(3000000))',
    "for (let i = 0; i < 20000; i++) print(i); db.adminCommand({ ping: 1 })",
    "1 // " + "x" * 60_000,
]


@pytest.mark.slow
def test_noisy_learner_does_not_fail_other_requests(serve, sql, sample):
    with serve("--workers", 1, "--memory", 512) as server:
        noisy, staff = Learner("noisy").enter(server), instructor(server)
        archive = zeros(large=sample(70, 250), stray=2)
        before = peak_mib(server.process.pid)

        def tab(seed):
            window = copy.copy(noisy)
            window.path = f"{LAB_PATH}?seed={seed}"
            return window

        tabs = [tab(seed) for seed in range(len(INPUTS))]
        with (
            working([Learner("other").enter(server)], 0.1) as wait,
            concurrent.futures.ThreadPoolExecutor(100) as pool,
        ):
            jobs = [
                pool.submit(staff.upload, UPLOADS, "files", "all.zip", archive)
                for _ in range(sample(2, 8))
            ]
            list(pool.map(Learner.type, tabs, INPUTS))
            pages = [pool.submit(window.page) for window in tabs * sample(3, 10)]
            for _ in range(sample(3, 12)):
                jobs.append(
                    pool.submit(
                        Visitor(server.port).post, "/name", {"name": marks(32_000)}, 400
                    )
                )
                jobs.append(pool.submit(noisy.get, "/"))
            jobs.append(
                pool.submit(
                    staff.upload,
                    "/classes/1/roster",
                    "roster",
                    "a.csv",
                    b"," * 4_000_000,
                    400,
                )
            )
            wait(3)
            assert max(len(page.result()) for page in pages) < 200_000
            tab(100).press("line", status=503, line=fill(200))
            for job in jobs:
                job.result()
            wait_for_replays(sql)
        assert peak_mib(server.process.pid) - before < 70
        assert "larger than 66 MiB" in staff.get(UPLOADS)
        assert sql("SELECT length(content) FROM upload") == [(0,), (0,)]
        assert noisy.get(f"{LAB_PATH}/output?seed=0&n=1") == marks(200_000)
        # Comparing takes linear time, but normalising does not.
        assert "was undone" not in tabs[3].page()
        assert "steps" in tabs[4].page()
        assert "was undone" in tabs[4].page()


@pytest.mark.slow
@pytest.mark.parametrize(("strings", "status"), [(25, 200), (100, 403)])
def test_progress_in_a_changed_lab_is_replayed_by_a_worker(
    serve, program, sql, strings, status
):
    """The attempt unlocks the next lab, unless its replay does not fit into the server's memory."""
    old, new = program.folder / "labs", program.folder / "new"
    (old / "sample/next.md").write_text(LAB_TEXT)
    (old / "courses").mkdir()
    (old / "courses/shops.md").write_text(
        f"---\ntitle: Shops\nmodes: [lab]\nlabs:\n  - {LAB}\n  - {{ lab: sample/next, requires: [{LAB}] }}\n---\n"
    )
    shutil.copytree(old, new)
    (new / f"{LAB}.md").write_text(LAB_TEXT.replace("== 1", ">= 1"))
    learner = Learner("learner")
    with serve("--labs", old, "--workers", 1) as server:
        for line in [fill(strings), SOLUTION, ":check"]:
            learner.enter(server).type(line)
    # Force a replay: work in an edition that a server has offered counts without one.
    sql("UPDATE logic SET is_offered = FALSE, load_token = NULL")
    with (
        serve("--labs", new, "--memory", 400) as server,
        concurrent.futures.ThreadPoolExecutor(3) as pool,
    ):
        before = peak_mib(server.process.pid)
        pages = list(pool.map(learner.enter(server).get, ["/", "/", "/courses/shops"]))
        assert peak_mib(server.process.pid) - before < 70
        assert ("/labs/sample/next?course=shops" in pages[-1]) == (status == 200)
        learner.request("GET", "/labs/sample/next?course=shops", status=status)


@pytest.mark.slow
def test_workers_replay_uploads_and_attempts_from_the_store(serve, sql):
    with serve("--workers", 1) as server:
        learner, staff = Learner("Ada").enter(server), instructor(server)
        for line in [SOLUTION, ":check"]:
            learner.type(line)
        staff.upload(
            UPLOADS, "files", "ada.submission", learner.page("/submission").encode()
        )
        staff.post("/classes/1/verify")
        wait_for_replays(sql)
        assert sql("SELECT points, problem FROM attempt_check") == [(4, None)]
        assert sql(
            "SELECT name, result ->> 'problem' FROM upload JOIN learner USING (person)"
        ) == [("Ada", None)]


def test_job_is_paused_after_three_crashes(serve, sql):
    with serve("--workers", 1) as server:
        staff = instructor(server)
        for crashes in [1, 2, 3]:
            eventually(lambda: not sql("SELECT 1 FROM lease"), "the last run to end")
            sql("INSERT INTO lease VALUES ('replays 1', 'dead server', 0)")
            staff.upload(UPLOADS, "files", f"{crashes}.txt", b"text")
            if crashes < 3:
                wait_for_replays(sql)
        eventually(lambda: "paused for 60 minutes" in server.log, "the pause")
        assert sql("SELECT file_name FROM upload WHERE is_pending") == [("3.txt",)]
        sql("UPDATE lease SET expires = 0")
        wait_for_replays(sql)


def upload_headers(visitor, size):
    """Sent without a body, they keep a request open."""
    return {
        "Cookie": "; ".join(
            f"{name}={value}" for name, value in visitor.cookies.items()
        ),
        "Content-Type": "multipart/form-data; boundary=b",
        "Content-Length": str(size),
    }


@pytest.mark.slow
def test_many_open_requests_delay_the_next_one(serve):
    with serve("--workers", 1) as server, contextlib.ExitStack() as stack:
        staff = instructor(server)
        for _ in range(16):
            connection = stack.enter_context(staff.connection())
            connection.request("POST", UPLOADS, headers=upload_headers(staff, 100))

        def is_delayed():
            start = time.monotonic()
            staff.get(UPLOADS)
            # A lower bound holds on any machine.
            return time.monotonic() - start >= 1

        eventually(is_delayed, "a delayed request")


@pytest.mark.slow
def test_uploads_in_progress_are_limited(serve):
    with serve("--workers", 1) as server:
        staff = instructor(server)
        headers = upload_headers(staff, 40 << 20)
        with staff.connection() as first, staff.connection() as second:
            connections = {}
            for connection in [first, second]:
                connection.request("POST", UPLOADS, headers=headers)
                connections[connection.sock] = connection
            [answered], _, _ = select.select(connections, [], [], TIMEOUT)
            response = connections[answered].getresponse()
            assert response.status == 429
            assert b"64 MiB" in response.read()
