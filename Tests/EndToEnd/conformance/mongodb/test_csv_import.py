"""A CSV file with `typing: mongoimport` gives the documents that the real tool stores."""

import subprocess

import pytest
from support.hosts import HostShell
from support.mongodb import connect
from support.tools import require
from support.waiting import TIMEOUT

FILES = [
    "a,b\n10,x\nunknown,\n30,01/02/2024\n",
    'a,b\n007,"12"\n+5,-3\n3000000000,99999999999999999999\n1.50,1e3\n.5,5.\n',
    "a,b\ntrue,NULL\n0x10,1e999\ninf,-Infinity\n1 000,\"1,5\"\n",
    'a,b,c\n x , y z ," q "\n1\n1,2,3,4\n,,\n\na,b,c\n',
    '\ufeffname,to.city,to.zip\r\n"Say ""hi""",Köln,01067\r\n"two\nlines",,\r\n',
]


@pytest.mark.slow
def test_cells_are_typed_as_by_mongoimport(program, shared_cluster):
    port = shared_cluster().port
    for number, text in enumerate(FILES):
        (program.folder / f"{number}.csv").write_bytes(text.encode())
    entries = ", ".join(f"{{ file: {n}.csv, into: c{n}, typing: mongoimport }}" for n in range(len(FILES)))
    (program.folder / "csv.md").write_text(f"---\ntitle: CSV\ndata: [{entries}]\n---\n\n## Read {{.reading}}\n\nBegin.\n")
    with connect(port) as client, HostShell(program, "run", "csv.md", "--learner", "typist") as shell:
        for number, text in enumerate(FILES):
            subprocess.run(
                [require("mongoimport"), f"--port={port}", "--db=csv", "--drop", "--type=csv", "--headerline",
                 "--maintainInsertionOrder", f"{number}.csv", f"--collection=c{number}"],
                cwd=program.folder, check=True, capture_output=True, timeout=TIMEOUT)
            real = list(client.csv[f"c{number}"].find({}, {"_id": 0}))
            types = '{ $map: { input: { $objectToArray: "$$ROOT" }, in: { $type: "$$this.v" } } }'
            own = shell.value(f"db.c{number}.find({{}}, {{ _id: 0 }}).toArray()")
            assert own == real, text
            own_types = shell.value(f"db.c{number}.aggregate([{{ $project: {{ _id: 0, t: {types} }} }}]).toArray()")
            assert [row["t"][1:] for row in own_types] == [[type_name(value) for value in row.values()] for row in real], text
        client.drop_database("csv")


def type_name(value):
    return {"int": "int", "Int64": "long", "float": "double", "str": "string", "dict": "object"}[type(value).__name__]
