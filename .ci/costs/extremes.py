"""Writes the jobs for costs.py that are large in one respect only.

Each has its small size at scale 1, and ten times that at scale 10.
"""
from pathlib import Path

SCALES = {"small": 1, "large": 10}

STAR = """topology = { kind = "star", nodes = 9 }
link.latency = "2ms"
routing.strategy = "shortest_path"
"""


def flows(count: int, hub: str, keys: str) -> str:
    """Returns flows to the hub from each of eight nodes in turn."""
    return "".join(f"""
[[traffic]]
name = "f{i}"
from = "n{1 + i % 8}"
to = "{hub}"
{keys}
""" for i in range(count))


def waiting(count: int, kind: str, metric: str) -> str:
    """Checks a percentile all the time, while all flows have overdue work."""
    return f"""duration = "30s"
{STAR}
fault = [{{ kind = "pause", nodes = "n0", at = "5s", until = "25s" }}]
expect = [{{ always = "traffic.{metric}.p95 < '1m'" }}]
""" + flows(count, "n0", f'{kind}\nrate = "2/s"')


def wide(count: int) -> str:
    return f"""duration = "20s"
{STAR}
expect = [{{ at_end = "traffic.delivery_ratio > 0.9" }}]
""" + flows(count, "n0", 'interval = "2s"')


def ring(hub: str) -> str:
    nodes = [hub] + [f"n{i}" for i in range(1, 9)]
    lines = ["source,target,latency"]
    lines += [f"{nodes[i - 1]},{node},2ms" for i, node in enumerate(nodes)]
    return "\n".join(lines) + "\n"


def failover(count: int, hub: str, dead_interval: str) -> str:
    """Renaming the hub changes all flows, and most mixtures are invalid."""
    keys = 'arrivals = "periodic"\ninterval = "10s"\nstart = "3s"'
    return f"""duration = "22s"
topology = {{ kind = "file", path = "{hub}.csv" }}
routing = {{ strategy = "link_state", dead_interval = "{dead_interval}" }}
allow_warnings = ["undelivered"]
fault = [{{ kind = "crash", nodes = "n1", at = "8s" }}]
expect = [{{ at_end = "routing.reachability == 1" }}]
""" + flows(count, hub, keys)


def links(count: int) -> str:
    """Links each of 1,000 sites to the next few."""
    lines = ["source,target,latency"]
    for i in range(count):
        skipped, a = divmod(i, 1000)
        lines.append(f"s{a},s{(a + 1 + skipped) % 1000},2ms")
    return "\n".join(lines) + "\n"


EACH_FAILURE = """duration = "5s"
topology = { kind = "file", path = "links.csv" }
each_failure.at = "2s"
"""


def grid(combinations: int) -> str:
    durations = ", ".join(f'"{1 + i}s"' for i in range(combinations))
    return f"""duration = "1s"
{STAR}
sweep.vary.duration = [{durations}]
"""


def contacts() -> str:
    """Returns 1,000 contacts per hop, each with room for four messages."""
    lines = ["source,target,start,end"]
    for t in range(10, 20000, 20):
        lines += [f"a,b,{t}s,{t + 4.5}s", f"b,c,{t + 10}s,{t + 14.5}s"]
    return "\n".join(lines) + "\n"


def backlog(count: int) -> str:
    return f"""duration = "6h"
topology = {{ kind = "contacts", path = "contacts.csv" }}
link.bandwidth = "8kbit/s"
routing.strategy = "contact_graph"
expect = [{{ at_end = "traffic.delivered == {count}" }}]

[[traffic]]
from = "a"
to = "c"
arrivals = "periodic"
interval = "1ms"
count = {count}
size = 1000
"""


def write(folder: Path, scale: int) -> None:
    folder.mkdir()
    files = {
        "waiting.toml": waiting(10 * scale, "", "latency_ns"),
        "requests.toml": waiting(
            20 * scale, 'kind = "requests"', "requests.round_trip_ns"),
        "hq.csv": ring("hq"),
        "core.csv": ring("core"),
        "old.toml": failover(40 * scale, "hq", dead_interval="4s"),
        "new.toml": failover(40 * scale, "core", dead_interval="20s"),
        "links.csv": links(11000 * scale),
        "links.toml": EACH_FAILURE,
        **{f"grid{i}.toml": grid(2000) for i in range(6 * scale)},
        "wide.toml": wide(80 * scale),
        "contacts.csv": contacts(),
        "backlog.toml": backlog(400 * scale),
    }
    for name, text in files.items():
        (folder / name).write_text(text)
