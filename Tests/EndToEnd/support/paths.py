"""Where the checkout and the installed tools are."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = ROOT / ".build/release"
QUICK_BUILD = ROOT / ".build/quick/release"
TOOLS = ROOT / ".build/tools"
RELEASED = ROOT / "Tests/Support/Released"
