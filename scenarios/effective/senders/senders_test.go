package senders

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestSurvivingFraction(t *testing.T) {
	from := func(node sim.NodeID, receivers ...sim.NodeID) Sender { return Sender{Node: node, Receivers: receivers} }
	toSink := []Sender{from(1, 0), from(2, 0), from(3, 0), from(4, 0)}
	for name, test := range map[string]struct {
		senders []Sender
		crashed []sim.NodeID
		want    float64
	}{
		"no crash":                       {toSink, nil, 1},
		"a relay crashes":                {toSink, []sim.NodeID{5}, 1},
		"one of four senders crashes":    {toSink, []sim.NodeID{1}, 0.75},
		"the only receiver crashes":      {toSink, []sim.NodeID{0}, 0},
		"one of four receivers crashes":  {[]Sender{from(0, 1, 2, 3, 4)}, []sim.NodeID{1}, 0.75},
		"both ends of a pair crash":      {[]Sender{from(0, 1), from(2, 3)}, []sim.NodeID{0, 1}, 0.5},
		"pairs count, not senders":       {[]Sender{from(0, 2, 3, 4), from(1, 2)}, []sim.NodeID{0}, 0.25},
		"a node doesn't send to itself":  {[]Sender{from(0, 0, 1, 2)}, []sim.NodeID{1}, 0.5},
		"a flow without pairs is intact": {[]Sender{from(0, 0)}, []sim.NodeID{0}, 1},
	} {
		down := make([]bool, 6)
		for _, n := range test.crashed {
			down[n] = true
		}
		assert.InDelta(t, test.want, SurvivingFraction(test.senders, down), 1e-9, name)
	}
}
