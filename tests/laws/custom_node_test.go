//go:build full

package laws

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// customNodes runs the node that the parameter "node" names.
var customNodes = scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
	var params struct {
		Node string `toml:"node"`
	}
	if err := env.Params.Decode(&params); err != nil {
		return nil, err
	}
	if params.Node == "flooder" {
		return &flooder{env, map[trace.EnvelopeID]bool{}}, nil
	}
	inner, err := env.BuiltIn()
	return wrapper{inner}, err
}}

func (j job) options() scenarios.Options {
	if j.hasCustomNodes() {
		return customNodes
	}
	return scenarios.Options{}
}

// wrapper is custom code that changes nothing.
type wrapper struct{ mesh.Node }

func (w wrapper) Unwrap() mesh.Node { return w.Node }

// flooder is a whole node that passes each new message to all other neighbours.
type flooder struct {
	env  world.NodeEnv
	seen map[trace.EnvelopeID]bool
}

func (n *flooder) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind != mesh.Submit && in.Kind != mesh.Arrive {
		return
	}
	e := in.Envelope
	if n.seen[e.ID] {
		out.Drop(e, trace.Duplicate)
		return
	}
	n.seen[e.ID] = true
	from := sim.NoNode
	if in.Kind == mesh.Arrive {
		from = in.From
	}
	isDelivered := from != sim.NoNode && (e.Destination == n.env.Self || e.Destination == sim.Everyone)
	if isDelivered {
		out.Deliver(e)
	}
	next := n.Route(e, from, nil)
	switch {
	case len(next) > 0:
		out.Send(e, next)
	case isDelivered:
	case n.isAtHopLimit(e):
		out.Drop(e, trace.HopLimit)
	default:
		out.Drop(e, trace.NoRoute)
	}
}

func (n *flooder) isAtHopLimit(e *mesh.Envelope) bool { return len(e.Hops) >= n.env.HopLimit(e) }

// Route implements world.Router.
func (n *flooder) Route(e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Destination == n.env.Self || n.isAtHopLimit(e) {
		return buf
	}
	return slices.DeleteFunc(append(buf, n.env.Neighbours...), func(peer sim.NodeID) bool { return peer == from })
}
