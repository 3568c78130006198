#!/usr/bin/env -S python3 -B
"""Times each command at ten times the duration, traffic and rows of a job.

Then times some jobs that are large in one respect only, at two sizes.
Fails if CPU time or peak memory grows clearly faster than the job.
docs/dev/performance.md explains the table.
"""
import argparse
import math
import os
import resource
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import extremes
import job

ROOT = Path(__file__).resolve().parents[2]
MAX_GROWTH = 15  # for ten times the job; the rest allows for noise


class Command(NamedTuple):
    line: str  # runs in the job's folder; {bin} holds the executables
    needs: tuple[str, ...] = ()  # the rows that write its input
    status: int = 0
    scales: bool = True  # False if it doesn't read the job
    build: str = ""  # runs beforehand in the repository, and isn't timed
    says: str = ""  # on stderr, since all refusals have the same status
    max_megabytes: float = math.inf  # exclusive


class Cost(NamedTuple):
    seconds: float
    megabytes: float

    def __str__(self) -> str:
        return f"{self.seconds:.2f} s, {self.megabytes:.0f} MB"


class Growth(NamedTuple):
    time: float
    memory: float

    def __str__(self) -> str:
        return f"{self.time:.1f}, {self.memory:.1f}"


def growth(cost: Cost, base: Cost) -> Growth:
    return Growth(cost.seconds / base.seconds, cost.megabytes / base.megabytes)


def on_trace(arguments: str) -> Command:
    return Command(f"meshsim {arguments} job.mtrace.zst", ("run --trace",))


def on_failure(arguments: str) -> Command:
    return Command(f"meshsim {arguments} bad-1.fail.toml", ("run, failing",))


def go_test(flags: str) -> Command:
    build = "go test -c -o {bin}/api ./.ci/costs"
    return Command("{bin}/api " + flags, build=build)


SWEEP = "meshsim sweep job.toml --runs 2"
HOSTS = "meshsim go run -C {root} {bin}/hosts.go"

COMMANDS = {
    "run": Command("meshsim run job.toml"),
    "run --json": Command("meshsim run job.toml --json"),
    "run --runs 2": Command("meshsim run job.toml --runs 2"),
    "run --trace": Command("meshsim run job.toml --trace job.mtrace.zst"),
    "run --trace jsonl": Command("meshsim run job.toml --trace job.jsonl"),
    "run, failing": Command("meshsim run bad.toml", status=1),
    "demo": Command("meshsim demo job.toml"),
    "check": Command("meshsim check job.toml"),
    "sweep": Command(SWEEP + " --out sweep"),
    "shard 0": Command(SWEEP + " --shard 0/2 --out part0"),
    "shard 1": Command(SWEEP + " --shard 1/2 --out part1"),
    "sweep merge": Command(
        "meshsim sweep merge part0 part1 --out all", ("shard 0", "shard 1")),
    "diff sweeps": Command(  # two seeds are too few for a verdict
        "meshsim diff sweep all", ("sweep", "sweep merge"), status=4),
    "diff traces": on_trace("diff job.mtrace.zst"),
    "fuzz": Command("meshsim fuzz job.toml --runs 1"),
    "explain": on_failure("explain"),
    "explain --route": Command(
        "meshsim explain job.mtrace.zst --route n7 n40", ("run --trace",)),
    "explain --envelope": on_trace("explain --envelope chat/100"),
    "inspect": on_trace("inspect --at {end}"),
    "shrink": on_failure("shrink --attempts 10"),
    "blame": on_failure("blame"),
    "keep": on_failure("keep --out kept"),
    "fork": Command("meshsim fork job.toml --at 24s --set link.loss=1%"),
    "replay": on_trace("replay"),
    "replay jsonl": Command(
        "meshsim replay job.jsonl", ("run --trace jsonl",)),
    "report": on_trace("report"),
    "export csv": on_trace("export --to csv"),
    "export parquet": on_trace("export --to parquet"),
    "export messages": on_trace("export --to csv --table messages"),
    "export pcapng": on_trace("export --to pcapng"),
    "export perfetto": on_trace("export --to perfetto"),
    "export wire": on_trace("export --to wire"),
    "topology": Command("meshsim topology job.toml --rank --suggest 2"),
    "scenario validate": Command("meshsim scenario validate job.toml"),
    "scenario resolve": Command("meshsim scenario resolve job.toml"),
    "scenario import": Command(
        "meshsim scenario import links.csv", scales=False),
    "scenario new": Command(
        "meshsim scenario new new.toml --network links.csv", scales=False),
    "external new": Command("meshsim external new notes", scales=False),
    "external check": Command(
        "meshsim external check -- python3 notes/node.py", ("external new",),
        scales=False),
    "run, programs": Command(
        "meshsim run programs.toml --trace programs.mtrace.zst",
        ("external new",)),
    "logs": Command("meshsim logs programs.mtrace.zst", ("run, programs",)),
    "go run": Command(
        HOSTS + " run {folder}/hosts.toml", build=HOSTS + " version"),
    "Scenario.Run": go_test("-test.run TestRun"),
    "meshtest.Check": go_test(
        "-test.run TestCheck -rapid.checks 2 -rapid.seed 1"),
}

EXTREMES = {  # these run in the folders that extremes.py writes
    "waiting": Command("meshsim run waiting.toml"),
    "waiting, round trips": Command("meshsim run requests.toml"),
    "run --since": Command("meshsim run new.toml --since old.toml", status=1),
    "too many failures": Command(
        "meshsim run links.toml", status=2, says="combinations; narrow it"),
    "too many combinations": Command(
        "meshsim sweep grid*.toml", status=2, says="combinations in total"),
    "wide sweep": Command(
        "meshsim sweep wide.toml --runs 1", max_megabytes=300),
    "backlog": Command("meshsim run backlog.toml"),
}

ROWS = COMMANDS | EXTREMES


class Failure(Exception):
    """A command reached the CPU limit, or ended in an unexpected way."""


class Bench:
    """Runs each command once per size, after the commands that it needs."""

    def __init__(self, scratch: Path, meshsim: Path, cpu_limit: int) -> None:
        self.scratch = scratch
        self.cpu_limit = cpu_limit
        self.costs: dict[tuple[str, str], Cost] = {}
        (scratch / "meshsim").symlink_to(meshsim.resolve(strict=True))
        os.environ["PATH"] = f"{scratch}{os.pathsep}{os.environ['PATH']}"
        starter = ROOT / "scenarios/program/starter/host/main.go.txt"
        shutil.copy(starter, scratch / "hosts.go")
        for name, size in job.SIZES.items():
            job.write(scratch / name, size)
        for name, scale in extremes.SCALES.items():
            extremes.write(scratch / name, scale)

    def arguments(self, line: str, size: str) -> list[str]:
        folder = self.scratch / size
        values: dict[str, object] = {
            "bin": self.scratch, "root": ROOT, "folder": folder}
        if size in job.SIZES:
            values["end"] = f"{job.SIZES[size].seconds}s"
        words = []
        for word in line.split():
            if "*" in word:
                words += sorted(path.name for path in folder.glob(word))
            else:
                words.append(word.format_map(values))
        return words

    def build(self, line: str) -> None:
        subprocess.run(
            self.arguments(line, "base"), cwd=ROOT,
            stdout=subprocess.DEVNULL, check=True)

    def cost(self, name: str, size: str) -> Cost:
        if (name, size) not in self.costs:
            for needed in ROWS[name].needs:
                self.cost(needed, size)
            self.costs[name, size] = self.measure(ROWS[name], size)
        return self.costs[name, size]

    def limit_cpu(self) -> None:
        limits = (self.cpu_limit, self.cpu_limit)
        resource.setrlimit(resource.RLIMIT_CPU, limits)

    def measure(self, command: Command, size: str) -> Cost:
        env = os.environ | {"GOMAXPROCS": "1"}
        for name in "GOGC", "GOMEMLIMIT":  # garbage is part of the cost
            env.pop(name, None)
        with tempfile.TemporaryFile("w+") as stderr:
            process = subprocess.Popen(
                self.arguments(command.line, size), cwd=self.scratch / size,
                env=env, stdout=subprocess.DEVNULL, stderr=stderr,
                preexec_fn=self.limit_cpu)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            seconds = usage.ru_utime + usage.ru_stime
            stderr.seek(0)
            said = stderr.read()
            if (process.returncode != command.status
                    or command.says not in said):
                raise Failure(
                    f"{size}: {command.line}: status {process.returncode} "
                    f"after {seconds:.0f} CPU seconds. {said}")
        return Cost(seconds, usage.ru_maxrss / 1024)


def print_row(bench: Bench, name: str) -> None:
    """Measures a command and prints its row, even if it is too steep."""
    command = COMMANDS[name]
    if command.build:
        bench.build(command.build)
    sizes = list(job.SIZES) if command.scales else ["base"]
    costs = [bench.cost(name, size) for size in sizes]
    runs = [bench.cost("run", size) for size in sizes]
    base = costs[0]
    growths = [growth(cost, base) for cost in costs[1:]]
    times, memories = zip(*map(growth, costs, runs))
    cells = [
        name,
        str(base),
        *map(str, growths),
        *[""] * (len(job.SIZES) - len(sizes)),
        str(Growth(max(times), max(memories))),
    ]
    print("|", " | ".join(cells), "|", flush=True)
    check(command, costs)


def print_extreme_row(bench: Bench, name: str) -> None:
    small, large = (bench.cost(name, size) for size in extremes.SCALES)
    ratios = growth(large, small)
    print(f"| {name} | {small} | {large} | {ratios} |", flush=True)
    check(EXTREMES[name], [small, large])


def check(command: Command, costs: list[Cost]) -> None:
    """Compares the costs with the first, and with the command's limit."""
    if any(max(growth(cost, costs[0])) > MAX_GROWTH for cost in costs):
        raise Failure(f"its cost grows more than {MAX_GROWTH} times")
    if any(cost.megabytes >= command.max_megabytes for cost in costs):
        raise Failure(f"it needs {command.max_megabytes} MB or more")


class Table(NamedTuple):
    columns: list[str]
    commands: dict[str, Command]
    print_row: Callable[[Bench, str], None]


TABLES = [
    Table(
        ["command", "base", "duration ×10", "traffic ×10", "rows ×10",
         "× run"],
        COMMANDS, print_row),
    Table(["job", "small", "×10", "growth"], EXTREMES, print_extreme_row),
]


def print_table(bench: Bench, table: Table, rows: list[str]) -> bool:
    """Prints those rows that the table has, and returns whether all pass."""
    names = [name for name in rows if name in table.commands]
    if not names:
        return True
    print("|", " | ".join(table.columns), "|")
    print("|---" * len(table.columns) + "|")
    passed = True
    for name in names:
        try:
            table.print_row(bench, name)
        except Failure as failure:
            print(f"costs: {name}: {failure}", file=sys.stderr)
            passed = False
    print()
    return passed


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, epilog="Rows: " + "; ".join(ROWS))
    parser.add_argument("meshsim", type=Path, help="the executable")
    parser.add_argument(
        "rows", nargs="*", help="measure only these rows (default: all)")
    parser.add_argument(
        "--cpu-limit", type=int, default=60, metavar="SECONDS",
        help="for each process (default: 60)")
    args = parser.parse_args()
    for name in args.rows:
        if name not in ROWS:
            parser.error(f"there is no row {name!r}; --help lists them")
    return args


def main() -> int:
    args = parse_arguments()
    rows = args.rows or list(ROWS)
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(Path(scratch), args.meshsim, args.cpu_limit)
        passed = [print_table(bench, table, rows) for table in TABLES]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
