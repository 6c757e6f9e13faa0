"""Where the checkout and the installed tools are."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = ROOT / ".build/release"
QUICK_BUILD = ROOT / ".build/quick/release"
TOOLS = ROOT / ".build/tools"
RELEASED = ROOT / "Tests/Support/Released"
# The bundled labs, courses and enhancements, which all have front matter.
DOCUMENTS = sorted(file for file in ROOT.glob("labs/*/*.md") if not file.name.endswith(".test.md"))
LAB_IDS = sorted(
    f"{file.parent.name}/{file.stem}" for file in DOCUMENTS
    if file.parent.name != "courses" and file.stem != "enhancements")


def releases_with(name: str) -> list[str]:
    """The versions whose recorded data has this file or folder, oldest first."""
    versions = [path.parent.name for path in RELEASED.glob(f"*/{name}")]
    return sorted(versions, key=lambda version: [int(part) for part in version.split(".")])
