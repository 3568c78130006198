package scenariotest

import (
	"reflect"
	"strings"

	"meshsim/scenarios/schema"
)

// Ring is a valid scenario of five lines: five nodes for ten seconds. Tests add lines to
// it; the first of them is line 6.
const Ring = `version = 5
duration = "10s"
[topology]
kind = "ring"
nodes = 5
`

// Messages begins an entry of traffic, which still needs a rate.
const Messages = "[[traffic]]\nkind = \"messages\"\n"

// Topologies that are read from a file, for Parse.
const (
	FileTopology     = "[topology]\nkind = \"file\"\npath = \"l.csv\"\n"
	ContactsTopology = "[topology]\nkind = \"contacts\"\npath = \"plan\"\n"
)

// Line is a topology of n nodes in a line, for Parse.
func Line(n string) string { return "[topology]\nkind = \"line\"\nnodes = " + n + "\n" }

// LatencyKinds lists the kinds of latency that are written by name, as messages about bad
// ones do.
var LatencyKinds = func() string {
	var names []string
	for _, row := range schema.Kinds[reflect.TypeFor[schema.LatencyKind]()][1:] {
		names = append(names, row.Name)
	}
	return strings.Join(names, " ")
}()

// Evictions, for Parse, overfills all lists but that of polls. The hub introduces more leaves than
// each has room for, before and after they trust it. Then it crashes, and n1 sends it more
// proposals and claims than it can wait for.
const Evictions = `topology = { kind = "star", nodes = 6 }
handshake = { auto = "neighbours" }
trust = { introductions = "tell", introduction_hops = 2, introductions_max = 2 }
knowledge = { facts = [{ id = "f1", known_by = "*" }] }
fault = [{ kind = "crash", nodes = "n0", at = "3s" }]
traffic = [{ kind = "facts", from = "n1..n4", to = "n0", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "facts", from = "n0", to = "each", arrivals = "periodic", interval = "1s", start = "2s", count = 1 },
  { kind = "facts", from = "n5", to = "n0", arrivals = "periodic", interval = "1s", start = "2500ms", count = 1 },
  { kind = "facts", from = "n1", to = "n0", arrivals = "periodic", interval = "1ms", start = "9500ms", count = 260 },
  { kind = "claims", from = "n1", to = "n0", arrivals = "periodic", interval = "100us", start = "9500ms", count = 1030 }]`
