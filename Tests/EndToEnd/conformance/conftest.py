from pathlib import Path


def seed_range(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def pytest_addoption(parser):
    add = parser.getgroup("conformance").addoption
    add("--seeds", type=seed_range, help="the generated scenarios to compare, such as 7 or 1000-1039")
    add("--answers", type=Path, help="a folder that records MongoDB's answers to scenarios, for later runs")
    add("--pymongo-tests", metavar="TEXT", help="run pymongo's tests whose names contain this, instead of a sample")
    add("--application-tests", metavar="EXPRESSION", default="", help="select tests of Eve and the others, like -k")
    add("--recheck", action="store_true", help="run other projects' tests that do not pass again on MongoDB")
