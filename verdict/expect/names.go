package expect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/trace/observe"
	"meshsim/verdict/exprsyntax"
)

// NameDoc describes a name in expressions that is neither a metric nor a key of the
// scenario. It is for the reference page.
type NameDoc struct {
	Name  string // as written in an expression, such as node('a').up
	Value string // type or possible values
	Doc   string
}

// nameDocs describes each field of envelope and each call.
var nameDocs = map[string]string{
	"envelope.type":        "the envelope's message type. A segment of a session is checked both as `RTT_DATA` and with the type of its message",
	"envelope.origin":      "the node that sent the envelope",
	"envelope.destination": "the destination node; `'*'` for a broadcast",
	"envelope.hops":        "number of hops so far",
	"envelope.latency":     "time from submission to this delivery. An expectation that uses it is evaluated only at deliveries; with sessions, these are deliveries of messages, not of segments",
	"envelope.skew":        "clock offset of the origin at submission; 0 at other events",

	"route":   "an envelope sent now by node a could reach node b; unknown if the nodes can't tell",
	"node":    "node a is running",
	"fault":   "fault f is in effect",
	"session": "the session between a and b is open at both endpoints",
	"trust":   "node a's trust level for node b; undefined while a is down",
	"program": "the latest number that node a's program or Go code reported under this name; " +
		"undefined before the first report and while a is down or its program is killed",
	"claim": "the state at node a of the claim with id c, which is SENDER/RECEIVER/N, such as `'n0/n1/1'`; " +
		"`''` if a never received it; undefined while a is down",
}

// IsMetric reports whether the name is a measurement, rather than the state of one node, route or envelope.
func (n NameDoc) IsMetric() bool {
	return slices.ContainsFunc([]string{"link(", "routing.", "traffic."}, func(prefix string) bool {
		return strings.HasPrefix(n.Name, prefix)
	})
}

// Names returns the fields of envelope, the calls, and the metrics that no result has, for the reference page.
func Names() []NameDoc {
	var all []NameDoc
	for _, field := range keysOf(envelopeFields) {
		name := join("envelope", field)
		value := map[string]string{"*func() string": "string", "*func() int": "number", "*func() float64": "duration"}[fmt.Sprintf("%T", envelopeFields[field])]
		all = append(all, NameDoc{name, value, nameDocs[name]})
	}
	for i := range calls {
		c := &calls[i]
		value := "true or false"
		if c.reports() {
			value = "number"
		}
		if c.words != nil {
			value = strings.TrimSpace(strings.ReplaceAll(fmt.Sprintln(c.words...), "  ", " "))
		}
		doc := nameDocs[c.name]
		if c.name == "link" {
			value = [...]string{plain: "number", duration: "duration", ratio: "ratio"}[c.unit]
			doc = cmp.Or(observe.MetricDocs["link."+c.field], "fraction of packets that the link from a to b dropped")
		}
		all = append(all, NameDoc{c.title(sampleArguments(c.of)), value, doc})
	}
	for _, row := range routingNames {
		all = append(all, row.NameDoc)
	}
	return append(all, reachabilityToDoc, outageDoc, worstPairDoc)
}

// sampleArguments returns the arguments that the texts of nameDocs refer to.
func sampleArguments(of []argument) (args [2]string) {
	nodes := []string{"a", "b"}
	for i, a := range of {
		switch a {
		case nodeArgument:
			args[i], nodes = nodes[0], nodes[1:]
		case faultArgument:
			args[i] = "f"
		case claimArgument:
			args[i] = "c"
		case programArgument:
			args[i] = "a"
		case reportArgument:
			args[i] = "NAME"
		}
	}
	return args
}

// Metrics returns every metric, for a scenario without classes and flows.
func Metrics() []string {
	return keysOf(plainMetrics().byPath)
}

// NamesIn returns the names that an expression reads, sorted, or nil if it can't be parsed. Calls
// appear without their arguments: traffic.lost, route().up, last().traffic.in_time().
func NamesIn(expression string) []string {
	var names []string
	for _, use := range exprsyntax.UsesIn(expression) {
		names = append(names, use.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
