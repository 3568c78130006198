package run

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/forecast"
)

// trustWatch notices the crashes that end unfinished work on trust. Convergence concerns only running nodes, so such
// a crash would otherwise make it seem that trust had converged long before.
type trustWatch struct {
	run       *execution
	spans     []world.Outage // of all faults
	before    openWork       // just before the latest crash
	abandoned clock.Time     // when a crash last ended such work, or 0
}

// openWork is what keeps trust from converging.
type openWork struct {
	node, peer sim.NodeID
	why        string
	next       forecast.Outlook
}

// watchTrust follows the crashes if an expectation asks when trust converged.
func (r *execution) watchTrust(config *world.Config) {
	if !r.expects.ReadsMetric("trust.converged") && !r.expects.ReadsMetric("trust.converged_at_ns") {
		return
	}
	w := &r.trust
	w.run = r
	for _, f := range activeFaults(r.Builder) {
		w.spans = append(w.spans, f.Outages...)
	}
	onDown := config.OnDown
	config.OnDown = func(node sim.NodeID) {
		w.before = openWork{}
		if !w.restarts(node) { // otherwise the work only pauses
			w.before = w.openWork()
		}
		if onDown != nil {
			onDown(node)
		}
	}
	config.Sinks = append(config.Sinks, w)
}

// restarts reports whether a node that goes down now does so for a crash that ends within the run.
func (w *trustWatch) restarts(node sim.NodeID) bool {
	now, end := w.run.world.Now(), clock.Time(w.run.Scenario.Duration)
	restarts := false
	for _, span := range w.spans {
		crash, isCrash := span.Effect.(world.Crash)
		if span.At == now && isCrash && slices.Contains(crash.Nodes, node) {
			if span.Until >= end {
				return false
			}
			restarts = true
		}
	}
	return restarts
}

func (w *trustWatch) openWork() (work openWork) {
	peers := w.run.world.Metrics().Peers()
	now := w.run.world.Now()
	work.node, work.peer, work.why = peers.Unconverged(now)
	if next := peers.Outlook(now); next.Grows { // Unconverged omits this while the latest change is recent
		work.next = next
	}
	return work
}

// Reads implements trace.Selective.
func (w *trustWatch) Reads(k trace.Kind) bool { return k == trace.NodeDown }

// Emit implements trace.Sink.
func (w *trustWatch) Emit(e *trace.Event) {
	if e.Kind == trace.NodeDown && w.before.why != "" && w.openWork() != w.before {
		w.abandoned = e.T
	}
}

// TrustChanged implements expect.World.
func (o *observer) TrustChanged() clock.Time {
	return max(o.world.Metrics().Peers().Changed(), o.trust.abandoned)
}

// TrustConverged reports whether trust would have converged if the run ended now.
func (o *observer) TrustConverged() bool {
	_, _, why := o.world.Metrics().Peers().Unconverged(o.world.Now())
	return why == ""
}
