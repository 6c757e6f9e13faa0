"""Style sheets and scripts that are read from a folder, as in a debug build."""

import re
from urllib.request import urlopen

from support.server import Server


def test_a_changed_asset_needs_only_a_reload(program, tmp_path):
    with Server(program, "serve", env={"SHARDLAB_ASSETS": str(tmp_path)}) as server:
        with urlopen(server.address) as page:
            files = server.address + re.search(r"(/files/\w+/)site\.css", page.read().decode())[1]
        for source, name in [("styles/cards.css", "site.css"), ("scripts/lab.js", "lab.js")]:
            (tmp_path / source).parent.mkdir()
            for text in ["first_version", "second_version"]:
                (tmp_path / source).write_text(text)
                with urlopen(files + name) as response:
                    assert text in response.read().decode()
                    assert response.headers["Cache-Control"] == "no-cache"
