package integration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// Each text is refused with exactly these lines.
var badInput = []struct{ name, text, want string }{
	{"empty file", "", `x.toml:1: duration: is missing; allowed: a duration such as "20ms"
x.toml:1: topology: is missing; allowed: a table [topology]`},
	{"unknown key", "zzz = \"a\"\n" + scenariotest.Ring, `x.toml:1: zzz = "a": is not a key; allowed: version name seed duration epoch ties include assume allow_warnings measure topology link links radio node mobility node_defaults registry routing store mesh handshake trust session memory knowledge traffic fault adversary action expect history each_failure sweep fuzz record files`},
	{"memory out of bounds", scenariotest.Ring + "[memory]\nchunk_size = 0\nlimit = 0\nsync_interval = \"0s\"", `x.toml:7: memory.chunk_size = 0: is out of range; allowed: 1 … 1024
x.toml:8: memory.limit = 0: is out of range; allowed: 1 … 16777216
x.toml:9: memory.sync_interval = "0s": is out of range; allowed: 1ms … 8760h`},
	{"reflections not for all", scenariotest.Ring + "[[traffic]]\nkind = \"reflections\"\nrate = \"1/s\"\nto = \"n1\"\nsize = 1048577", `x.toml:9: traffic[0].to = "n1": can't be set for reflections, which are always broadcast; omit it or use "*"
x.toml:10: traffic[0].size = 1048577: is too large for a reflection; allowed: up to 1048576 bytes`},
	{"reflections from a file", scenariotest.Ring + "[[traffic]]\nkind = \"reflections\"\nfile = \"x.csv\"", `x.toml:8: traffic[0].file = "x.csv": applies only to the kind messages`},
	{"letters swapped", "nmae = \"a\"\n" + scenariotest.Ring, `x.toml:1: nmae = "a": is not a key (did you mean "name"?); allowed: version name seed duration epoch ties include assume allow_warnings measure topology link links radio node mobility node_defaults registry routing store mesh handshake trust session memory knowledge traffic fault adversary action expect history each_failure sweep fuzz record files`},
	{"unknown key, near one", "durations = 3\n" + scenariotest.Ring, `x.toml:1: durations = 3: is not a key (did you mean "duration"?); allowed: version name seed duration epoch ties include assume allow_warnings measure topology link links radio node mobility node_defaults registry routing store mesh handshake trust session memory knowledge traffic fault adversary action expect history each_failure sweep fuzz record files`},
	{"key in the wrong case", scenariotest.Ring + "Nodes = 2\n", `x.toml:6: topology.Nodes = 2: is not a key (did you mean "nodes"?); allowed: kind nodes`},
	{"unknown table", scenariotest.Ring + "[laser]\npower = 3\n", `x.toml:6: laser = {…}: is not a key; allowed: version name seed duration epoch ties include assume allow_warnings measure topology link links radio node mobility node_defaults registry routing store mesh handshake trust session memory knowledge traffic fault adversary action expect history each_failure sweep fuzz record files`},
	{"version", strings.Replace(scenariotest.Ring, "version = 5", "version = 6", 1), `x.toml:1: version = 6: is out of range; allowed: 1 … 5`},
	{"missing kind", "version = 5\nduration = \"1s\"\n[topology]\nnodes = 3\n", `x.toml:3: topology.kind: is missing; allowed: line ring star full grid torus tree random geometric small_world scale_free links file contacts field`},
	{"unknown kind", strings.Replace(scenariotest.Ring, `"ring"`, `"rong"`, 1), `x.toml:4: topology.kind = "rong": is not known (did you mean "ring"?); allowed: line ring star full grid torus tree random geometric small_world scale_free links file contacts field`},
	{"kind of a wrong type", strings.Replace(scenariotest.Ring, `"ring"`, `7`, 1), `x.toml:4: topology.kind = 7: is an integer; allowed: line ring star full grid torus tree random geometric small_world scale_free links file contacts field`},
	{"key of another kind", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\n[[fault]]\nkind = \"link_down\"\nat = \"1s\"\nlinks = [\"n0-n1\"]\ngroups = [[\"n0\"], [\"*\"]]\n", `x.toml:13: fault[0].groups = [["n0"], ["*"]]: applies only to kind partition; allowed: name kind links at until every parallel repaired stops_adversaries`},
	{"missing key of a kind", scenariotest.Ring + "[[fault]]\nkind = \"partition\"\nat = \"1s\"\n", `x.toml:6: fault[0].groups: is missing; allowed: groups or mode`},
	{"required key of an entry", scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nlinks = [\"n0-n1\"]\n", `x.toml:6: fault[0].at: is missing; allowed: a duration such as "20ms"`},
	{"no unit", strings.Replace(scenariotest.Ring, `"10s"`, `10`, 1), `x.toml:2: duration = 10: has no unit; allowed: a duration such as "20ms"`},
	{"no unit in a string", strings.Replace(scenariotest.Ring, `"10s"`, `"10"`, 1), `x.toml:2: duration = "10": has no unit; units: ns us µs ms s m h d`},
	{"unknown unit", strings.Replace(scenariotest.Ring, `"10s"`, `"10moons"`, 1), `x.toml:2: duration = "10moons": has the unknown unit "moons"; units: ns us µs ms s m h d`},
	{"unit of another quantity", scenariotest.Ring + "[link]\nbandwidth = \"10Mbitt/s\"\n", `x.toml:7: link.bandwidth = "10Mbitt/s": has the unknown unit "Mbitt/s" (did you mean "Mbit/s"?); units: bit/s kbit/s Mbit/s Gbit/s bps kbps Mbps Gbps`},
	{"negative duration", strings.Replace(scenariotest.Ring, `"10s"`, `"-10s"`, 1), `x.toml:2: duration = "-10s": must not be negative; allowed: a duration such as "20ms"`},
	{"zero duration", strings.Replace(scenariotest.Ring, `"10s"`, `"0s"`, 1), `x.toml:2: duration = "0s": is out of range; allowed: 1ns … 8760h`},
	{"huge duration", strings.Replace(scenariotest.Ring, `"10s"`, `"99999999999h"`, 1), `x.toml:2: duration = "99999999999h": is too large; allowed: a duration such as "20ms"`},
	{"duration beyond a year", strings.Replace(scenariotest.Ring, `"10s"`, `"8761h"`, 1), `x.toml:2: duration = "8761h": is out of range; allowed: 1ns … 8760h`},
	{"too fine a duration", strings.Replace(scenariotest.Ring, `"10s"`, `"0.5ns"`, 1), `x.toml:2: duration = "0.5ns": is finer than 1ns; allowed: a duration such as "20ms"`},
	{"negative count", strings.Replace(scenariotest.Ring, `nodes = 5`, `nodes = -5`, 1), `x.toml:5: topology.nodes = -5: is out of range; allowed: 3 … 1000000`},
	{"huge count", strings.Replace(scenariotest.Ring, `nodes = 5`, `nodes = 9999999999`, 1), `x.toml:5: topology.nodes = 9999999999: is out of range; allowed: 3 … 1000000`},
	{"beyond int64", strings.Replace(scenariotest.Ring, `nodes = 5`, `nodes = 99999999999999999999`, 1), `x.toml:5: syntax: 99999999999999999999 is out of range for int64`},
	{"float for an integer", strings.Replace(scenariotest.Ring, `nodes = 5`, `nodes = 5.0`, 1), `x.toml:5: topology.nodes = 5.0: is a float; allowed: an integer`},
	{"not a number", strings.Replace(scenariotest.Ring, `nodes = 5`, `nodes = nan`, 1), `x.toml:5: topology.nodes = nan: is a float; allowed: an integer`},
	{"infinity", scenariotest.Ring + "[link]\nloss = inf\n", `x.toml:7: link.loss = inf: has no unit; allowed: a percentage such as "1.5%"`},
	{"ratio without percent", scenariotest.Ring + "[link]\nloss = 0.01\n", `x.toml:7: link.loss = 0.01: is ambiguous; write "0.01%" or "1%"`},
	{"ratio above one", scenariotest.Ring + "[link]\nloss = \"100.1%\"\n", `x.toml:7: link.loss = "100.1%": is above 100%; allowed: a percentage such as "1.5%"`},
	{"ratio too fine", scenariotest.Ring + "[link]\nloss = \"0.00000001%\"\n", `x.toml:7: link.loss = "0.00000001%": is finer than 0.0000001%; allowed: a percentage such as "1.5%"`},
	{"pacing rate of zero", scenariotest.Ring + "[trust]\npacing_rate = \"0bit/s\"\n", `x.toml:7: trust.pacing_rate = "0bit/s": is out of range; allowed: 1bit/s … 100Gbit/s`},
	{"bandwidth of zero", scenariotest.Ring + "[link]\nbandwidth = \"0bit/s\"\n", `x.toml:7: link.bandwidth = "0bit/s": must be at least 1bit/s; omit it for "unlimited", and use a fault for a dead link`},
	{"queue", scenariotest.Ring + "[link]\nqueue = -1\n", `x.toml:7: link.queue = -1: is out of range; allowed: 0 … 1099511627776 packets`},
	{"latency of zero", scenariotest.Ring + "[link]\nlatency = \"0s\"\n", `x.toml:7: link.latency = "0s": must be at least "1ns" unless zero_latency = true`},
	{"latency kind", scenariotest.Ring + "[link]\nlatency = { unifrom = { min = \"1ms\", max = \"2ms\" } }\n", `x.toml:7: link.latency = {…}: has the unknown kind "unifrom" (did you mean "uniform"?); allowed: ` + scenariotest.LatencyKinds},
	{"latency turned round", scenariotest.Ring + "[link]\nlatency = { uniform = { min = \"3ms\", max = \"2ms\" } }\n", `x.toml:7: link.latency.uniform.max = "2ms": is below min; allowed: at least 3ms`},
	{"latency without max", scenariotest.Ring + "[link]\nlatency = { uniform = { min = \"3ms\" } }\n", `x.toml:7: link.latency.uniform.max: is missing; allowed: a duration such as "20ms"`},
	{"seed too large", "seed = 9007199254740992\n" + scenariotest.Ring, `x.toml:1: seed = 9007199254740992: is out of range; allowed: 0 … 9007199254740991 (2⁵³−1)`},
	{"seed negative", "seed = -1\n" + scenariotest.Ring, `x.toml:1: seed = -1: is out of range; allowed: 0 … 9007199254740991 (2⁵³−1)`},
	{"seed in hex too large", "seed = \"0xffffffffffffffffff\"\n" + scenariotest.Ring, `x.toml:1: seed = "0xffffffffffffffffff": is too large; allowed: 0 … 9007199254740991 (2⁵³−1)`},
	{"epoch without offset", "epoch = 2025-01-01T00:00:00\n" + scenariotest.Ring, `x.toml:1: epoch = 2025-01-01T00:00:00: has no UTC offset; allowed: a date and time with a UTC offset, such as 2025-01-01T00:00:00Z`},
	{"handshakes with everyone at once", scenariotest.Ring + "[[traffic]]\nkind = \"handshakes\"\nto = \"*\"\ninterval = \"1s\"\n", `x.toml:8: traffic[0].to = "*": is a broadcast; allowed with handshakes: ids, "random", "each"`},
	{"handshakes from a file", scenariotest.Ring + "[[traffic]]\nkind = \"handshakes\"\nfile = \"flows.csv\"\n", `x.toml:8: traffic[0].file = "flows.csv": applies only to the kind messages; allowed with handshakes: from, to and arrivals`},
	{"word not in the list", scenariotest.Ring + "[routing]\nstrategy = \"ospf\"\n", `x.toml:7: routing.strategy = "ospf": is not known (did you mean "link_state"?); allowed: direct flood gossip shortest_path static link_state distance_vector adaptive managed_flood epidemic spray_and_wait prophet contact_graph`},
	{"near word", scenariotest.Ring + "[routing]\nstrategy = \"flod\"\n", `x.toml:7: routing.strategy = "flod": is not known (did you mean "flood"?); allowed: direct flood gossip shortest_path static link_state distance_vector adaptive managed_flood epidemic spray_and_wait prophet contact_graph`},
	{"table for a value", scenariotest.Ring + "[link.loss]\na = 1\n", `x.toml:6: link.loss = {…}: is a table; allowed: a percentage such as "1.5%"`},
	{"value for a table", "link = 3\n" + scenariotest.Ring, `x.toml:1: link = 3: is an integer; allowed: a table with the keys ` +
		`latency loss burst_loss bandwidth queue queue_policy duplicate reorder corrupt mtu header fifo zero_latency geo`},
	{"table for tables", scenariotest.Ring + "[traffic]\nkind = \"messages\"\n", `x.toml:6: traffic = {…}: is a table; allowed: tables [[traffic]]`},
	{"number among strings", scenariotest.Ring + "[[node]]\nid = \"n1\"\ncapabilities = [\"a\",\n 3]\n", `x.toml:9: node[0].capabilities[1] = 3: is an integer; allowed: a string`},
	{"duplicate node ids", scenariotest.Ring + "[[node]]\nid = \"n1\"\n[[node]]\nid = \"n1\"\n", `x.toml:9: node[1].id = "n1": is already used by node[0]; names must be unique`},
	{"duplicate node keys", scenariotest.Ring + "[[node]]\nid = \"n1\"\nkey = \"n2\"\n", `x.toml:8: node[0].key = "n2": is the key of both n1 and n2; keys must be unique (the default key is the node's id)`},
	{"node not in the topology", scenariotest.Ring + "[[node]]\nid = \"n7\"\n", `x.toml:7: node[0].id = "n7": is not a node of this topology (did you mean "n0"?); allowed: n0 … n4, or 5 entries that name them all`},
	{"reserved id", scenariotest.Ring + "[[node]]\nid = \"each\"\n", `x.toml:7: node[0].id = "each": is a reserved word; choose another id`},
	{"link to an unknown node", scenariotest.Ring + "[[links]]\nbetween = [\"n0\", \"m1\"]\n", `x.toml:7: links[0].between[1] = "m1": is not a node (did you mean "n1"?)`},
	{"link to itself", scenariotest.Ring + "[[links]]\nfrom = \"n0\"\nto = \"n0\"\n", `x.toml:8: links[0].to = "n0": links n0 to itself`},
	{"link twice", scenariotest.Ring + "[[links]]\nbetween = [\"n0\", \"n1\"]\n[[links]]\nfrom = \"n1\"\nto = \"n0\"\n", `x.toml:9: links[1].from = "n1->n0": is already defined by links[0]; each direction can have only one entry`},
	{"link without ends", scenariotest.Ring + "[[links]]\nfrom = \"n0\"\n", `x.toml:6: links[0]: has no ends; allowed: from and to for one direction, between = [a, b] for both`},
	{"link with too many ends", scenariotest.Ring + "[[links]]\nfrom = \"n0\"\nbetween = [\"n0\", \"n1\"]\n", `x.toml:8: links[0].between = ["n0", "n1"]: can't be combined with from and to; allowed: from and to for one direction, between for both`},
	{"empty topology", "version = 5\nduration = \"1s\"\n[topology]\nkind = \"links\"\n", `x.toml:3: topology: is empty; allowed: at least one node`},
	{"no rate", scenariotest.Ring + scenariotest.Messages, `x.toml:6: traffic[0].rate: is missing; allowed: rate or interval`},
	{"rate and interval", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\ninterval = \"1s\"\n", `x.toml:9: traffic[0].interval = "1s": can't be combined with rate; remove one of them`},
	{"rate of zero", scenariotest.Ring + scenariotest.Messages + "rate = \"0/s\"\n", `x.toml:8: traffic[0].rate = "0/s": must be at least 0.0000001/s; allowed: a frequency such as "10/s"`},
	{"rate too fine", scenariotest.Ring + scenariotest.Messages + "rate = \"1.0000001/m\"\n", `x.toml:8: traffic[0].rate = "1.0000001/m": has too many decimal places; use interval to give the exact value`},
	{"unknown source", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nfrom = [\"n0\",\n \"x1\"]\n", `x.toml:10: traffic[0].from[1] = "x1": is not a node (did you mean "n1"?)`},
	{"too many random sources", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nfrom = { random = 6 }\n", `x.toml:9: traffic[0].from = { random = 6 }: is more than the mesh has; allowed: 1 … 5`},
	{"to oneself", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nfrom = \"n0\"\nto = \"n0\"\n", `x.toml:10: traffic[0].to = "n0": is the source itself`},
	{"stop before start", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nstart = \"2s\"\nstop = \"1s\"\n", `x.toml:10: traffic[0].stop = "1s": must be after start (2s)`},
	{"names twice", scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nname = \"t2\"\n" + scenariotest.Messages + "rate = \"1/s\"\n", `x.toml:10: traffic[1].name = "t2": is already used by traffic[0]; names must be unique`},
	{"static without file", scenariotest.Ring + "[routing]\nstrategy = \"static\"\n", `x.toml:6: routing.file: is missing; required for the static strategy`},
	{"fault turned round", scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nlinks = [\"n0-n1\"]\nat = \"2s\"\nuntil = \"1s\"\n", `x.toml:10: fault[0].until = "1s": must be after at (2s)`},
	{"one group", scenariotest.Ring + "[[fault]]\nkind = \"partition\"\nat = \"1s\"\ngroups = [[\"n0\"]]\n", `x.toml:9: fault[0].groups = [["n0"]]: has 1 groups; allowed: 2 or more ("*" stands for the remaining nodes)`},
	{"node in two groups", scenariotest.Ring + "[[fault]]\nkind = \"partition\"\nat = \"1s\"\ngroups = [[\"n0\"],\n[\"n1\", \"n0\"]]\n", `x.toml:10: fault[0].groups[1][1] = "n0": is already in group 0; a node can be in only one group`},
	{"rest twice", scenariotest.Ring + "[[fault]]\nkind = \"partition\"\nat = \"1s\"\ngroups = [[\"*\"], [\"*\"]]\n", `x.toml:9: fault[0].groups[1][0] = "*": is listed twice in group 0`},
	{"crash without nodes", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"crash\"\n", `x.toml:6: fault[0].nodes: is missing; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
	{"crash of no node", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"crash\"\nnodes = []\n", `x.toml:9: fault[0].nodes = []: is empty; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
	{"crash of an unknown node", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"crash\"\nnodes = [\"n0\", \"m1\"]\n", `x.toml:9: fault[0].nodes[1] = "m1": is not a node (did you mean "n1"?)`},
	{"crash of a node twice", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"crash\"\nnodes = [\"n1\", \"n1\"]\n", `x.toml:9: fault[0].nodes[1] = "n1": is named twice`},
	{"pause of all and one more", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"pause\"\nnodes = [\"*\", \"n1\"]\n", `x.toml:9: fault[0].nodes = ["*", "n1"]: can't combine "*" (all nodes) with other entries; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
	{"pause of a table", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"pause\"\nnodes = { rnd = 2 }\n", `x.toml:9: fault[0].nodes = {…}: is a table with keys other than random, where or all_but; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
	{"what a crash loses", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"crash\"\nnodes = \"n1\"\nlose = \"stat\"\n", `x.toml:10: fault[0].lose = "stat": is not known (did you mean "state"?); allowed: nothing state identity`},
	{"what a pause loses", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"pause\"\nnodes = \"n1\"\nlose = \"state\"\n", `x.toml:10: fault[0].lose = "state": applies only to kind crash, churn; allowed: name kind nodes at until every parallel repaired stops_adversaries`},
	{"skew of nothing", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"clock_skew\"\nnodes = \"n1\"\n", `x.toml:6: fault[0].offset: is missing; set a non-zero offset or drift_ppm`},
	{"skew of a year and more", scenariotest.Ring + "[[fault]]\nat = \"1s\"\nkind = \"clock_skew\"\nnodes = \"n1\"\noffset = \"-8761h\"\ndrift_ppm = -100000.001\n", `x.toml:10: fault[0].offset = "-8761h": is out of range; allowed: -8760h … 8760h
x.toml:11: fault[0].drift_ppm = -100000.001: is out of range; allowed: -100000 … 100000`},
	{"offset without unit", scenariotest.Ring + "[node_defaults]\nclock_offset = -5\n", `x.toml:7: node_defaults.clock_offset = -5: has no unit; allowed: a duration such as "-20ms"`},
	{"drift too fine", scenariotest.Ring + "[[node]]\nid = \"n1\"\nclock_drift_ppm = 0.0001\n", `x.toml:8: node[0].clock_drift_ppm = 0.0001: is finer than 0.001; allowed: a number such as 12.5`},
	{"drift as a string", scenariotest.Ring + "[[node]]\nid = \"n1\"\nclock_drift_ppm = \"5\"\n", `x.toml:8: node[0].clock_drift_ppm = "5": is a string; allowed: a number such as 12.5`},
	{"drift that is no number", scenariotest.Ring + "[node_defaults]\nclock_drift_ppm = nan\n", `x.toml:7: node_defaults.clock_drift_ppm = nan: is not a finite number; allowed: a number such as 12.5`},
	{"start turned round", scenariotest.Ring + "[node_defaults]\nstart = { uniform = [\"2s\", \"1s\"] }\n", `x.toml:7: node_defaults.start = {…}: uniform has a minimum above its maximum; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"start of three", scenariotest.Ring + "[node_defaults]\nstart = { uniform = [\"2s\", \"1s\", \"3s\"] }\n", `x.toml:7: node_defaults.start = {…}: uniform has 3 entries; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"start without unit", scenariotest.Ring + "[[node]]\nid = \"n1\"\nstart = { uniform = [1, \"1s\"] }\n", `x.toml:8: node[0].start = {…}: uniform[0] has no unit; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"start of another kind", scenariotest.Ring + "[[node]]\nid = \"n1\"\nstart = { unifrom = [\"0s\", \"1s\"] }\n", `x.toml:8: node[0].start = {…}: has the unknown kind "unifrom" (did you mean "uniform"?); allowed: uniform`},
	{"start as in a latency", scenariotest.Ring + "[[node]]\nid = \"n1\"\nstart = { uniform = { min = \"0s\", max = \"1s\" } }\n", `x.toml:8: node[0].start = {…}: uniform is a table; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"start after a year", scenariotest.Ring + "[node_defaults]\nstart = \"8761h\"\n", `x.toml:7: node_defaults.start = "8761h": must be at most 8760h; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"negative start", scenariotest.Ring + "[node_defaults]\nstart = \"-1s\"\n", `x.toml:7: node_defaults.start = "-1s": must not be negative; allowed: a duration such as "200ms", or { uniform = ["0s", "200ms"] }`},
	{"not a link", scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nat = \"1s\"\nlinks = [\"n0-n2\"]\n", `x.toml:9: fault[0].links[0] = "n0-n2": is not a link of this mesh`},
	{"link of an unknown node", scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nat = \"1s\"\nlinks = [[\"n0\", \"k1\"]]\n", `x.toml:9: fault[0].links[0] = "n0<->k1": names the unknown node "k1" (did you mean "n1"?)`},
	{"expectation without form", scenariotest.Ring + "[[expect]]\nname = \"x\"\n", `x.toml:6: expect[0]: has no expression; allowed: exactly one of always eventually stays within settles at_end`},
	{"expectation with two forms", scenariotest.Ring + "[[expect]]\nalways = \"true\"\nat_end = \"true\"\n", `x.toml:8: expect[0].at_end = "true": can't be combined with always; allowed: exactly one of always eventually stays within settles at_end`},
	{"within without limit", scenariotest.Ring + "[[fault]]\nname = \"f\"\nkind = \"link_down\"\nlinks = [\"n0-n1\"]\nat = \"1s\"\n[[expect]]\nwithin = \"node('n0').up\"\nafter = \"f\"\n", `x.toml:11: expect[0].limit: is missing; allowed: a duration such as "5s"`},
	{"unknown name in an expression", scenariotest.Ring + "[[expect]]\nname = \"x\"\nat_end = \"trafic.sent > 0\"\n", `x.toml:8: expect[0].at_end = "trafic.sent > 0": column 1: unknown name trafic (did you mean traffic?)`},
	{"missing file", strings.Replace(strings.Replace(scenariotest.Ring, `"ring"`, `"file"`, 1), "nodes = 5", "path = \"no.csv\"", 1), `x.toml:5: topology.path = "no.csv": there is no such file`},
	{"syntax", "version = = 1\n", `x.toml:1: syntax: expected value but found '=' instead`},
	{"line end in a message", "x = 0o\n", `x.toml:1: syntax: not an octal number: '0o\n'`},
	{"key twice", scenariotest.Ring + "nodes = 6\n", `x.toml:6: syntax: Key 'topology.nodes' has already been defined.`},
	{"nesting", "x = " + strings.Repeat("[", 100_000), `x.toml:1: syntax: value is nested deeper than 32 levels`},
	{"binary", "version = 5\x00", `x.toml:1: is a binary file, or has an unsupported encoding; save it as text in UTF-8`},
	{"not UTF-8", "name = \"\xff\"", `x.toml:1: is not UTF-8; save the file as UTF-8`},
	{"all at once, by line", "duration = 3\nversion = 5\n[topology]\nkind = \"ring\"\nnode = 5\n[link]\nloss = 1\n", `x.toml:1: duration = 3: has no unit; allowed: a duration such as "20ms"
x.toml:5: topology.node = 5: is not a key (did you mean "nodes"?); allowed: kind nodes
x.toml:7: link.loss = 1: is ambiguous; write "1%" or "100%"`},
}

func TestBadInput(t *testing.T) {
	t.Parallel()
	for _, c := range badInput {
		t.Run(c.name, func(t *testing.T) {
			_, err := load.Bytes([]byte(c.text), "x.toml")
			require.Error(t, err)
			assert.Equal(t, c.want, err.Error())
		})
	}
}

func TestSoundInputHasNoProblem(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(scenariotest.Ring), "x.toml")
	require.NoError(t, err)
	warnings, err := run.Validate(s)
	assert.NoError(t, err)
	assert.Empty(t, warnings)
}

// Problems without end are not listed without end.
func TestProblemsAreBounded(t *testing.T) {
	t.Parallel()
	_, err := load.Bytes([]byte(scenariotest.Ring+strings.Repeat("[[fault]]\n", 5000)), "x.toml")
	var errs schema.Errors
	require.ErrorAs(t, err, &errs)
	assert.Len(t, errs, schema.MaxProblems+1)
	assert.Equal(t, "x.toml: further problems are not shown", errs[schema.MaxProblems].String())
}

func TestWarnings(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(scenariotest.Ring+`[measure]
warmup = "6s"
drain = "4s"
[[links]]
between = ["n0", "n2"]
[[fault]]
kind = "link_down"
at = "11s"
links = ["n0->n2"]
[[node]]
id = "n1"
start = "12s"
[[expect]]
eventually = "node('n0').up"
by = "20s"
`), "x.toml")
	require.NoError(t, err)
	warnings, err := run.Validate(s)
	require.NoError(t, err)
	var lines []string
	for _, w := range warnings {
		lines = append(lines, w.String())
	}
	assert.Equal(t, []string{
		`x.toml:6: warning: measure: warmup and drain cover the whole run, so no message is counted`,
		`x.toml:10: warning: links[0].between[0] = "n0->n2": is not a link of the topology; link added`,
		`x.toml:10: warning: links[0].between[1] = "n2->n0": is not a link of the topology; link added`,
		`x.toml:17: warning: node[0].start = "12s": is after the end of the run (10s)`,
		`x.toml:20: warning: expect[0].by = "20s": is after the end of the run (10s)`,
	}, lines)
}
