"""Prints the lines of a list of new API that users don't need.

Usage: python3 unneeded.py SRC LIST. README.md has the rules.
"""

import re
import sys
from pathlib import Path

KEY = re.compile(r'^field .* (json|toml):"(?!-")')
REASON = re.compile(r" // +\S")
FIELD = re.compile(r"field [\w/]*\.(\w+)\.(\w+)")
METHOD = re.compile(r"method \(\*?[\w/]*\.(\w+)\) (\w+)")
QUALIFIED = re.compile(r"[\w/]*\.\w+")


def read_usage(src: Path) -> list[str]:
    """Returns the pages of the manual and the code of the examples."""
    patterns = ["README.md", "docs/*.md", "examples/*/README.md"]
    pages = [page for pattern in patterns for page in src.glob(pattern)]
    code = [*src.glob("examples/**/*.go"), *src.rglob("example*_test.go")]
    # The pages on upgrading list changes, whether or not users need them.
    texts = [p.read_text("utf-8") for p in pages if not p.match("upgrading*")]
    return texts + [re.sub("//.*", "", p.read_text("utf-8")) for p in code]


def is_used(line: str, texts: list[str]) -> bool:
    """Reports whether one of the texts uses the name that a line declares."""
    if member := FIELD.match(line) or METHOD.match(line):
        owner, name = member.groups()
        patterns = [rf"\b{owner}\b", rf"\.{name}\b|\b{name}:"]
    else:
        name = QUALIFIED.findall(line)[0].split("/")[-1]
        patterns = [rf"\b{re.escape(name)}\b"]
    return any(all(re.search(p, text) for p in patterns) for text in texts)


def main() -> None:
    """Prints the lines that no rule accepts."""
    texts = read_usage(Path(sys.argv[1]))
    needed_types = set()
    others = []
    for line in Path(sys.argv[2]).read_text("utf-8").splitlines():
        if line.startswith("comparable "):  # a property, not a name
            continue
        if REASON.search(line) or KEY.search(line) or is_used(line, texts):
            needed_types.update(QUALIFIED.findall(line.split(" // ")[0]))
        else:
            others.append(line)
    for line in others:
        is_type = line.startswith("type ")
        if not is_type or QUALIFIED.findall(line)[0] not in needed_types:
            print(line)


if __name__ == "__main__":
    main()
