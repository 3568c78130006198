package world

import (
	"meshsim/sim"
	"meshsim/trace/observe"
)

// JudgedLie calls observe.Peers.JudgedLie, after all events so far.
func (w *World) JudgedLie(node, peer sim.NodeID, tolerated int64) {
	w.hub.WithMetrics(func(m *observe.Metrics) { m.Peers().JudgedLie(node, peer, tolerated) })
}
