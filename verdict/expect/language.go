package expect

import (
	"strings"

	"meshsim/trace/observe"
)

// Section is a section of the description of the language.
type Section struct {
	Title, Text string
	Rows        [][2]string // what can be written, and what it means
}

// Language describes everything that expressions can contain, except the metrics.
func Language() []Section {
	names := [][2]string{
		{"traffic.in_time('200ms')", "fraction of the expected messages that arrived within this time; lost messages count as late"},
		{"traffic.availability_within('200ms')", "like in_time, but a fraction of all due messages, so unsent ones count as late too; " +
			"undefined if no message counts"},
		{"traffic.classes.web.…", "the traffic metrics for one class"},
		{"traffic.flows.t1.…", "the traffic metrics for one [[traffic]] entry"},
		{"node('a').traffic.…", "the traffic metrics for the messages that a node sent"},
		{"last('10s').traffic.…", "the traffic metrics " + strings.Join(observe.WindowKeys, ", ") +
			", in_time and availability_within, for the messages sent during the last 10 s; also with classes and flows. " +
			"The ratios exclude messages that may still arrive, and a window with only such messages is ignored. " +
			"Evaluation starts once the run has lasted that long or has ended"},
		{"last('10s').traffic.in_time('2s')", "if the limit is at most a third of the window, " +
			"a message in flight counts only once it has missed the limit"},
		{"traffic.honest.…", "the traffic metrics for deliveries between honest nodes; also with classes and flows, and after last(…) and node(…)"},
		{"nodes, honest, adversaries", "the lists of all nodes, honest nodes and adversaries; they stay the same throughout the run"},
		{"routing.max_hops", "the value of any scenario key; index lists as in traffic[0].size"},
	}
	all := []Section{
		{"Forms", "Each [[expect]] has exactly one of these keys. Its value is a boolean expression, and the key determines when the expression must be true.", forms},
		{"Examples", "Common questions about a mesh, each written as the keys of an [[expect]].", questions()},
		{"Values", "", values},
		{"Operators", "", operators},
		{"Functions", "In a condition, # is the current element of the list.", functions},
		{"Names", "", append(names, nameRows(false)...)},
	}
	return append(all,
		Section{"Unknown values", "A value is undefined if there is nothing to measure: a ratio with a zero denominator, the mean of an empty list, or a trust level at a node that is down. " +
			"While messages, handshakes or claims are overdue, the metrics below are known only within bounds. A comparison is then true if it holds for every possible value, false if it holds for none, and otherwise unknown. " +
			"Logic is three-valued: (false and unknown) is false, and (true or unknown) is true, in either order. Instants at which the result is unknown are skipped.", bounds},
		Section{"Vacuous expectations", "An expectation that the run never exercised is inconclusive, and its verdict is vacuous. It does not pass, and the result gives one of the reasons below. " +
			"The forms eventually, within and settles ignore instants at which the expression is only vacuously true.", vacuities})
}

// MetricSections describes the metrics that expressions can contain, as plain text.
func MetricSections() []Section {
	groups := []string{
		"traffic", "copies", "drops", "links", "control", "data", "control_bytes",
		"handshakes", "trust", "claims", "sessions", "memory", "consent",
	}
	var all []Section
	for _, group := range groups {
		all = append(all, Section{"Metrics: " + group, withoutMarks(observe.MetricDocs[group]), metricRows(group)})
	}
	return append(all, Section{"Other metrics", "", nameRows(true)})
}

// nameRows returns the rows for those Names that are metrics, or for the others.
func nameRows(metrics bool) [][2]string {
	var rows [][2]string
	for _, n := range Names() {
		if n.IsMetric() == metrics {
			rows = append(rows, [2]string{n.Name, withoutMarks(n.Doc + " (" + n.Value + ")")})
		}
	}
	return rows
}

var bounds = [][2]string{
	{"p50, p95, p99, max", "a lower bound, if the percentile falls on an unfinished sample"},
	{"mean", "for latencies and round trips, between the mean of the finished samples and the mean that also counts overdue samples at their current age; for other times, at least the latter"},
	{"traffic.lost, traffic.loss", "may increase by the number of overdue messages: in_flight − undecided"},
	{"traffic.availability, traffic.delivery_ratio", "before the end of the run, always, stays and settles allow for messages that have only just become overdue"},
	{"traffic.in_time, traffic.availability_within, traffic.late",
		"overdue messages that have not reached the time limit may or may not arrive in time; " +
			"likewise overdue or lost requests in requests.timed_out"},
	{"radio.worst_hour_duty", "may increase by the part of an hour that has not been measured yet"},
	{"handshakes.failed", "may increase by handshakes.overdue"},
	{"sessions.lost", "may increase by sessions.stalled"},
	{"claims.lost", "may increase by the number of overdue claims in flight"},
}

var vacuities = [][2]string{
	{"never true or false", "the expression was never evaluated, or was always unknown"},
	{"unknown at the end", "applies to always, stays, settles and at_end. The first three may end with an empty last(…) window, unless overdue messages had already made the result unknown"},
	{"untested", "the result depends on a count that could not have risen above 0, such as trust.missed_liars == 0 when " +
		noLiarHandshake},
	{"nothing was timed", `with after = "*": there was no fault, or another fault or the end of the run always came within the limit, at least since the last fault without an end`},
	{"an empty list", "the result depends on all(…) or a similar function over an empty list"},
	{"an unknown id", "the result depends on a claim that no node received, or on a message type that nothing sends"},
	{"survivors only", "the result depends on whole-run latencies or counts of received claims, " +
		"but more than 10 % of the messages were lost or unsent, or of the claims were lost, and no expectation counts them. " +
		"A check on one cause, flow, class or node covers only what it counts. " +
		"A lower bound on a count that only grows, such as claims.accepted, still passes"},
	{"an omission", "the result depends on a value that leaves out something harmful, such as unsent messages, " +
		"or on a report that a host has stopped repeating. The reason names the entry of allow_warnings that accepts this"},
}

var forms = [][2]string{
	{"always", "at every instant; with while = \"…\", only while that condition is true"},
	{"eventually", "at some instant, no later than the time in the key by"},
	{"stays", "at every instant from the time in the key from until the end of the run"},
	{"within", "at some instant after each end of a fault; the key after names the fault, and limit sets the time allowed"},
	{"settles", "from the time in the key by, or earlier, until the end of the run. With after and limit instead: within limit after each end of that fault, and from then until the fault recurs"},
	{"at_end", "at the end of the run"},
	{`after = "*"`, "makes within or settles follow every fault, including generated ones, unless a fault has that name. " +
		"The limit counts from when a fault ends, or one without an end begins, provided that no temporary fault is active. " +
		"The next fault ends the check, but the result is vacuous unless the condition is seen to recover within the limit. " +
		"A churn or flap is one fault, and an adversary is not a fault. " +
		"Fuzzing is inconclusive unless some run passed after a permanent, silent failure, " +
		"which must lie on a route of the traffic that the condition reads, and break a route if it reads any"},
}

var values = [][2]string{
	{"3, 0.5, 1e6", "numbers"},
	{"'40ms', '1.5s', '2m'", "durations, in quotes; metrics and reports whose names end in _ns are durations. " +
		"They are converted to seconds when compared or combined with a command's idle; " +
		"comparing one with any other value that has no unit is an error"},
	{"'99%'", "percentages, in quotes; '99%' equals 0.99"},
	{"'n3'", "names and other strings, in single quotes"},
	{"true, false", "booleans"},
	{"['n1', 'n2']", "lists"},
}

var operators = [][2]string{
	{"== != < <= > >=", "comparisons; trust levels compare by rank: blocked < unknown < probing < trusted"},
	{"and or not, && || !", "logical and, or and not"},
	{"+ - * / % **", "arithmetic; % is the remainder"},
	{"in, not in", "list membership: routing.strategy in ['flood', 'gossip']"},
	{"a ? b : c", "b if a is true, otherwise c"},
	{"let x = 3; x > 2", "binds a name to a value"},
	{"1..5", "the list of integers from 1 to 5"},
	{"contains, startsWith, endsWith, matches", "string comparisons; matches takes a regular expression"},
}

// functions lists the functions of package expr that expressions may call. All others are disabled, so that
// a newer expr can't extend the language. Some of them read the wall clock, or depend on the order of a map.
var functions = [][2]string{
	{"all any one none", "whether all, any, exactly one or none of the elements satisfy a condition: all(nodes, node(#).up)"},
	{"count sum", "the number of elements that satisfy a condition; the sum of a list, or of an expression over its elements"},
	{"filter map find findIndex findLast findLastIndex", "the elements that satisfy a condition; an expression applied to each element; the first or last matching element, or its index"},
	{"first last get take len", "elements by index; the length of a list"},
	{"sort sortBy reverse uniq concat flatten reduce", "list transformations"},
	{"max min mean median", "statistics of several numbers, or of a list"},
	{"abs ceil floor round", "absolute value, rounding"},
	{"int float string type", "conversions; the type of a value"},
	{"upper lower trim trimPrefix trimSuffix split splitAfter join replace repeat", "string transformations"},
	{"hasPrefix hasSuffix indexOf lastIndexOf", "substring searches"},
	{"toJSON fromJSON toBase64 fromBase64 fromPairs", "encoding and decoding"},
	{"bitand bitor bitxor bitnand bitnot bitshl bitshr bitushr", "bitwise operations"},
}

// isFunction has the names in functions.
var isFunction = func() map[string]bool {
	names := map[string]bool{}
	for _, row := range functions {
		for name := range strings.FieldsSeq(row[0]) {
			names[name] = true
		}
	}
	return names
}()

// metricRows returns the metrics of a group. Those that only differ in their last word
// share a row.
func metricRows(of string) [][2]string {
	var rows [][2]string
	row := make(map[string]int)
	for _, path := range Metrics() {
		if !strings.HasPrefix(path, of+".") {
			continue
		}
		group, word, _ := strings.CutLast(path, ".")
		byKey := group == "drops" || group == "control_bytes"
		if !byKey && group != "traffic.lost_by" && !strings.HasSuffix(group, "_ns") {
			rows = append(rows, [2]string{path, observe.MetricDocs[path]})
			continue
		}
		at, known := row[group]
		if !known {
			at = len(rows)
			row[group] = at
			doc := observe.MetricDocs[group] + ": "
			if byKey {
				doc = ""
			}
			rows = append(rows, [2]string{group + ".…", doc})
		} else {
			rows[at][1] += " "
		}
		rows[at][1] += word
	}
	for i := range rows {
		rows[i][1] = withoutMarks(rows[i][1])
	}
	return rows
}

// withoutMarks returns a text as one paragraph without marks of Markdown.
func withoutMarks(text string) string {
	text = strings.NewReplacer("`", "", ".\n\n", ". ", "\n\n", ". ").Replace(text)
	for {
		before, rest, found := strings.Cut(text, "](")
		if !found {
			return text
		}
		_, after, _ := strings.Cut(rest, ")")
		open := strings.LastIndexByte(before, '[')
		text = before[:open] + before[open+1:] + after
	}
}

// Question is a question that people have about a mesh, as an expectation.
type Question struct {
	Asks string
	TOML string // keys of the [[expect]]
}

// Questions are examples of expectations.
var Questions = []Question{
	{"Does nearly everything arrive?", `at_end = "traffic.availability >= '99%'"`},
	{"Is loss at most 5 % in every one-second window?", `always = "last('1s').traffic.loss <= '5%'"`},
	{"Is availability back above 99 % within 10 s after the link failure?",
		`within = "last('1s').traffic.availability > '99%'", after = "cut", limit = "10s"`},
	{"Does the route recover within 10 s after the link failure, and stay up?", `settles = "route('n0', 'n1').up", after = "cut", limit = "10s"`},
	{"Do 95 % of the messages arrive within 200 ms?", `at_end = "traffic.availability_within('200ms') >= '95%'"`},
	{"Is the p99 latency of voice traffic below 150 ms?", `at_end = "traffic.classes.voice.latency_ns.p99 < '150ms'"`},
	{"Is every request answered before its deadline?", `at_end = "traffic.requests.unanswered == 0 and traffic.requests.timed_out == 0"`},
	{"Is the p95 round-trip time of requests below 300 ms?", `at_end = "traffic.requests.round_trip_ns.p95 < '300ms'"`},
	{"Does each honest node get its messages through?",
		`at_end = "all(honest, node(#).traffic.due == 0 or node(#).traffic.availability > '95%')"`},
	{"Does this link have low loss and a short queue?", `at_end = "link('n0', 'n1').loss < '2%' and link('n0', 'n1').queue_max < 20"`},
	{"Is there a route at all times from 15 s on?", `stays = "route('n0', 'n1').up", from = "15s"`},
	{"Is there a route for every message?", `at_end = "traffic.lost_by.no_route == 0"`},
	{"Does every honest node block the liar?", `eventually = "all(honest, trust(#, 'n7') == 'blocked')", by = "30s"`},
	{"Do honest nodes never block each other?", `always = "trust.false_blocked == 0"`},
	{"Does every message take at most 4 hops?", `always = "envelope.hops <= 4", while = "envelope.type == 'MESSAGE'"`},
	{"Is control traffic less than half of all bytes?", `at_end = "control.bytes / links.bytes < '50%'"`},
	{"Does every node stay up outside the outage?", `always = "all(nodes, node(#).up)", while = "not fault('outage').active"`},
}

func questions() [][2]string {
	var rows [][2]string
	for _, q := range Questions {
		rows = append(rows, [2]string{q.TOML, q.Asks})
	}
	return rows
}
