package world

import (
	"meshsim/sim"
	"meshsim/trace"
)

// JudgedLie calls trace.Peers.JudgedLie, after all events so far.
func (w *World) JudgedLie(node, peer sim.NodeID, tolerated int64) {
	w.hub.WithMetrics(func(m *trace.Metrics) { m.Peers().JudgedLie(node, peer, tolerated) })
}
