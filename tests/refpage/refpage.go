// Package refpage generates scenarios/REFERENCE.md.
package refpage

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// Text returns the reference page in Markdown: all tables, keys, units, defaults and
// bounds. It is generated from the struct tags of package schema.
func Text() string {
	var b strings.Builder
	b.WriteString("# Scenario reference\n\n" +
		"A scenario is a TOML file. Quantities are strings with units; counts, bytes and seeds are integers. " +
		"Keys are case-sensitive, and unknown keys are errors." +
		nodeSetsText)
	writeTable(&b, "", "", reflect.TypeFor[schema.Scenario](), "Top-level keys must come before the first table.")
	writeFamily(&b, "Latencies", schema.TypeOfLatency)
	writeFamily(&b, "Sizes", schema.TypeOfSize)
	writeConditions(&b)
	b.WriteString(lintWarnings)
	writeWarningNames(&b)
	return b.String()
}

const conditionsText = `
## Conditions

A run reads a key only if the conditions that it needs hold, and those of its table. A *switch* is a key that decides a condition, and doesn't need that condition itself.

| an unread key was set | result |
|---|---|
| by ` + "`--set`, `--compare`, `--vary` or `[sweep]`" + ` | status 2 before any run, unless a combination of the sweep reads it; a warning if another scenario of the command does |
| in the scenario's file, to a value other than its default; or by ` + "`WithSet`" + ` | the run is vacuous |
| in an included file, or by a column of a table | a warning |
| in the scenario's file, if only ` + "`claims` or `citations`" + ` is false | a warning |
| by ` + "`--set`" + `, along with a switch | a warning |
| before a later layer set a switch (included file, then scenario, then command) | accepted; a warning if the key was unread without the command's switch too, or the switch is the scenario's topology |
| in a file whose sweep varies a switch | accepted, but the sweep is vacuous if no combination reads the key |
| in a failure file, trace, regression test or Go literal | accepted |

Any entry of ` + "`allow_warnings`" + ` that names the key or its table accepts it, as does ` + "`scenario:link.queue:no_effect`" + `.
` + "`scenario resolve`" + ` omits the keys that would make only its output vacuous.

| condition | needs | switches |
|---|---|---|
`

func writeConditions(b *strings.Builder) {
	b.WriteString(conditionsText)
	for _, c := range validate.Conditions() {
		fmt.Fprintf(b, "| `%s` | %s | `%s` |\n", c.Name, cellText(c.Needs), strings.Join(c.Switches, "` `"))
	}
}

// withNeeds returns the doc of a key or table, followed by its conditions.
func withNeeds(doc string, f *schema.Field) string {
	if len(f.Needs) == 0 {
		return doc
	}
	return doc + ". [Needs](#conditions) `" + strings.Join(f.Needs, "`, `") + "`"
}

func writeWarningNames(b *strings.Builder) {
	b.WriteString("\n## Warning names\n\n" +
		"A name starts with its family, and may continue after a colon, as in `unsent:EXPECTATION`. " +
		"`allow_warnings` takes names, and any family except `scenario` and `file`.\n\n" +
		"The name of a warning about an input ends with its kind of mistake, " +
		"as in `scenario:routing.max_hops:too_low` or `file:links.csv:status:dead`. " +
		"It covers that mistake in one key or column, in any number of rows.\n\n" +
		"If the data decide a guess, the name ends with it, as in `loss:no_unit=percent` or `status:unknown_value=planned`. " +
		"A key that a table's rows set has no index, as in `scenario:node.role:no_effect`. " +
		"An entry may have the index, or lack the guess; it then accepts every guess.\n\n" +
		"An entry also accepts all names that continue it after a colon, such as all mistakes in a key, a file or a column. " +
		"A note lists them if they differ. An entry of an unknown family accepts nothing.\n\n" +
		"| family | meaning |\n|---|---|\n")
	for _, family := range slices.Sorted(maps.Keys(warnname.Families)) {
		fmt.Fprintf(b, "| `%s` | %s |\n", family, warnname.Families[family])
	}
}

// lintWarnings is the section on the warnings of lint.
const lintWarnings = `
## Warnings

meshsim warns about likely mistakes in a scenario, both before the run and in its result. The scenario still runs. These checks ignore faults.

| warning | suppressed by an expectation on |
|---|---|
| max_hops is too low for some source and destination pairs. It is compared with the hop count of the least-latency path (shortest_path; for link_state and distance_vector, only over links that exist in both directions), of the path in the table (static), or of the path with the fewest hops (flood, gossip, broadcasts and contact plans, which may need more) | ` + "`drops.hop_limit`" + ` |
| pairs without a path; with direct, pairs that are not neighbours; with static, dead ends and loops; nodes without links; in a contact plan, pairs without a path at any time at which they send (shortest_path: the whole path at once; direct: the link; flood, static and broadcasts: also a path that appears while a packet is in flight) | ` + "`drops.no_route`" + ` |
| with a strategy that stores messages: pairs without a path in time, which is a sequence of contacts between the start of their traffic and the end of the run. This replaces the check of contact plans above | ` + "`store.held`" + `, also for pairs without a path and nodes without links |
| with link_state and distance_vector, a link that the mesh needs and that loses all hellos of a dead_interval at least 1 % of the time | ` + "`drops.no_route`" + ` |
| broadcasts and announcements with spray_and_wait, prophet or contact_graph, which drop them | ` + "`drops.no_route`" + ` |
| a timestamp_window that is shorter than the time for which message buffers may hold messages, in a scenario with handshakes and with contacts or faults, unless trust.pacing chooses the window | ` + "`drops.stale`" + ` |
| with adaptive, an ack_timeout that does not exceed the round-trip time of some pairs, taken as twice the latency of the least-latency path | |
| sources that do not know their destination at the start | ` + "`drops.unknown_peer`" + ` |
| application messages of a type that is reserved for a protocol, such as HELLO | ` + "`drops.unknown_type`" + ` |
| messages whose smallest possible size exceeds the mtu of every link of their source, unless sessions fragment them | ` + "`drops.mtu`" + ` |
| with link_state and distance_vector, links that exist in one direction only, which these strategies do not use | ` + "`drops.no_route`" + ` |
| with link_state and distance_vector, links whose mtu is too small for control messages that will certainly be sent | ` + "`drops.mtu`" + ` |
| with trust.warnings = "proof", links whose mtu is too small for a proof, unless sessions fragment it | ` + "`drops.mtu`" + ` |
| records of shared memory whose chunk can exceed the mtu of a link | ` + "`drops.mtu`" + ` |
| with on_reconnect = "clear", segments that take longer to transmit along their path than session.heartbeat_timeout. Only checked for fixed wires and strategies with a single path | ` + "`sessions.reconnects`" + ` |
| adversaries with behaviour replay, or the action set_presence, in a scenario without handshakes | |
| traffic of kind facts or claims in a scenario without handshakes or anchors | ` + "`trust.levels` or `trust.trusted_ratio`" + ` for facts, ` + "`claims.pending`" + ` for claims |
| with verify = "quorum", facts known to fewer nodes than the quorum, not counting the proposer | ` + "`trust.levels` or `trust.trusted_ratio`" + ` |
| facts proposed to nodes that can never trust the proposer, because the two never complete a handshake or the receiver can verify none of its facts; not checked with adversaries or in large meshes | ` + "`trust.levels` or `trust.trusted_ratio`" + ` |
| liars, equivocators and sybils that know no fact to lie about, with the scenario's seed or one of the first 100 seeds of its sweep | |
| facts that no node knows | |
| adversaries that interfere with forwarding, if none of them has two neighbours to forward between | |
| faults, contacts, flows and expectation times that lie outside the run; traffic that sends nothing during the run or the measurement window | |

An expectation that only requires ` + "`… == 0`" + ` does not suppress the warning. In a large mesh only a sample of destinations is checked, and the warning says so.
`

// writeFamily writes the section about a type of values that have kinds.
func writeFamily(b *strings.Builder, title string, t reflect.Type) {
	fmt.Fprintf(b, "\n## %s\n\n%s. Each value is sampled from one random number by inverse transform sampling, and then clamped to the bounds.\n", title, strings.TrimSuffix(sentence(schema.Codecs[t].Want), "."))
	for _, row := range schema.Kinds[schema.KindsOf(t)] {
		kind := reflect.TypeOf(row.Zero)
		fmt.Fprintf(b, "\n`%s`: %s\n\n| key | value | default | meaning |\n|---|---|---|---|\n", row.Name, sentence(row.Doc))
		for i := range schema.Schemas[kind].Fields {
			writeKey(b, schema.Schemas[kind].Fields[i], nil)
		}
	}
}

// writeTable writes the sections of the table at a path and of its nested tables.
func writeTable(b *strings.Builder, title, path string, t reflect.Type, doc string) {
	s := schema.Schemas[t]
	if title != "" {
		fmt.Fprintf(b, "\n## %s\n", title)
	}
	fmt.Fprintf(b, "\n%s\n", sentence(doc))
	if slices.ContainsFunc(s.Fields, func(f *schema.Field) bool { return schema.TableWithin(f.Type) == nil }) {
		b.WriteString("\n| key | value | default | meaning |\n|---|---|---|---|\n")
	}
	for i := range s.Fields {
		if f := s.Fields[i]; schema.TableWithin(f.Type) == nil {
			writeKey(b, f, unsetDefaults()[schema.JoinKey(path, f.Key)])
		}
	}
	for _, f := range s.Fields {
		if f.Kind {
			writeKinds(b, f.Key, f.Type)
		}
	}
	for _, f := range s.Fields {
		full := schema.JoinKey(path, f.Key)
		switch inner := schema.TableWithin(f.Type); {
		case inner == nil:
		case f.Type.Kind() == reflect.Slice:
			writeTable(b, "[["+full+"]]", full, inner, withNeeds(f.Doc, f))
		default:
			writeTable(b, "["+full+"]", full, inner, withNeeds(f.Doc, f))
		}
	}
}

func writeKinds(b *strings.Builder, key string, of reflect.Type) {
	for _, row := range schema.Kinds[of] {
		t := reflect.TypeOf(row.Zero)
		fmt.Fprintf(b, "\n`%s = %q`: %s%s\n", key, row.Name, sentence(row.Doc), exposureNote(row.Zero))
		if len(schema.Schemas[t].Fields) == 0 {
			continue
		}
		b.WriteString("\n| key | value | default | meaning |\n|---|---|---|---|\n")
		for i := range schema.Schemas[t].Fields {
			writeKey(b, schema.Schemas[t].Fields[i], nil)
		}
		for _, f := range schema.Schemas[t].Fields {
			if inner := schema.TableWithin(f.Type); inner != nil {
				writeTableOf(b, f, inner)
			}
		}
	}
}

// exposureNote describes the evidence by which an adversary of the kind can be blocked.
func exposureNote(kind any) string {
	a, ok := kind.(schema.AdversaryKind)
	switch {
	case !ok:
		return ""
	case assemble.ExposedBy(a) == "":
		return " Honest nodes get no evidence on which to block this adversary."
	}
	return " Honest nodes can block this adversary on evidence of kind `" + assemble.ExposedBy(a) + "`."
}

// writeTableOf writes the keys of a nested table of a kind.
func writeTableOf(b *strings.Builder, f *schema.Field, inner reflect.Type) {
	fmt.Fprintf(b, "\nKeys of the table `%s`:\n\n| key | value | default | meaning |\n|---|---|---|---|\n", f.Key)
	for i := range schema.Schemas[inner].Fields {
		writeKey(b, schema.Schemas[inner].Fields[i], nil)
	}
}

// unsetDefaults returns the defaults of the keys that stay unset unless they are given.
func unsetDefaults() map[string]any {
	s := new(schema.Scenario).WithDefaults()
	return map[string]any{
		"ties":                       "random",
		"node_defaults.clock_spread": effective.ClockSpread(s),
		"node_defaults.enforce_ttl":  effective.EnforcesTTL(s),
		"routing.dead_interval":      effective.DeadInterval(s),
		"routing.local_state":        effective.AssumesLocalState(s, false),
		"trust.pacing":               effective.Paces(s),
		"fuzz.sample_oracles":        effective.SamplesOracles(s),
	}
}

// statedDefault matches the end of the doc of such a key. The reference has a column for it.
var statedDefault = regexp.MustCompile(`; default: \w+$`)

// writeKey writes the row of a key. current replaces the default in its tag, unless it is nil.
func writeKey(b *strings.Builder, f *schema.Field, current any) {
	value := f.Want()
	if len(f.Enum) > 0 {
		value = "`" + strings.Join(f.Enum, "` `") + "`"
	}
	if bounds := f.Bounds(); bounds != "" {
		value += ", " + bounds
	}
	standard := ""
	switch {
	case f.Required:
		standard = "required"
	case strings.Contains(f.Doc, "; otherwise it is "):
		standard = "varies"
	case current != nil:
		standard = "`" + schema.FormatValue(reflect.ValueOf(current)) + "`"
	case f.Kind && f.DefaultText != "":
		standard = "`" + schema.Quote(f.DefaultText) + "`"
	case f.Fallback.IsValid():
		standard = "`" + schema.FormatValue(f.Fallback) + "`"
	}
	doc := f.Doc
	if current != nil {
		doc = statedDefault.ReplaceAllString(doc, "")
	}
	if f.Kind {
		doc = "selects one of the variants below, each with its own keys"
	}
	fmt.Fprintf(b, "| `%s` | %s | %s | %s |\n", f.Key, cellText(value), standard, cellText(withNeeds(doc, f)))
}

// cellText escapes a text for a cell of a Markdown table.
func cellText(s string) string { return strings.ReplaceAll(s, "|", `\|`) }

// sentence turns the text of a doc tag into a sentence.
func sentence(s string) string {
	if s == "" {
		return ""
	}
	return strings.ToUpper(s[:1]) + strings.TrimSuffix(s[1:], ".") + "."
}

// nodeSetsText explains the forms that all keys with nodes share.
const nodeSetsText = "\n" +
	"Keys that take node ids also accept two named sets: `\"adversaries\"` is the nodes of all `[[adversary]]` entries, including Sybil identities, " +
	"and `\"honest\"` is all other nodes. A node with one of these ids takes precedence over the set. " +
	"`{ where = { Org = \"acme\" } }` is the nodes with these values in the table `topology.sites`; it must select some. " +
	"`{ random = 3, among = \"honest\" }` picks random nodes from a set. A list may contain one `random`, which adds nodes that are not already in the list: " +
	"`[\"adversaries\", { random = 9 }]`. An empty set is an error wherever a node is required.\n\n" +
	"`{ random = \"20%\" }` picks a percentage of the candidate nodes or links, rounded to the nearest number (halves up) and at least one. " +
	"With the same seed, a larger percentage includes the choices of a smaller one. " +
	"Only links that are in contact when a fault begins are counted; " +
	"each later one is picked with that probability. " +
	"Only `[[adversary]]` accepts `\"0%\"`, which selects no node, " +
	"so that a sweep can start without attackers: `--vary 'adversary[0].nodes.random=0%,10%,20%'`. Actions on `\"adversaries\"` are then skipped.\n"
