"""Compares a build of meshsim with formats/ and release/, or renews release/.

Usage: compat.py check|record BIN SRC
BIN holds the executables that ./build has made from the source in SRC.
"""

import csv
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
RELEASE = HERE / "release"
JUDGED = (0, 1, 4)  # the exit statuses passed, failed and vacuous
TRACE = re.compile(r"\.(jsonl|mtrace)(\.gz|\.zst)?$")

Result = subprocess.CompletedProcess[str]
failures: list[str] = []


def fail(case: str, detail: str) -> None:
    failures.append(case)
    print(f"FAIL {case}: {detail}", flush=True)


def run(command: str) -> Result:
    """Runs a command that is split at spaces, without a shell."""
    return subprocess.run(command.split(), stdin=subprocess.DEVNULL,
                          capture_output=True, encoding="utf-8", timeout=600)


def describe(result: Result) -> str:
    output = (result.stderr or result.stdout).strip()
    return f"exit {result.returncode}: {output[-400:]}"


def succeed(command: str, statuses: tuple[int, ...] = (0,)) -> str:
    """Returns the output of a command, which must end with one of statuses."""
    result = run(command)
    if result.returncode not in statuses:
        fail(command, describe(result))
    return result.stdout


def read_lines(path: Path) -> list[str]:
    lines = path.read_text().splitlines()
    return [line for line in lines if line and not line.startswith("#")]


# formats/


def reader(file: Path) -> str:
    """Returns the executable that has the code of a sample's nodes."""
    return "program" if file.name.startswith("program-") else "meshsim"


def check_replay(file: Path) -> None:
    command = f"{reader(file)} replay {file}"
    result = run(command)
    is_same = result.returncode == 0 and result.stdout.startswith("same")
    # A changed run of users' code is a difference, with the commit in a note.
    refusal = {2: result.stderr, 3: result.stdout}.get(result.returncode, "")
    if not is_same and not re.search(r"commit.* [0-9a-f]{7}", refusal):
        fail(command, describe(result))


def check_record(file: Path) -> None:
    """Checks a trace or a failure file."""
    check_replay(file)
    succeed(f"{reader(file)} report {file} --out out/page.html")
    command = f"{reader(file)} export {file} --table events --to csv"
    first = next(csv.DictReader(succeed(command).splitlines()), None)
    if first is None:
        fail(command, "the table has no rows")
    else:
        succeed(f"{reader(file)} explain {file} --event {first['seq']}")


def check_scenario(file: Path) -> None:
    succeed(f"{reader(file)} run {file} --no-file --no-rerun", JUDGED)
    if file.name.endswith(".fail.toml"):
        check_record(file)


def check_merge(*folders: Path) -> None:
    """Merges sweeps, and compares the first with the result."""
    sources = " ".join(map(str, folders))
    merged = f"out/{'-'.join(folders[0].parts)}"
    succeed(f"meshsim sweep merge {sources} --out {merged}", JUDGED)
    command = f"meshsim diff {folders[0]} {merged}"
    if not re.search(r"\([1-9]\d* paired run", succeed(command, JUDGED)):
        fail(command, "no runs were compared")


def check_folder(folder: Path) -> None:
    """Checks a sweep, or the starters of a release."""
    name, kind = re.split(r"-(?=shard-\d+$|[a-z]+$)", str(folder))
    if kind == "starters":
        for file in sorted(folder.glob("*.toml")):
            check_scenario(file)
    elif kind == "unfinished":
        succeed(f"meshsim sweep {name}.toml --out {folder}", JUDGED)
    elif kind == "finished":
        for plan in sorted(folder.rglob("plan.json")):  # also a baseline's
            check_merge(plan.parent)
    elif kind == "shard-0":
        check_merge(folder, Path(f"{name}-shard-1"))
    elif kind != "shard-1":
        fail(str(folder), "no check knows this kind of folder")


def check_formats() -> None:
    """Opens each sample, in the ways that its name calls for."""
    for path in sorted(Path("formats").glob("*/*")):
        if path.is_dir():
            check_folder(path)
        elif path.suffix == ".toml":
            check_scenario(path)
        elif path.suffix in (".dot", ".graphml"):
            succeed(f"meshsim topology {path}")
        elif TRACE.search(path.name):
            check_record(path)
            succeed(f"meshsim diff {path} {path}")
        else:
            fail(str(path), "no check knows this kind of file")


# release/


def flags(command: str = "meshsim") -> Iterator[str]:
    """Yields a command, its subcommands and their flags."""
    text = succeed(f"{command} --help").partition("\nUsage:\n")[2]
    own = text.partition("\nGlobal Flags:\n")[0]
    yield command
    for pair in re.findall(r"^ +(?:(-\w), )?(--[a-z-]+)", own, re.M):
        yield from (f"{command} {flag}" for flag in pair if flag)
    for name in re.findall(r"^  ([a-z]+)  +[A-Z]", own, re.M):
        if name in ("go", "help"):  # these two pass --help on
            yield f"{command} {name}"
        else:
            yield from flags(f"{command} {name}")


def scenario_keys(schema: Any, path: str = "") -> Iterator[str]:
    """Yields the keys in a JSON Schema, and the words that each allows."""
    if isinstance(schema, list):
        for alternative in schema:
            yield from scenario_keys(alternative, path)
    elif isinstance(schema, dict):
        words = [w for w in schema.get("enum", []) if isinstance(w, str)]
        yield from (f"{path}={word}" for word in words)
        for name, inner in schema.get("properties", {}).items():
            key = f"{path}.{name}".lstrip(".")
            yield key
            yield from scenario_keys(inner, key)
        for keyword in ("items", "anyOf", "oneOf", "allOf"):
            yield from scenario_keys(schema.get(keyword), path)


def json_keys(value: Any, path: str) -> Iterator[str]:
    """Yields the path and type of every value, except containers and null."""
    if isinstance(value, dict):
        if path.endswith(".metrics"):  # many commands print the same object
            yield f"{path} object"
            path = "metrics "
        for key, inner in value.items():
            name = key if key.isidentifier() else "*"  # data, not a field
            yield from json_keys(inner, f"{path}.{name}")
    elif isinstance(value, list):
        for inner in value:
            yield from json_keys(inner, f"{path}[]")
    elif isinstance(value, bool):
        yield f"{path} boolean"
    elif isinstance(value, str):
        yield f"{path} string"
    elif value is not None:
        yield f"{path} number"


def columns(table: str, text: str) -> Iterator[str]:
    """Yields the columns of an export, with their positions if fixed."""
    header: list[str] = next(csv.reader(text.splitlines()), [])
    for position, name in enumerate(header, 1):
        if table == "events":  # a new field of events may stand anywhere
            yield f"{table} {name}"
        else:
            yield f"{table} {position:02} {name}"


class Observed:
    """What this build does with the inputs in release/."""

    def __init__(self) -> None:
        schema = json.loads(succeed("meshsim scenario schema") or "{}")
        self.lists: dict[str, set[str]] = {
            "flags.txt": set(flags()),
            "scenario-keys.txt": set(scenario_keys(schema)),
            "json-keys.txt": set(),
            "columns.txt": set(),
        }
        self.results: dict[str, Result] = {}
        self.digests = {
            arguments: self.digest(arguments)
            for arguments in read_table("digests.tsv")
        }
        self.statuses = {
            command: self.status(command)
            for command in read_table("commands.tsv")
        }

    def note_keys(self, verb: str, output: str) -> Any:
        """Parses the output of --json, and adds its keys to their list."""
        try:
            document = json.loads(output)
        except ValueError:
            return {}
        self.lists["json-keys.txt"].update(json_keys(document, f"{verb} "))
        return document

    def digest(self, command: str) -> str:
        result = run(f"{command} --json --no-file --no-rerun")
        document = self.note_keys("run", result.stdout)
        if result.returncode not in JUDGED or "digest" not in document:
            fail(command, describe(result))
        return f"{document.get('verdict')} {document.get('digest')}"

    def status(self, command: str) -> str:
        result = self.results[command] = run(command)
        words = command.split()
        if "--json" in words:
            self.note_keys(words[1], result.stdout)
        elif "--table" in words:
            table = words[words.index("--table") + 1]
            self.lists["columns.txt"].update(columns(table, result.stdout))
        return str(result.returncode)


def read_table(name: str) -> dict[str, str]:
    """Returns the recorded outcome of each command in a table."""
    rows = (line.rpartition("\t") for line in read_lines(RELEASE / name))
    return {command: outcome for outcome, _, command in rows}


def write_table(name: str, outcomes: dict[str, str]) -> None:
    """Replaces the outcomes in a table, and keeps its comments."""
    lines = []
    for line in (RELEASE / name).read_text().splitlines():
        command = line.rpartition("\t")[2]
        if command in outcomes:
            line = f"{outcomes[command]}\t{command}"
        lines.append(line + "\n")
    (RELEASE / name).write_text("".join(lines))


def write_list(name: str, lines: set[str]) -> None:
    (RELEASE / name).write_text("".join(f"{s}\n" for s in sorted(lines)))


def version() -> dict[str, Any]:
    found = json.loads(succeed("meshsim version --json"))
    return {key: found[key] for key in ("meshsim", "engine")}


def check_built_ins() -> None:
    """Loads them by name, because "scenario list" omits some."""
    names = read_lines(RELEASE / "built-ins.txt")
    result = run("meshsim scenario validate -q " + " ".join(names))
    if result.returncode != 0:
        fail("built-ins.txt", describe(result))


def check_digests(digests: dict[str, str]) -> None:
    released = json.loads((RELEASE / "version.json").read_text())
    is_new_engine = version()["engine"] > released["engine"]
    rows = (s.partition("\t") for s in read_lines(HERE / "corrections.tsv"))
    reasons = {command: reason.strip() for command, _, reason in rows}
    for command, recorded in read_table("digests.tsv").items():
        if digests[command] == recorded:
            continue
        is_corrected = reasons.pop(command, "") != "" and is_new_engine
        if not is_corrected:
            fail(command, f"{digests[command]}; the release gave {recorded}")
    for command in reasons:  # a stale line would hide the next change
        fail("corrections.tsv", f"delete the needless line {command}")


def check_release() -> None:
    observed = Observed()
    check_digests(observed.digests)
    for command, recorded in read_table("commands.tsv").items():
        if observed.statuses[command] != recorded:
            said = describe(observed.results[command])
            fail(command, f"the release gave exit {recorded}, but now {said}")
    for name, found in observed.lists.items():
        for line in read_lines(RELEASE / name):
            if line not in found:
                fail(name, f"removed or changed: {line}")
    check_built_ins()


def record_release(source: Path) -> None:
    observed = Observed()
    if failures:
        return
    write_table("digests.tsv", observed.digests)
    write_table("commands.tsv", observed.statuses)
    for name, lines in observed.lists.items():
        write_list(name, lines)
    library = (source / "scenarios/library").glob("*.toml")
    write_list("built-ins.txt", {file.stem for file in library})
    (RELEASE / "version.json").write_text(json.dumps(version()) + "\n")
    corrections = HERE / "corrections.tsv"
    lines_now = corrections.read_text().splitlines(keepends=True)
    corrections.write_text("".join(s for s in lines_now if s.startswith("#")))
    check_built_ins()


def main() -> int:
    mode, executables, source = sys.argv[1:]
    source_path = Path(source).resolve()
    for name in [n for n in os.environ if n.startswith(("MESHSIM", "RAPID"))]:
        del os.environ[name]
    python = os.path.dirname(sys.executable)  # a shim would start slowly
    folders = [os.path.abspath(executables), python, os.environ["PATH"]]
    os.environ["PATH"] = os.pathsep.join(folders)
    with tempfile.TemporaryDirectory() as work:
        shutil.copytree(RELEASE / "inputs", work, dirs_exist_ok=True)
        shutil.copytree(HERE / "formats", Path(work, "formats"))
        os.chdir(work)
        os.mkdir("out")
        if mode == "record":
            record_release(source_path)
        else:
            check_formats()
            check_release()
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
