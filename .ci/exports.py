"""Checks exports with the tools that they are for.

Called by .ci/exports with the folder of the program, in which it works.
"""

import ast
import json
import os
import re
import subprocess
import sys
import xml.etree.ElementTree
from collections import Counter
from pathlib import Path
from typing import Any

import networkx as nx  # type: ignore
import pandas as pd  # type: ignore

HERE = Path(__file__).resolve().parent
DOCS = HERE.parent / "docs"
PAGE = (DOCS / "scenarios" / "export-data.md").read_text(encoding="utf-8")
SPEC = (DOCS / "spec" / "output-files.md").read_text(encoding="utf-8")
GUIDE = PAGE.split("## Queries in pandas and DuckDB")[1]
GUIDE += SPEC.split("## Queries")[1]
RECIPES = dict(re.findall(r"### ([^\n]+).+?```sql\n(.+?)```", GUIDE, re.S))

# Ids that CSV, HTML, SQL, DOT or XML could take for more than text. A scenario
# refuses line breaks, a trace of another program may have them.
HOSTILE = ["=1+1", "<script>alert(1)</script>", '"; --', "NA", "x;=2+2;"]
HOSTILE += ["back\\N"]
HOSTILE += ["two\nlines"]
SCENARIO = """version = 5
name = "hostile"
duration = "1s"
topology = { kind = "links" }
[[traffic]]
name = "=t1"
interval = "100ms"
[[fault]]
kind = "link_down"
at = "500ms"
links = [["=1+1", "<script>alert(1)</script>"]]
"""

LOSSES = """
SELECT reason, count(*) AS lost
FROM 'deliveries.parquet' WHERE measured AND reason IS NOT NULL
GROUP BY reason ORDER BY lost DESC
"""

# Questions besides those on the page: a title, SQL, and pandas.
QUESTIONS = [
    ("Why were messages lost?", LOSSES, 'rows["reason"].value_counts()'),
    (
        "Which links dropped the most packets?",
        """
SELECT node, peer, dropped FROM 'links.parquet'
ORDER BY dropped DESC, node, peer LIMIT 3
""",
        """
links = read("links.csv")
links.sort_values(["dropped", "node", "peer"], ascending=[False, True, True])[
    ["node", "peer", "dropped"]
].head(3)
""",
    ),
    (
        "In which seconds were the lost messages sent?",
        """
SELECT sent_ns // 1_000_000_000 AS second, count(*) AS lost
FROM 'deliveries.parquet' WHERE measured AND reason IS NOT NULL
GROUP BY second ORDER BY second
""",
        """
deliveries = read("deliveries.csv").query("measured")
lost = deliveries[deliveries["reason"].notna()]
lost.groupby(lost["sent_ns"] // 1_000_000_000).size()
""",
    ),
    (
        "Which path did the slowest message take?",
        """
SELECT unnest(path) AS node FROM (
  SELECT path FROM 'events.parquet'
  WHERE event_type = 'envelope_delivered'
  ORDER BY latency_ns DESC, seq LIMIT 1)
""",
        """
import json
events = read("events.csv")
slowest = events["latency_ns"].idxmax()
pd.Series(json.loads(events.loc[slowest, "path"]))
""",
    ),
]


def run(*command: str, stdin: str = "") -> str:
    """Output of a command that must succeed."""
    done = subprocess.run(
        command, input=stdin, capture_output=True, text=True, check=False
    )
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)[:300]}\n{done.stderr}")
    return done.stdout


def sql(*queries: str) -> list[list[list[Any]]]:
    """Rows that DuckDB answers to each query."""
    runner = str(HERE / "exports.mjs")
    answers: list[list[list[Any]]] = json.loads(
        run("node", runner, stdin=json.dumps(queries))
    )
    return answers


def events_of(trace: str) -> list[dict[str, Any]]:
    """Events of a trace that is not compressed."""
    with open(trace, encoding="utf-8") as lines:
        all_lines = [json.loads(line) for line in lines]
    return [line for line in all_lines if "event_type" in line]


def same(what: str, got: Any, want: Any) -> None:
    """Ends the check if a tool reads something else than was recorded."""
    if got != want:
        sys.exit(f"{what}:\n got {str(got)[:1500]}\nwant {str(want)[:1500]}")
    print(f"same  {what}")


def flat(path: str, value: Any) -> list[str]:
    """A JSON value as tshark lists it: a path and a value each."""
    if isinstance(value, dict):
        return [s for k, v in value.items() for s in flat(f"{path}/{k}", v)]
    if isinstance(value, list):
        return [s for v in value for s in flat(path + "/[]", v)]
    return [f"{path}:{json.dumps(value) if value in (True, False) else value}"]


def check_packets(trace: str) -> None:
    """tshark reads every packet, with all that the trace has of it."""
    run("meshsim", "export", trace, "--out", "run.pcapng")
    fields = ["frame.time_epoch", "frame.interface_name", "frame.comment"]
    fields += ["json.path_with_value"]
    options = [word for field in fields for word in ("-e", field)]
    read = run(
        "tshark", "-r", "run.pcapng", "-T", "fields", "-E", "aggregator=|",
        *options,
    )
    want = []
    for event in events_of(trace):
        kind, payload = event["event_type"], event["payload"]
        broadcast = payload.get("destination") == "*"
        if kind in ("envelope_transmitted", "envelope_dropped") or (
            kind == "envelope_delivered"
            or kind == "envelope_forwarded" and not broadcast
        ):
            ns = 1735689600 * 10**9 + event["t"]  # 2025-01-01
            comment = ""
            if kind == "envelope_dropped":
                comment = f"DROPPED {payload['reason']} ({payload['layer']})"
            elif payload.get("copy"):
                comment = "DUPLICATE made by the link"
            time = f"{ns // 10**9}.{ns % 10**9:09d}"
            about = "|".join(flat("", event))
            want.append(f"{time}\t{event['node']}\t{comment}\t{about}")
    same(f"{len(want)} packets in tshark", read.splitlines(), want)


def check_wireshark() -> None:
    """The Info column describes each packet, and the page's filters work."""
    cut = ["--from-time", "9s", "--to-time", "11s"]
    run("meshsim", "export", "abilene-partition", *cut, "-o", "cut.pcapng")

    def column(name: str, *options: str) -> list[str]:
        fields = ["-T", "fields", "-e", name]
        read = run("tshark", "-r", "cut.pcapng", *fields, *options)
        return read.splitlines()

    infos = column("_ws.col.Info")
    types = [name.split("/")[0] for name in column("_ws.col.Protocol")]
    vague = [info for info, name in zip(infos, types) if name not in info]
    same("Info columns without the message type", vague, [])
    table = PAGE.split("| display filter |")[1].split("\n\n")[0]
    filters = re.findall(r"^\| `(.+?)` \|", table, re.M)
    same("filters on the page", len(filters), 4)
    for text in filters:
        shown = len(column("frame.number", "-Y", text))
        same(f"{text} shows some packets", 0 < shown < len(infos), True)


def check_tables(trace: str) -> None:
    """DuckDB reads the same from Parquet and CSV, and what the trace has."""
    lists = ["path", "voices", "because"]
    as_json = ", ".join(f"to_json({x})::VARCHAR AS {x}" for x in lists)
    help_text = run("meshsim", "help", "export", "-v")
    tables = re.findall(r"^  (\w+) +a row is", help_text, re.M)
    assert "events" in tables, "the help lists no tables"
    queries = []
    for table in tables:
        for ending in ("csv", "parquet"):
            out = f"{table}.{ending}"
            options = ["--exact"] if ending == "csv" else []
            options += ["--table", table, "-o", out]
            run("meshsim", "export", trace, *options)
        star = f"* REPLACE ({as_json})" if table == "events" else "*"
        if table == "nodes":
            star = "* REPLACE (to_json(anchors)::VARCHAR AS anchors)"
        typed = f"SELECT {star} FROM '{table}.parquet'"
        typed = f"SELECT COLUMNS(*)::VARCHAR FROM ({typed})"
        texts = f"FROM read_csv('{table}.csv', all_varchar = true)"
        queries += [
            f"SELECT count(*) FROM ({typed} EXCEPT ALL {texts})",
            f"SELECT count(*) FROM ({texts} EXCEPT ALL {typed})",
        ]
    queries += [
        "SELECT event_type, count(*) FROM 'events.parquet' GROUP BY 1",
        "SELECT seq, node, path FROM 'events.parquet' ORDER BY seq",
        "SELECT DISTINCT unnest(string_split(encodings, ', '))"
        f" FROM parquet_metadata({[t + '.parquet' for t in tables]})",
    ]
    *differences, kinds, paths, encodings = sql(*queries)
    others = {e for [e] in encodings} - {"PLAIN", "RLE", "RLE_DICTIONARY"}
    same("encodings that fastparquet may not read", others, set())
    none = [[["0"]]] * len(differences)
    same(f"{len(tables)} tables in Parquet and CSV", differences, none)
    events = events_of(trace)
    want = Counter(event["event_type"] for event in events)
    same("kinds of events in DuckDB", {k: int(n) for k, n in kinds}, want)
    want_paths = [
        [str(e["seq"]), e["node"] or None, e["payload"].get("path")]
        for e in sorted(events, key=lambda e: int(e["seq"]))
    ]
    same("nodes and paths in DuckDB", paths, want_paths)


def check_graphs(trace: str) -> None:
    """Graphviz draws the graph; networkx reads it with its types."""
    for ending in ("dot", "graphml", "svg"):
        run("meshsim", "export", trace, "--out", "run." + ending)
    drawn = xml.etree.ElementTree.fromstring(run("dot", "-Tsvg", "run.dot"))
    graph = nx.read_graphml("run.graphml")
    events = events_of(trace)
    taken = Counter(
        (event["node"], event["peer"])
        for event in events
        if event["event_type"] == "envelope_transmitted"
        and event["payload"]["copy"] == 0
    )
    got = {(a, b): d["transmissions"] for a, b, d in graph.edges(data=True)}
    same("links in networkx", {k: n for k, n in got.items() if n}, taken)
    shapes = Counter(shape.get("class") for shape in drawn.iter())
    same("nodes that dot draws", shapes["node"], len(graph))
    same("links that dot draws", shapes["edge"], len(got))
    xml.etree.ElementTree.parse("run.svg")


def check_timeline(trace: str) -> None:
    """A timeline is Perfetto's format, and its slices end."""
    run("meshsim", "export", trace, "--out", "run.pftrace")
    with open("run.pftrace", "rb") as packets:
        text = subprocess.run(
            ["protoc", f"-I{HERE}", "--decode=Trace", "perfetto.proto"],
            stdin=packets, capture_output=True, check=True,
        ).stdout.decode()
    unknown = re.findall(r"^ *\d+: .*", text, re.M)
    same("fields that Perfetto has not", unknown, [])
    begun = text.count("type: TYPE_SLICE_BEGIN")
    same("slices that end", text.count("type: TYPE_SLICE_END"), begun)
    marks = Counter(re.findall(r'name: "(envelope_\w+)"', text))
    want = Counter(event["event_type"] for event in events_of(trace))
    slices = want.pop("envelope_transmitted") + want["fault_begin"]
    same("copies on their way, and faults", begun, slices)
    same("marks of envelopes", marks, {k: want[k] for k in marks})


def check_hostile() -> None:
    """Ids stay what they are, whatever a format could take them for."""
    ids = HOSTILE[:-1]
    nodes = "".join(f"[[node]]\nid = {json.dumps(n)}\n" for n in ids)
    pairs = list(zip(ids, ids[1:] + ids[:1]))
    links = "".join(f"[[links]]\nbetween = {json.dumps(p)}\n" for p in pairs)
    Path("hostile.toml").write_text(SCENARIO + nodes + links, encoding="utf-8")
    run("meshsim", "run", "hostile.toml", "--trace", "scenario.jsonl")
    text = Path("scenario.jsonl").read_text(encoding="utf-8")
    text = text.replace(json.dumps("back\\N"), json.dumps("two\nlines"))
    Path("hostile.jsonl").write_text(text, encoding="utf-8")
    check_ids("scenario.jsonl", ids)
    check_ids("hostile.jsonl", ids[:-1] + HOSTILE[-1:])


def check_ids(trace: str, names: list[str]) -> None:
    """Each tool reads the ids of a trace as they are."""
    want = sorted(names)
    for ending in ("parquet", "csv", "graphml", "dot"):
        table = ["--table", "nodes"] if ending in ("parquet", "csv") else []
        run("meshsim", "export", trace, "-o", "ids." + ending, *table)
    strip = re.findall(r"```sql\n(regexp_replace.*)\n```", PAGE)[0]
    typed, marked, stripped = sql(
        "SELECT node FROM 'ids.parquet'",
        "SELECT node FROM 'ids.csv' WHERE node[1] IN ('=', '+', '-', '@')",
        f"SELECT {strip} FROM 'ids.csv'",
    )
    same(f"{trace}: ids in Parquet", sorted(n for [n] in typed), want)
    same(f"{trace}: formulas in CSV", marked, [])
    same(f"{trace}: ids in CSV", sorted(n for [n] in stripped), want)
    pieces = re.split(r"[;\t\n]", Path("ids.csv").read_text(encoding="utf-8"))
    formulas = [p for p in pieces if re.match(r'"*[=+@-]', p)]
    same(f"{trace}: formulas in CSV split at ;", formulas, [])
    options = ["--table", "nodes", "--exact"]
    run("meshsim", "export", trace, "-o", "exact.csv", *options)
    in_pandas = answer('set(read("exact.csv")["node"])')
    same(f"{trace}: ids in pandas", in_pandas, set(want))
    graph = nx.read_graphml("ids.graphml")
    same(f"{trace}: ids in networkx", sorted(graph), want)
    drawn = xml.etree.ElementTree.fromstring(run("dot", "-Tsvg", "ids.dot"))
    space = "{http://www.w3.org/2000/svg}"
    labels = [
        "\n".join(line.text or "" for line in shape.iter(space + "text"))
        for shape in drawn.iter(space + "g")
        if shape.get("class") == "node"
    ]
    same(f"{trace}: ids that dot draws", sorted(labels), want)


def answer(python: str) -> Any:
    """Value of the last expression of an example."""
    prelude = re.findall(r"```python\n(import .+?)```", GUIDE, re.S)[0]
    *first, last = ast.parse(prelude + python).body
    if not isinstance(last, ast.Expr):
        sys.exit(f"an example ends without an answer:\n{python}")
    names: dict[str, Any] = {}
    exec(compile(ast.Module(first, []), "example", "exec"), names)
    return eval(compile(ast.Expression(last.value), "example", "eval"), names)


def rows_of(answered: Any) -> list[list[str]]:
    """What pandas answers as rows, with the keys of groups in front."""
    if not isinstance(answered.index, pd.RangeIndex) and answered.index.name:
        answered = answered.reset_index()
    elif isinstance(answered, pd.Series) and answered.name:
        answered = answered.reset_index()
    frame = pd.DataFrame(answered)
    return [[plain(value) for value in row] for row in frame.values.tolist()]


def plain(value: Any) -> str:
    """A value as text, numbers with nine digits."""
    try:
        return f"{float(value):.9g}"
    except ValueError:
        return str(value)


def check_questions() -> None:
    """The guide's examples and QUESTIONS agree in SQL and in pandas."""
    for command in re.findall(r"^\$ (.+)", PAGE, re.M):
        run("bash", "-euc", command)
    for table in ("deliveries", "events", "links"):
        for ending in ("csv", "parquet"):
            out = ["--table", table, "--out", f"{table}.{ending}"]
            run("meshsim", "export", "run.mtrace.zst", *out)
    out = ["--seed", "7", "--out", "seed7.parquet"]
    run("meshsim", "export", "abilene-partition", *out)
    for extension in re.findall(r"`(\.\w+)` \|$", PAGE, re.M):
        run("meshsim", "export", "run.mtrace.zst", "--out", "run" + extension)
    questions = re.findall(
        r"^## ([^\n]+\?)\n+```sql\n(.+?)```\n+```python\n(.+?)```",
        GUIDE, re.S | re.M,
    )
    found = len(questions) + len(RECIPES)
    same("queries in the guide", found, GUIDE.count("```sql"))
    questions += QUESTIONS
    answers = sql(*(question[1] for question in questions))
    for (title, _, python), rows in zip(questions, answers):
        want = [[plain(value) for value in row] for row in rows]
        if not want:
            sys.exit(f"{title} There is no answer.")
        same(title, rows_of(answer(python)), want)


def export_restarts(name: str, duration: str, *tables: str) -> Any:
    """Exports a run in which nodes restart, and returns its metrics."""
    scenario = HERE.parent / "trace" / "export" / "testdata" / f"{name}.toml"
    options = ["--set", f"duration={duration}", "--trace", "restarts.jsonl"]
    result = run("meshsim", "run", str(scenario), *options, "--json")
    for out in tables:
        table = ["--table", Path(out).stem]
        run("meshsim", "export", "restarts.jsonl", *table, "--out", out)
    return json.loads(result)["metrics"]


def check_trust() -> None:
    """The guide gives the run's time to block, and its levels at 30 s."""
    tables = ["trust.csv", "trust.parquet", "nodes.parquet"]
    want = export_restarts("restart", "60s", *tables)["trust"]["distrust_ns"]
    (python,) = re.findall(r"```python\n(trust = .+?)```", GUIDE, re.S)
    same("time to block", answer(python), (want["mean"], want["max"]))
    (matrix,) = sql(RECIPES["The trust matrix at 30 s"])
    liar = "n0"
    got = Counter(level for *pair, level in matrix if liar not in pair)
    levels = export_restarts("restart", "30s")["trust"]["levels"]
    for level in ("probing", "trusted", "blocked"):
        same(f"pairs that are {level} at 30 s", got[level], levels[level])


def check_pacer() -> None:
    """The guide's waiting times are those of a replay of the queues."""
    export_restarts("restart", "40s", "events.parquet")
    queued: dict[str, dict[int, int]] = {}
    want = []
    for event in events_of("restarts.jsonl"):
        node, index = event["node"], event["payload"].get("index")
        if event["event_type"] == "node_up":
            queued[node] = {}
        elif event["event_type"] == "request_queued":
            queued[node].setdefault(index, event["t"])
        elif event["event_type"] == "request_dequeued":
            want.append((node, event["t"] - queued[node].pop(index)))
    (rows,) = sql(RECIPES["Waiting time in the pacer"])
    got = [(node, int(wait)) for node, wait in rows if wait is not None]
    same("some requests wait", len(want) > 0, True)
    same(f"{len(want)} waits in the pacer", sorted(got), sorted(want))


def check_stores() -> None:
    """The guide's query gives the stores' peak and final contents."""
    want = export_restarts("stores", "70m", "events.parquet")["store"]
    (rows,) = sql(RECIPES["Messages in each store"] + " ORDER BY seq")
    last = {node: int(messages) for _, _, node, messages in rows}
    same(f"{want['held']} stored messages", sum(last.values()), want["held"])
    same("fullest store", max(int(row[-1]) for row in rows), want["peak"])


def check_air() -> None:
    """The guide's query counts each frame once."""
    want = export_restarts("radio", "30s", "events.parquet")["radio"]
    (rows,) = sql(RECIPES["Bytes on the air"])
    same("frames", sum(int(row[1]) for row in rows), want["frames"])
    size = sum(
        event["payload"]["size"]
        for event in events_of("restarts.jsonl")
        if event["event_type"] == "radio_frame"
        and not event["payload"].get("ack")
    )
    same("bytes on the air", sum(int(row[2]) for row in rows), size)


def check_metrics(scenario: str, *options: str) -> None:
    """The guide's first query, LOSSES and flows agree with the run."""
    done = subprocess.run(
        ["meshsim", "run", scenario, *options, "--json"],
        capture_output=True, check=False,
    )
    want = json.loads(done.stdout)["metrics"]["traffic"]
    for table in ("deliveries", "flows"):
        out = ["--table", table, "--out", f"{table}.parquet"]
        run("meshsim", "export", scenario, *options, *out)
    columns = "expected, delivered, lost, hops_max, latency_p95_ns"
    (queried,), reasons, (flow,) = sql(
        re.findall(r"```sql\n(SELECT .+?)```", GUIDE, re.S)[0],
        LOSSES,
        f"SELECT {columns} FROM 'flows.parquet'",
    )
    counts = [want[key] for key in ("expected", "delivered", "lost")]
    counts.append(want["hops"]["max"])
    for source, row in (("deliveries", queried[1:]), ("flows", flow)):
        *got, p95 = map(int, row)
        same(f"{scenario}: counts in {source}", got, counts)
        close = abs(p95 - want["latency_ns"]["p95"]) <= p95 / 1000
        same(f"{scenario}: p95 in {source}", close, True)
    lost_by = {reason: int(n) for reason, n in reasons}
    same(f"{scenario}: causes of loss", lost_by, want["lost_by"])


def main() -> None:
    """Runs all checks in the folder of the program."""
    os.chdir(sys.argv[1])
    os.environ["PATH"] = os.getcwd() + os.pathsep + os.environ["PATH"]
    for scenario in ("three-nodes", "torus-flood"):
        trace = scenario + ".jsonl"
        run("meshsim", "run", scenario, "--trace", trace)
        print(f"-- {scenario}")
        check_packets(trace)
        check_tables(trace)
        check_graphs(trace)
        check_timeline(trace)
    print("-- hostile names")
    check_hostile()
    print("-- docs/scenarios/export-data.md")
    check_questions()
    check_wireshark()
    check_metrics("torus-gossip")
    check_metrics("abilene-partition", "--set", "routing.strategy=flood")
    checks = [check_trust, check_pacer, check_stores, check_air]
    same("recipes with a check", len(checks), len(RECIPES))
    for check in checks:
        check()


if __name__ == "__main__":
    main()
