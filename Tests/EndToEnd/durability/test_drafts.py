"""After SIGKILL of the server, every acknowledged draft of a written answer is still there."""

import concurrent.futures
import contextlib
import html
import re
import signal
import time

from support.learners import Learner
from support.visitor import NoResponse
from support.waiting import eventually
from support.writing import LAB, PATH, Exam

from .rounds import rounds

KILLS = 3
WRITERS = 6


class Writer(Learner):
    """Adds a word with each save."""

    words = 0
    base = ""

    def text(self, words):
        return " ".join(f"{self.name}-{number}" for number in range(words))

    def reload(self):
        """The save that got no response may have been stored too. Returns the URL for the next ones."""
        page = self.get(PATH)
        stored = re.search(r"data-draft=[^>]*>([^<]*)</textarea>", page)[1]
        assert stored in (self.text(self.words), self.text(self.words + 1)), f"{self.name} had saved {self.words} words"
        self.words = len(stored.split())
        self.base = re.search(r'name="base" value="(\w*)"', page)[1]
        return html.unescape(re.search(r'data-url="([^"]*/draft[^"]*)"', page)[1])

    def write(self, url):
        with contextlib.suppress(NoResponse):
            while True:
                response = self.request("POST", f"{url}&base={self.base}", self.text(self.words + 1), status=200)
                self.base, self.words = re.search(r'"base":"(\w+)"', response.text)[1], self.words + 1


@rounds(sampled=1, full=20)
def test_kills_lose_no_acknowledged_draft(program, serve, rng, _round):
    (program.folder / "labs/shop").mkdir()
    (program.folder / "labs/shop/first.md").write_text(LAB)
    writers, server = [Writer(f"w{number}") for number in range(WRITERS)], serve("--workers", "1")
    with server:
        exam = Exam(server)
        for writer in writers:
            exam.start(writer.enter(server))
    for _ in range(KILLS):
        with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool, server:
            urls = [writer.enter(server).reload() for writer in writers]
            wanted = max(writer.words for writer in writers) + rng.randrange(1, 4)
            jobs = list(map(pool.submit, (writer.write for writer in writers), urls))
            wait_for_words(writers, wanted, jobs)
            # Half of the kills follow an acknowledgement at once.
            time.sleep(rng.choice([0, rng.uniform(0, 0.15)]))
            assert server.stop(signal.SIGKILL) == -signal.SIGKILL
        for job in jobs:
            job.result()
    with server:
        for writer in writers:
            writer.enter(server).reload()


def wait_for_words(writers, count, jobs):
    def is_done():
        return any(writer.words >= count for writer in writers) or any(job.done() for job in jobs)

    eventually(is_done, "the drafts", interval=0.001)
