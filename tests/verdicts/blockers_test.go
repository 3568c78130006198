package verdicts

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// blocker is a fault or adversary that blocks all paths of a shape from 4m on.
type blocker struct {
	kind    string // its row in the schema's table
	variant string
	keys    string       // TOML, with the placeholders of shape.expand
	reason  trace.Reason // why it loses messages; NoReason if it only keeps them waiting
}

var faultBlockers = []blocker{
	{"partition", "", `groups = [$near, ["*"]]`, trace.Partition},
	{"isolate", "", `nodes = $relays`, trace.Partition},
	{"link_down", "", `links = $links`, trace.LinkIsDown},
	{"link_down", "of the return direction", `links = $returns`, trace.LinkIsDown},
	{"link_set", "with total loss", `links = $links, set = { loss = "100%" }`, trace.Loss},
	{"link_set", "with a tiny mtu", `links = $links, set = { mtu = 1 }`, trace.MTU},
	{"hold", "", `links = $links`, trace.NoReason},
	{"crash", "", `nodes = $relays`, trace.NodeIsDown},
	{"pause", "", `nodes = $relays`, trace.NoReason},
	{"churn", "", `nodes = $relays, outages = $nodeOutages`, trace.NodeIsDown},
	{"flap", "", `links = $links, outages = $linkOutages`, trace.LinkIsDown},
	{"swizzle", "", `nodes = $relays, until = "1h", outages = $linkOutages`, trace.LinkIsDown},
}

var adversaryBlockers = []blocker{
	{"blackhole", "", `nodes = $relays`, trace.Adversary},
	{"grayhole", "", `nodes = $relays, share = "100%"`, trace.Adversary},
	{"sinkhole", "", `nodes = $relays`, trace.Adversary},
	{"tamper", "", `nodes = $relays, share = "100%"`, trace.BadSignature},
}

// cannotBlock says why the other faults and behaviours leave a path open.
var cannotBlock = map[string]string{
	"clog":            "every packet arrives, after a bounded delay",
	"stall":           "it delays only the goroutines of host programs",
	"disk":            "it affects only the files of host programs",
	"clock_skew":      "nodes forward messages whatever their clocks say",
	"delay":           "it forwards every message, after a bounded delay",
	"flood":           "it forwards every message, and only adds traffic",
	"replay":          "it forwards every message, and only adds copies",
	"lie":             "it attacks knowledge, not forwarding",
	"equivocate":      "it attacks knowledge, not forwarding",
	"slander":         "it attacks trust, not forwarding",
	"introduce_liars": "it attacks trust, not forwarding",
	"sybil":           "it attacks trust, not forwarding",
}

func (b blocker) isAdversary() bool { return slices.Contains(adversaryBlockers, b) }

func TestEveryFaultAndBehaviourHasARow(t *testing.T) {
	t.Parallel()
	var kinds, rows []string
	for _, row := range slices.Concat(schema.Kinds[reflect.TypeFor[schema.FaultKind]()], schema.Kinds[reflect.TypeFor[schema.AdversaryKind]()]) {
		kinds = append(kinds, row.Name)
	}
	for _, b := range slices.Concat(faultBlockers, adversaryBlockers) {
		rows = append(rows, b.kind)
	}
	rows = slices.Compact(rows)
	for kind := range cannotBlock {
		rows = append(rows, kind)
	}
	assert.ElementsMatch(t, kinds, rows, "say how each kind blocks a path, or why it can't")
}
