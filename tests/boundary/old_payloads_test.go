//go:build full

package boundary

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// ownPayload is of a custom type, so runs watch it for changes.
type ownPayload struct{ *mesh.Bytes }

// burst sends all its messages before the first one arrives.
type burst struct {
	to       []sim.NodeID
	messages int
}

func (burst) Types() []string { return []string{"BURST"} }

func (burst) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }

func (b burst) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind != mesh.Start {
		return
	}
	for range b.messages {
		c.SendControl("BURST", ownPayload{mesh.NewBytes(nil)}, b.to)
	}
}

func TestRunSaysIfPayloadsWereTooOldToCheck(t *testing.T) {
	s := load(t, "topology = { kind = 'line', nodes = 2 }\nlink.latency = '1s'")
	for perNode, warns := range map[int]bool{50_000: false, 50_001: true} {
		r := runChecked(t, s, scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
			return []mesh.Protocol{burst{env.Neighbours, perNode}}, nil
		}})
		assert.True(t, r.OK)
		assert.Equal(t, warns, strings.Contains(strings.Join(r.Warnings, "\n"), "not checked for changes"), perNode)
	}
}
