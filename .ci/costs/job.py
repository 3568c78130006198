"""Writes the job that costs.py measures.

It has an irregular map, a flow table, a crash and three checks.
"""
import math
import random
from pathlib import Path
from typing import NamedTuple

NODES = 50
CRASHED = 23


class Size(NamedTuple):
    seconds: int = 30
    rate: int = 40  # messages per second, apart from the flow table
    rows: int = 60  # of the flow table


SIZES = {
    "base": Size(),
    "duration": Size(seconds=10 * Size().seconds),
    "traffic": Size(rate=10 * Size().rate),
    "rows": Size(rows=10 * Size().rows),
}


def links() -> str:
    """Links each random site to its two nearest predecessors."""
    rng = random.Random(8)
    sites = [(rng.uniform(0, 30), rng.uniform(0, 12)) for _ in range(NODES)]
    lines = ["source,target,latency"]
    for a in range(NODES):
        nearest = sorted((math.dist(sites[a], sites[b]), b) for b in range(a))
        lines += [f"n{a},n{b},{1 + round(km)}ms" for km, b in nearest[:2]]
    return "\n".join(lines) + "\n"


def flows(size: Size) -> str:
    rng = random.Random(9)
    survivors = [n for n in range(NODES) if n != CRASHED]
    lines = ["source,destination,start,stop,interval,deadline"]
    for _ in range(size.rows):
        a, b = rng.sample(survivors, 2)
        start = rng.randint(3000, 9000)
        stop = size.seconds - 3
        interval = rng.randint(4, 8)
        deadline = rng.randint(1, 3)
        lines.append(f"n{a},n{b},{start}ms,{stop}s,{interval}s,{deadline}s")
    return "\n".join(lines) + "\n"


def scenario(name: str, size: Size, dead_interval: str = "6s") -> str:
    return f"""version = 5
name = "{name}"
duration = "{size.seconds}s"
topology = {{ kind = "file", path = "links.csv" }}
fault = [{{ kind = "crash", nodes = "n{CRASHED}", at = "10s", until = "22s" }}]
allow_warnings = ["undelivered"]
traffic = [
  {{ name = "chat", from = "n7", rate = "{size.rate}/s", start = "3s" }},
  {{ name = "table", file = "flows.csv" }},
]

[routing]
strategy = "link_state"
max_hops = 20
hello_interval = "2s"
dead_interval = "{dead_interval}"

[[expect]]
eventually = "node('n{CRASHED}').up == false and routing.converged"
by = "20s"

[[expect]]
always = "traffic.lost <= 100000"

[[expect]]
at_end = "traffic.availability >= '60%'"
"""


PROGRAM = """
[[node]]
id = "n3"
exec = ["python3", "notes/node.py"]
mode = "app"
"""

HOSTS = "".join(f'[[node]]\nid = "n{n}"\ngo = "web"\n' for n in (0, 31, 44))


def write(folder: Path, size: Size) -> None:
    """Writes job.toml, and variants that fail or run programs or hosts."""
    folder.mkdir()
    files = {
        "links.csv": links(),
        "flows.csv": flows(size),
        "job.toml": scenario("job", size),
        "bad.toml": scenario("bad", size, dead_interval="20s"),
        "programs.toml": scenario("programs", size) + PROGRAM,
        "hosts.toml": scenario("hosts", size) + HOSTS,
    }
    for name, text in files.items():
        (folder / name).write_text(text)
