package cli

import (
	"fmt"
	"strings"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/campaign"
)

// helpDetails has what doesn't fit on the first screen of each command's help, by commandName.
// It continues the command's Long and Example in the reference, the man pages and help -v.
var helpDetails = map[string]struct{ text, examples string }{
	"meshsim": {
		text: `Status 1 means that an expectation or invariant failed, or that diff found a
difference. Status 2 also covers bad usage, and output that can't be written.
Status 4 means that a check was never exercised, or stayed unknown.

Most flags have an environment variable: MESHSIM_SOME_FLAG sets --some-flag. The
command line takes precedence. MESHSIM_RUNS applies only to fuzz.`,
	},

	"run": {
		text: `A run is inconclusive if a check was never exercised or stayed unknown, or if a
fault or other entry never acted. Status 2 also covers output that can't be
written. -v adds packet counts, and tables by flow, node and link.

The reruns after a failure look for a small change that makes a failed
expectation pass and, if the run had at most 1,000,000 events, for the events
that caused the failure. Without -v, only the metrics that concern the failed
expectations are printed. A JUnit report has the cause too; with --seeds, it has
the cause for the first seed that fails.

With several scenarios, the worst verdict sets the exit status. In a folder,
meshsim runs the *.toml files, and skips subfolders and failure files; keep
turns a failure file into a regression test, which is not skipped. A pattern
looks like 'net-*.toml', and 'FOLDER/**' includes subfolders.

With [each_failure], the summary names the failures that broke a check or
disconnected nodes, the longest outages, and the hop limit that is needed. The
worst failure gets the failure file and the reruns.

With many seeds of one scenario, run prints the pass rate and the main metrics;
-v shows the spread of each metric. A seed that leaves a check unexercised is
tolerated if another seed passes, and each fault or adversary must act with some
seed. With --strict, every seed must exercise every check, fault and adversary.`,
		examples: `  meshsim run detour --json | jq .metrics.traffic.delivery_ratio`,
	},

	"sweep": {
		text: `A sweep is inconclusive (the verdict "vacuous") if a run left a check unknown,
if no run of some combination exercised all checks, or if a fault or adversary
acted in no run. With --strict, every run must exercise all checks.
--deny-warnings rejects a warning about the inputs before any run.

Several scenarios add the key "scenario" to the parameters. They are compared
unless --compare names another key.

A combination whose values are valid alone but not together is skipped and named.
A value that is valid in no combination of some scenario is an error.

Without -v, a sweep over nodes, links or failures, or one with more than 20
combinations, prints five: the first by --sort or --sites, or else the worst by
verdict, pass rate, cut-off traffic, and the first time or other main metric.
Other grids keep their order. With [each_failure] and further keys, the terminal
and the report have one row for each setting of those keys, the passing ones first.
JSON and the output of -q call a combination a "point".

The output folder contains:
  report.html   tables and charts
  runs.csv      one row per run (also as .parquet)
  summary.csv   mean and 95 % confidence interval per combination and metric
                (also as .parquet)
  plots/        the charts as SVG
  *.fail.toml   the runs in which the watchdog stopped a simulated host

If you add seeds or values, only the new runs are made. Most edits of
allow_warnings keep the stored runs too. External nodes, Go daemons and custom
Go code can change unnoticed, so with those, a finished or changed sweep starts
over unless you pass --reuse. Before it reuses their runs, it repeats a sample,
and starts over if a result differs.

The summary and the report start with the metrics named by --metric, stop_when
and the expectations. These are the metrics that --compare shows.

--metric NAME=FORMULA adds a metric: any numeric expression of the expectation
language, evaluated at the end of each run. A name that ends in _ns is shown as
a time, and one that ends in _ratio as a percentage. Runs that lack a new
formula are repeated.

--sites NODE=FILE tries a node at each site of a table, and adds the node if the
scenario lacks it. The summary ranks the sites, and shows the result without the
node. Such a sweep, or one over a node's lat and lon or x and y, also draws its
metrics on maps, as plots/METRIC.map.svg. With --sites, --assume applies to that
table, unless it names another file.

--vary-each tries every node or link for a key that names one. For a partition's
groups, it tries the two endpoints of every link, so that the link fails
silently. Values that make the scenario invalid are listed as skipped.

--sort ranks the combinations by a metric or by passed, worst first: the lowest
for measures of success, such as delivery_ratio, and otherwise the highest.
METRIC:asc and METRIC:desc set the direction.`,
		examples: `  meshsim sweep my.toml --compare link.loss=0%,5% --metric links.bytes
  meshsim sweep my.toml --vary-each 'fault[0].nodes' --sort traffic.delivery_ratio
  meshsim sweep my.toml --runs 30 --metric 'cost=links.bytes / traffic.delivered'
  meshsim sweep my.toml --sites mast=candidates.csv
  meshsim sweep my.toml --shard 0/8 --out part-0`,
	},

	"fuzz": {
		text: `A generated scenario has a random topology, links, nodes, routing, traffic and
faults, with a random subset of features disabled.

Several scenarios, a folder or a pattern are fuzzed one after another, and the
worst verdict sets the exit status. --runs, --time and --fail-fast apply to each
scenario. Regression tests (*.kept.toml) and failure files hold for one seed
only, so they are skipped unless you name them.

--faults generates crashes, pauses, stalls, partitions, link failures, delay,
loss, duplicates and clock jumps. A seed has several runs, with faults that are
random, sustained, or aimed at rare events and packets. With more than 12 nodes,
two more runs take down the links and restart the nodes in turn. All faults fall
inside the measured window, and the scenario's [fuzz] table limits them; see
docs/testing/fuzz-with-faults.md. Simulated hosts also crash between file
operations, and --faults=default,disk makes their disks fail too.

Liveness checks, such as those of delivery and routes, are evaluated only in
extra time after the scenario's end, and the summary names them. Safety checks
also apply during the faults, and each seed must pass without generated faults
too. --judge all evaluates every check as written, which tests whether
redundancy keeps the mesh working during the faults.

--adversaries replaces the adversaries of SCENARIO with generated ones, which
can also misbehave in other ways. The scenario's expectations decide whether an
attack succeeds. Only the attack is shrunk, never your settings. Rare attacks
take about 500 seeds; see docs/trust/attacks-and-defences.md.

docs/reference/oracles.md lists all oracles. These check custom code:

- the same seed produces the same digest (some runs repeat in a new process)
- removing a message changes only events that it could have caused
- nodes drop a duplicate only after accepting the original
- messages arrive again after all faults end, and cause no endless exchange

The others are self-checks, which look for bugs in meshsim. They run without a
SCENARIO, or with --set fuzz.sample_oracles=false. The summary reports the
checks that were cut short, and -v names the oracles in use that skipped a run.

fuzz writes a failure file as soon as it finds a new kind of failure. After the
last seed, it shrinks the failure, and updates the file as it goes. After
Ctrl-C, it reports the runs that finished.

A coverage gap is an event kind, drop reason or scenario key that never occurred
in ` + fmt.Sprint(campaign.EnoughRuns) + ` or more generated scenarios. Fuzzing a SCENARIO is inconclusive (the
verdict "vacuous") if a run left a check unknown, if each run left one
unexercised or was unaffected by --faults, or if no attack of --adversaries
tested some check.`,
		examples: `  meshsim fuzz my.toml --runs 200
  meshsim fuzz my.toml --faults=link_down --judge all
  meshsim fuzz --seed 1000 --runs 500 --json
  meshsim fuzz --runs 8000 --shard 0/8`,
	},

	"explain": {
		text: `Traces and exports have an event's number as "seq". A trace's checkpoints
confirm that the rerun is identical.

A failed expectation also gets a list of the faults, and the last changes at the
nodes where things stopped. Reruns show which faults the failure needs: the
expectation passes without a fault that is "needed". -q and --json omit both
parts and their reruns.

--event SEQ prints the causal history of any event: the messages that triggered
it, a selection of the nodes' events that happened before it, and the latest
faults. A violated custom invariant, a panic in Go nodes and a program's failure
get the same history. For an invariant, it also covers the events that the
message cites as #SEQ, or else the most similar event on each node that the
message names. Events marked ∥ are concurrent: no chain of messages leads from
them to the explained event.

--trust A B lists the changes of A's trust in B. Each change is followed by its
evidence: the messages received, the peers whose votes counted, and why A
trusted those peers. If A does not trust B, the answer names the missing
evidence. Evidence that changed nothing is listed last.`,
	},

	"inspect": {
		text: `A trace's checkpoints confirm that the rerun is identical. If this engine
version can't repeat a trace's run, the state is rebuilt from its events.
Warnings (with --json, also "missing") then list the gaps.

For each peer, --node shows its key, its statements and their verification, and
the accusations and introductions that concern it. It also shows the node's
message buffer, its last reported numbers, and a simulated host's files and open
sockets.

There are three rankings by trust. EigenTrust weights each node's opinion by the
trust placed in that node, starting from the anchors. PageRank does the same,
starting from all nodes. Reputation is (r+1)/(r+s+2) for a node that r nodes
trust and s nodes block. --json lists the ranks of all nodes. The ranks do not
affect the simulation.`,
	},

	"shrink": {
		text: `For an expectation, shrink first finds the smallest change that makes it pass,
as blame does. It keeps only the steps after which that change still works. If
the scenario's [fuzz] table sets heal_by, the result stays within that fault
model.

Given a failure file, shrink preserves the recorded failure. If that failure no
longer occurs, it exits with status 2. If the file records a generated attack,
shrink changes only adversaries and generated faults, so that your defences stay
as they are.

Shrinking may change the seed. If the result of another seed or scenario has the
same name, that file is renamed.`,
	},

	"keep": {
		text: `The test is the failure file's scenario, without the recorded digest and
responses. meshtest runs the regression tests in testdata/NAME OF THE TEST. If
the failure involved custom Go code, a binary without custom code refuses the
test. A failure that only a Go test can detect is written to
NAME.gotest.kept.toml, which "run" refuses.

If the scenario starts programs, keep needs --allow-exec. They start in the
folder of the regression test.`,
	},

	"diff": {
		text: `For sweeps, -v lists every compared metric. Status 4 means that something could
not be compared, for example because a combination is missing or there are fewer
than six common seeds. The status is also 4 for a likely regression, such as
twice as many losses from one cause. --metric, or a --tolerance above 1%, skips
that comparison of causes.

To get the state of the nodes, diff reruns the scenarios stored in the traces.
For simulated hosts, it also prints the bytes of the first packet that differs.

If the traces omit the differing event, their checkpoints and end lines still
show which part of the run differs. A truncated trace is compared up to its last
event, with a warning.`,
	},

	"report": {
		text: `The report lists a few lost messages for each cause, and the slowest ones.
Choose one to see its journey on the map, or link to it as
report.html#message=t1/3. --envelope adds other messages, up to 200.

Only the time slider, journeys and table sorting need JavaScript.`,
	},

	"export": {
		text: `Formats (--to):
` + exportFormatList() + `
In dot and graphml, each direction of a link is an edge. The attributes are the
columns of the tables nodes and links, except anchors. Parquet files have native
lists, use plain and dictionary encoding, and are compressed with zstd.

Tables for csv and parquet (--table):
` + strings.TrimSuffix(exportTableList(), "\n"),
	},

	"topology": {
		text: `FILE is ` + netfile.FormatList() + `.

Hop counts ignore link direction and include only connected pairs. Routes follow
link direction and minimise routing.metric, like shortest_path in a run.
PageRank also follows link direction, with a damping factor of 0.85. -v adds
tables, and --json includes all routes and ranks. Measures that would be slow on
a large graph are listed as omitted; --all computes them.

Routes, paths, cut points, bridges, --cut, --rank and --suggest follow the
scenario's routing strategy. They never pass through a mute node, or use a
one-way link that the strategy refuses for unicast messages. The other measures
describe all links. Cut points and bridges are the failures that disconnect a
pair in --rank. Parallel links fail one at a time, but --cut removes them all.

A link that loses over 90 % is not a usable backup. Unless the mesh needs it,
cut points, bridges, --cut, --rank and --suggest omit it in text and SVG. -q and
the other formats count it; --json has the figures without it in
without_weak_backups.

Faults are ignored. For a contact plan or moving nodes, all links that are ever
up are included, or with --at only those that are up at that time. The nodes of
a field are shown where they are at that time, or at the start. Drawings of a
field are to scale, and an SVG of moving nodes always shows one moment, by
default the start.

For radios, topology also prints the channel, the levels of links and their
margins above the sensitivity, one-way links, and the number of hidden pairs:
two radios with a common receiver, of which at least one can't hear the other.
The latency of a radio link is the air time of a full frame.

--cut shows the effect of removing the given nodes and links, all at once.

--add adds links with the values of [link] before anything else is computed or
drawn. Between radios, they are wired links.

--rank lists all single node and link failures, worst first: by the ordered
pairs that they disconnect, then by the mean latency added to the remaining
pairs. It also gives the hop limit that the cheapest routes need, before and
after each failure. Of equally cheap routes, it counts the longest.

--rank --to NODE, without --from, ranks failures by the nodes that lose their
route to NODE, including a failed node itself. --weight sums a column of a table
of nodes instead, such as households; an empty cell is 0. --out draws the result
as SVG. With several --to, a route to any of them suffices.

--suggest picks new two-way links between unlinked nodes, one at a time. Each is
the link that most reduces the sum of disconnected pairs over all single
failures; ties go to the shortest if nodes have positions. --max-length excludes
longer links. Each suggestion comes with shorter or next-best alternatives, and
--out draws it. With --cut, --rank and --suggest apply to the remaining graph.
Both omit the list of all routes from -v and --json.

--from and --to show the best paths between two nodes, the number of
link-disjoint paths and the minimum cut. With --cut, they apply to the remaining
graph.

--by-trust runs the scenario to its end, or to --at, and ranks the nodes by the
trust they receive, as inspect does. As SVG, it draws each node's trust in
--peer, the adversaries, and the links that faults have broken in either
direction at that time.

--format draws the graph as SVG, or writes it as DOT, GraphML or Web4 JSON
(web4). Cut points and bridges are red, and each community has its own colour.
--format geojson writes nodes and links with their measures, for QGIS and web
maps. --format peers lists the nodes with their addresses.`,
		examples: `  meshsim topology network.csv --json | jq .articulation_points
  meshsim topology sites.csv links.csv --suggest 2 --max-length 5km --out plan.svg
  meshsim topology sites.csv links.csv --rank --to Exchange --weight households
  meshsim topology satellite-passes --at 6m
  meshsim topology first-contact --by-trust
  meshsim topology one-liar --by-trust --out trust.svg`,
	},

	"scenario new": {
		text: `The scenario's first line refers to scenario.schema.json, which editors use to
complete and check keys. That file is written to the same directory. An older
or edited schema of meshsim is kept under a name that ends in .old.

With --network, the scenario refers to the topology file, and its limits come
from that topology's routes. The command runs it once, and writes it only if it
passes without new warnings. It refuses a topology that is split, has radios, or
whose loss, latency, bandwidth or mtu rules out trust, and says why. Settings from
--set, such as routing timers, go into the scenario, and its times allow for them.

If the topology has single points of failure, --example failover names them, and
still writes the test.`,
	},

	"scenario import": {
		text: `FILE is ` + netfile.FormatList() + `.
The extension or --format selects the format. Use - for stdin, which requires
--format. For examples of --assume, see docs/networks/import-a-topology.md.

Sites (such as name,lat,lon) or tracks (such as time,node,x,y) become a field,
and need --set topology.range=DISTANCE. Moving nodes use epidemic routing, and
the run lasts as long as the movements. Further files add sites to links or
tracks, or SUMO's activity. Fixed nodes with a Meshtastic radio.preset use
managed_flood and the firmware's hop limit, unless you --set routing.strategy.

A likely mistake in FILE is a warning, with the name that other commands give
it. The import's own choices and remarks are notes. Neither needs an entry in
the new scenario's allow_warnings.`,
	},

	"go": {
		text: `The overlay is generated from the installed Go into the user's cache directory.

go run returns 1 for every failure; for the program's own status, build it
first. After Ctrl-C or SIGTERM, meshsim waits for the go command to stop, and
returns 130.

When a plain go command uses the overlay, a -tags flag must include
meshsim_host. A plain go command can't build a Go daemon for the key command.`,
	},
}
