package world

import (
	"fmt"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// storm is the state of the check of Config.MaxInFlight.
type storm struct {
	submitted   int    // messages of the scenario's traffic so far
	allowance   int64  // packets above the limit at which the next count is due
	description string // "" unless a storm has ended the run
}

// watchForStorm adds the check to each event. Polling would make the end of the run depend on how
// it is divided into calls of Run.
func (w *World) watchForStorm(do func(*event)) func(*event) {
	return func(e *event) {
		do(e)
		if w.ledger.Open() > w.config.MaxInFlight+w.storm.allowance {
			w.checkStorm()
		}
	}
}

// checkStorm halts the run, unless the scenario's own traffic explains the excess of packets.
func (w *World) checkStorm() {
	perFlood := len(w.config.Links) + len(w.nodes)
	byMessage, byType := map[trace.EnvelopeID]int{}, map[string]int64{}
	var total int64
	var commonest string
	w.eachCopy(func(e *mesh.Envelope, _ []sim.NodeID, _ int32, _ trace.Place) {
		copies := byMessage[e.ID]
		isTraffic := e.Flow.Name != "" && (copies > 0 || len(byMessage) < w.storm.submitted) // programs name flows too
		if isTraffic && copies < perFlood {
			byMessage[e.ID]++
			return
		}
		total++
		byType[e.Type]++
		if byType[e.Type] > byType[commonest] {
			commonest = e.Type
		}
	})
	limit, open := w.config.MaxInFlight, w.ledger.Open()
	if total <= limit {
		next := open + max(limit-total, open/8) // counting is slow, so it must stay rare
		w.storm.allowance = next - limit
		return
	}
	w.storm.description = fmt.Sprintf("a packet storm at %v: more than %d packets are in flight, and the commonest type is %q (%d%%); "+
		"if this load is intended, raise mesh.max_in_flight", w.Now(), limit, commonest, 100*byType[commonest]/total)
	w.Halt()
}
