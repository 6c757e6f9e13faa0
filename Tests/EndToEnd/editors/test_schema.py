"""Validates YAML with the output of `shardlab schema`, and compares the verdicts with those of lint."""

import copy
import json
import re
from collections.abc import Iterator

import pytest
import yaml
from jsonschema import Draft7Validator
from support.paths import DOCUMENTS
from support.program import Program

from .docs import blocks
from .samples import samples, save, save_attachments

# The rules for mistakes that a schema can express.
RULES = {"unknown-key", "missing-key", "value", "empty-text", "variable-value", "unknown-scene", "unknown-metric"}
# Messages of these rules that depend on other values or files, which a schema cannot check. Nor does it apply a
# pattern to unquoted numbers and booleans.
BEYOND_SCHEMA = re.compile(
    "not declared above|the lower one first|has only one value"
    "|does not use the control|not a value of this control|whole steps above|values that all differ"
    "|`0` is not a valid name|applies only to a prediction|does not apply to a written answer"
    "|No card of this step introduces|`(0|true)` is not a valid (time to wait|version|size)"
    "|A form has no tries|Only a form can have a text field|The check does not use|not a setting of these controls"
    "|All labs of this course are optional"
    "|A handle needs controls|applies only to a handle|A corner needs a moment|not another slider with a time"
    "|`m(in|ax)` must be a number, not `(true|[0-9:]{5})`|whole minutes apart"
    "|names that no host has|settle must be a duration|is missing the key `observe`|This puzzle has no `cases`"
    "|both accepts and rejects"
)
# Values of the wrong type, and strings that YAML would read as another type without quotes.
REPLACEMENTS = [[], ["a"], {"a": "b"}, "", "word", "Two Words", "true", "3", True, 0]
# Boundary values on both sides of each limit.
NUMBERS = [1.5, -1, 4, 7, 8, 9, 20, 21, 1000, 1001, 10_000, 10_001, 1_000_000, 1_000_001]
LANGUAGES = """
    no DE-at zh-Hant-TW es-419 zh-yue de-CH-1996 sl-rozaj-biske en-u-ca-gregory en-x-a German de_DE d de- de--AT
    de-AT-CH de-a de-u-x en-x de-123456789 dé 12
""".split()


def paths(value, path=()) -> Iterator[tuple]:
    """The path to every value inside this one, and to itself."""
    yield path, value
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else []
    for key, child in children:
        yield from paths(child, (*path, key))


def changed(sample: dict, path: tuple, *replacement):
    """A copy in which the value at a path is replaced, or removed if no replacement is given."""
    root = {"": copy.deepcopy(sample)}
    parent, (*above, last) = root, ("", *path)
    for key in above:
        parent = parent[key]
    if replacement:
        parent[last] = replacement[0]
    else:
        del parent[last]
    return root[""]


def mutations(sample: dict) -> Iterator[dict]:
    for path, value in paths(sample):
        if isinstance(value, dict):
            yield changed(sample, path, value | {"unknown": "a"})
        if not path:
            continue
        if remainder := changed(sample, path):
            yield remainder
        others = list(REPLACEMENTS)
        others += NUMBERS if type(value) in (int, float) else []
        others += {"language": LANGUAGES, "description": ["x" * 90, "x" * 91]}.get(path[-1], [])
        yield from (changed(sample, path, other) for other in others)


def combinations(found: list[tuple[str, dict]]) -> Iterator[tuple[str, dict]]:
    """Each block with a key of another sample of its kind, for keys that exclude or need each other."""
    for kind, sample in found:
        for other in (other for other_kind, other in found if other_kind == kind):
            yield from ((kind, sample | {key: other[key]}) for key in other if key not in sample)


@pytest.fixture(scope="module")
def print_schema(program_path, tmp_path_factory):
    program = Program(program_path, tmp_path_factory.mktemp("schema"))
    return lambda *kind: json.loads(program.output("schema", *kind))


@pytest.fixture(scope="module")
def validators(print_schema):
    """A validator for each kind of YAML."""
    return {kind: Draft7Validator(print_schema(kind)) for kind in print_schema()["definitions"]}


def test_schemas_are_valid_draft_7(print_schema, validators):
    for schema in [print_schema(), *(validator.schema for validator in validators.values())]:
        assert schema["$schema"] == Draft7Validator.META_SCHEMA["$id"]
        Draft7Validator.check_schema(schema)


def test_combined_schema_accepts_every_kind(print_schema):
    validator = Draft7Validator(print_schema())
    assert [sample for _, sample in samples() if not validator.is_valid(sample)] == []
    assert not validator.is_valid({"unknown": "a"})


def test_samples_use_every_key(validators):
    found = samples()
    for kind, validator in validators.items():
        declared = {key for path, value in paths(validator.schema) if path[-1:] == ("properties",) for key in value}
        used = {path[-1] for name, sample in found if name == kind for path, _ in paths(sample) if path}
        assert declared <= used, f"No sample of {kind} has {sorted(declared - used)}. Add it to samples.py."


def test_schema_accepts_the_shipped_labs(validators):
    assert DOCUMENTS
    for path in DOCUMENTS:
        text = path.read_text()
        kind = "enhancements" if path.stem == "enhancements" else "course" if path.parent.name == "courses" else "lab"
        parts = [(kind, text[4 : text.index("\n---\n")])] + [block for block in blocks(text) if block[0] in validators]
        for kind, content in parts:
            # An expression may contain ": " without quotes, which is not valid YAML.
            quoted = re.sub(r"(?m)^(answer|when|after|value|rows|atLeast|atMost| +observe): ([^'\"|>].*: .*)$", quote, content)
            errors = validators[kind].iter_errors(yaml.safe_load(quoted))
            assert [f"{error.json_path}: {error.message}" for error in errors] == [], f"{kind} in {path}"


def quote(line: re.Match) -> str:
    return f"{line[1]}: {json.dumps(line[2])}"


def test_schema_agrees_with_lint(project, validators, sample):
    found = samples()
    variants = list(combinations(found)) + [(kind, each) for kind, value in found for each in mutations(value)]
    cases = found + variants[::sample(7, 1)]
    files = [save(project, number, kind, value) for number, (kind, value) in enumerate(cases)]
    save_attachments(project)
    messages = {}
    for diagnostic in json.loads(project.run("shardlab", "lint", "--json", status=1)):
        # The samples of controls are in steps without a scene.
        if diagnostic["rule"] in RULES and "names no scene" not in diagnostic["message"]:
            messages.setdefault(diagnostic["path"], []).append(diagnostic["message"])
    for file in files[: len(found)]:
        assert file not in messages, f"a sample has mistakes: {messages[file]}"
    differences = []
    for file, (kind, value) in zip(files, cases):
        error = next(validators[kind].iter_errors(value), None)
        expressible = [message for message in messages.get(file, []) if not BEYOND_SCHEMA.search(message)]
        if error and file not in messages:
            differences.append(f"{kind}: only the schema rejects {error.json_path}: {error.message[:150]}")
        elif expressible and not error:
            differences.append(f"{kind}: only lint says: {expressible[0]}")
    assert not differences, "the schema and lint disagree:\n" + "\n".join(dict.fromkeys(differences))
