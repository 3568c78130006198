package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// stepCustom is Node.Step for a node that is the user's, or has the user's policy.
func (w *World) stepCustom(id sim.NodeID, p *nodeState, now clock.Time) {
	for _, r := range w.watches {
		r.verifyAnswers(id)
	}
	w.out.Reset() // a probe may have sent something
	switch {
	case w.inTransit:
		mesh.Transit(p.router, now, &w.in, &w.out)
	case p.customNode:
		w.stepOnCopies(p.node, now)
	default:
		p.node.Step(now, &w.in, &w.out)
	}
}

// stepOnCopies gives a node an input that it may keep.
func (w *World) stepOnCopies(node mesh.Node, now clock.Time) {
	in, original := w.in.Clone(), w.in.Envelope
	if original == nil {
		node.Step(now, in, &w.out)
	} else {
		original.WithCopy(w.envs.keyring, func(given *mesh.Envelope) {
			in.Envelope = given
			node.Step(now, in, &w.out)
			for i := range w.out.Acts {
				if a := &w.out.Acts[i]; a.Envelope == given {
					a.Envelope = original
				}
			}
		})
	}
	w.in.Kind, w.in.From = in.Kind, in.From // a wrapper may have turned a timer into a delayed arrival
	// A wrapper may keep the acts of the node inside, so their envelopes and lists must not be reused.
	w.out = mesh.Outbox{Acts: w.out.Acts, Facts: w.out.Facts, Reports: w.out.Reports}
}

// relayCustom is relay for a node with a custom policy.
func (w *World) relayCustom(e *event) {
	w.inTransit = true
	w.input(e.node, mesh.Input{Kind: mesh.Arrive, Envelope: e.envelope, From: e.from}, e.cause)
	w.inTransit = false
}

// askRoute appends to buf where a node would send a probe.
func (w *World) askRoute(id sim.NodeID, router Router, probe *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	p := &w.nodes[id]
	if !p.customNode && !p.customPolicy {
		return router.Route(probe, from, buf)
	}
	w.Probes++
	if w.config.Metrics.Stores == nil { // custom code may drop old messages; stores expect undated probes
		probe.Sent = w.Now()
		probe.Created = w.nodes[probe.Origin].now(w.Now())
	}
	w.answering = p
	defer func() { w.answering = nil }()
	if !p.customNode {
		return router.Route(probe, from, buf)
	}
	probe.WithCopy(w.envs.keyring, func(e *mesh.Envelope) { buf = append(buf, router.Route(e, from, nil)...) })
	return buf
}

// CostsOverwritten reports whether a node has written to NodeEnv.Costs.
func (w *World) CostsOverwritten() bool { return w.net.CostsOverwritten() }

// Probed reports whether a custom node or policy has been asked for a route.
func (w *World) Probed() bool { return w.Probes > 0 }
