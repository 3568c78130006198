package scenarios_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// silentFlooder gives no reason for a drop, like a program that ignores a message.
type silentFlooder struct{ env world.NodeEnv }

func (n silentFlooder) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind != mesh.Submit && in.Kind != mesh.Arrive {
		return
	}
	e := in.Envelope
	next := slices.DeleteFunc(slices.Clone(n.env.Neighbours), func(peer sim.NodeID) bool {
		return in.Kind == mesh.Arrive && peer == in.From
	})
	isReceiver := e.Destination == n.env.Self || e.Broadcast() && in.Kind == mesh.Arrive
	if isReceiver {
		out.Deliver(e)
	}
	switch {
	case e.Destination == n.env.Self:
	case len(next) > 0 && len(e.Hops) < n.env.HopLimit(e):
		out.Send(e, next)
	case !isReceiver:
		out.Drop(e, trace.Program)
	}
}

var silentFlooders = scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return silentFlooder{env}, nil }}

func TestABroadcastThatEndsSilentlyProvesNoLimit(t *testing.T) {
	for maxHops, want := range map[int]string{2: scenarios.Vacuous, 3: scenarios.Passed} {
		text := fmt.Sprintf(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
routing.max_hops = %d
traffic = [{ from = "n0", to = "*", interval = "1s", arrivals = "periodic", count = 3 }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`, maxHops)
		assert.Equal(t, want, runText(t, text, silentFlooders).Verdict, text)
	}
}

func TestADropWithoutAReasonProvesNoLimit(t *testing.T) {
	const (
		cut     = `fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "1.5s" }]`
		slowCut = cut + "\n" + `links = [{ between = ["n0", "n1"], latency = "100ms" }]` // the cut drops the last copy
	)
	for _, c := range []struct {
		name, topology string
		maxHops        int
		more, metric   string
		want           string
	}{
		{"ignored at the limit", "line", 1, "", "traffic.out_of_hops", scenarios.Vacuous},
		{"its cause", "line", 1, "", "traffic.lost_by.hop_limit", scenarios.Vacuous},
		{"its packets", "line", 1, "", "drops.hop_limit", scenarios.Vacuous},
		{"another reason", "line", 1, "", "traffic.lost_by.no_route", scenarios.Vacuous},
		{"a detour that is too long", "ring", 3, cut, "traffic.out_of_hops", scenarios.Vacuous},
		{"a detour that ends first", "ring", 3, slowCut, "traffic.out_of_hops", scenarios.Vacuous},
		{"nothing is missing", "ring", 3, "", "traffic.out_of_hops", scenarios.Passed},
		{"hops to spare", "line", 16, cut, "traffic.out_of_hops", scenarios.Passed},
	} {
		text := fmt.Sprintf(`version = 5
duration = "10s"
topology = { kind = %q, nodes = 8 }
routing.max_hops = %d
traffic = [{ from = "n0", to = "n2", interval = "1s", arrivals = "periodic", start = "1s", count = 3 }]
expect = [{ at_end = "%s == 0" }]
%s`, c.topology, c.maxHops, c.metric, c.more)
		assert.Equal(t, c.want, runText(t, text, silentFlooders).Verdict, c.name)
	}
}
