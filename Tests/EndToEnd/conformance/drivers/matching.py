"""Compares what the shell answered with what a unified test expects."""

MISSING = object()
"""Marks a missing value: a method returned nothing, or a document lacks a field."""

TYPES = {
    "array": list, "object": dict, "string": str, "bool": bool, "null": type(None), "int": int, "long": int,
    "double": (int, float),
}
# Errors that come from a server's reply; all others are the driver's own.
SERVER_ERRORS = {
    "MongoServerError", "MongoBulkWriteError", "MongoClientBulkWriteError", "MongoWriteConcernError",
}
# HostUnreachable, the error that the shell reports when a node closes the connection.
CLOSED_CONNECTION = 6

# Results and errors of individual writes, keyed by position. Each may have extra fields.
BY_POSITION = {"insertResults", "updateResults", "deleteResults"}


def plain(value):
    """A number without the wrapper that Extended JSON puts around it."""
    if isinstance(value, dict) and len(value) == 1:
        (key, inner), = value.items()
        if key in ("$numberLong", "$numberInt"):
            return int(inner)
        if key == "$numberDouble":
            return float(inner)
    return value


def differences(expected, actual, path: str = "", is_root: bool = True) -> list[str]:
    """Where a value differs from the expected one. A document at the root may have extra fields."""
    expected, actual = plain(expected), plain(actual)
    if isinstance(expected, dict):
        (operator, wanted), = expected.items() if len(expected) == 1 else [("", None)]
        if operator == "$$exists":
            return [] if (actual is not MISSING) == wanted else [f"{path}: should {'' if wanted else 'not '}exist"]
        if operator == "$$unsetOrMatches":
            return [] if actual in (MISSING, None) else differences(wanted, actual, path, is_root)
        if operator == "$$type":
            kinds = wanted if isinstance(wanted, list) else [wanted]
            return [] if any(has_type(actual, kind) for kind in kinds) else [f"{path}: expected {' or '.join(kinds)}"]
        if operator.startswith("$$"):
            return [f"{path}: unsupported operator {operator}"]
        if not isinstance(actual, dict):
            return [f"{path}: expected a document, got {shown(actual)}"]
        found = []
        for key, value in expected.items():
            inner = actual.get(key, MISSING)
            are_documents = isinstance(inner, dict) and isinstance(value, dict)
            if key in BY_POSITION and are_documents and value.keys() == inner.keys():
                value, inner = list(value.values()), list(inner.values())
            found += differences(value, inner, f"{path}.{key}", key in BY_POSITION)
        if not is_root:
            found += [f"{path}.{key}: not expected" for key in actual if key not in expected]
        return found
    if isinstance(expected, list):
        if not isinstance(actual, list) or len(actual) != len(expected):
            return [f"{path}: expected {shown(expected)}, got {shown(actual)}"]
        pairs = enumerate(zip(expected, actual))
        return [line for i, (e, a) in pairs for line in differences(e, a, f"{path}[{i}]", is_root)]
    is_equal = expected == actual and isinstance(expected, bool) == isinstance(actual, bool)
    return [] if is_equal else [f"{path}: expected {shown(expected)}, got {shown(actual)}"]


def has_type(value, kind: str) -> bool:
    if kind == "objectId":
        return isinstance(value, dict) and "$oid" in value
    if kind == "date":
        return isinstance(value, dict) and "$date" in value
    return kind in TYPES and isinstance(value, TYPES[kind]) and (kind == "bool" or not isinstance(value, bool))


def shown(value) -> str:
    return "nothing" if value is MISSING else repr(value)


def error_differences(expected: dict, error: dict) -> list[str]:
    """Where an error differs from expectError."""
    found = []
    message, labels = error.get("message", ""), error.get("errorLabels") or []
    if "isClientError" in expected:
        is_client = error.get("name") not in SERVER_ERRORS or error.get("code") == CLOSED_CONNECTION
        if is_client != expected["isClientError"]:
            found.append(f"{error.get('name')} should {'' if expected['isClientError'] else 'not '}be a driver's error")
    if "errorContains" in expected and expected["errorContains"].lower() not in message.lower():
        found.append(f"message: {message!r} lacks {expected['errorContains']!r}")
    if "errorCode" in expected and error.get("code") != expected["errorCode"]:
        found.append(f"code: expected {expected['errorCode']}, got {error.get('code')}")
    if "errorCodeName" in expected and error.get("codeName") != expected["errorCodeName"]:
        found.append(f"codeName: expected {expected['errorCodeName']}, got {error.get('codeName')}")
    required, forbidden = expected.get("errorLabelsContain", []), expected.get("errorLabelsOmit", [])
    found += [f"errorLabels: {label} is missing" for label in required if label not in labels]
    found += [f"errorLabels: {label} is not expected" for label in forbidden if label in labels]
    result = "partialResult" if error.get("name") == "MongoClientBulkWriteError" else "result"
    for key in ("errorResponse", "expectResult", "writeErrors", "writeConcernErrors"):
        if key in expected:
            field = result if key == "expectResult" else key
            wanted, actual = mongosh_result(expected[key]), error.get(field, MISSING)
            if key == "writeErrors" and isinstance(actual, dict) and wanted.keys() == actual.keys():
                wanted, actual = list(wanted.values()), list(actual.values())
            found += differences(wanted, actual, field)
    return found


def mongosh_result(expected):
    """mongosh calls the upserted _id of an update insertedId."""
    if isinstance(expected, dict) and "matchedCount" in expected and "upsertedId" in expected:
        return {"insertedId" if key == "upsertedId" else key: value for key, value in expected.items()}
    return expected
