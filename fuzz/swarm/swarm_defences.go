package swarm

import (
	"fmt"
	"time"

	"meshsim/scenarios/schema"
)

// defences generates strikes and the minimum age of voters.
func (w *swarm) defences() {
	t := &w.s.Trust
	w.factor("trust.strikes", func(d *draws) { t.Strikes = int64(pick(d, 1, 1, 2, 2, 3)) })
	w.factor("trust.strike_expire", func(d *draws) { t.StrikeExpire = d.duration(time.Millisecond, pick(d, w.s.Duration/4, w.s.Duration)) })
	w.factor("trust.min_age", func(d *draws) { t.MinAge = d.duration(time.Millisecond, w.s.Duration/2) })
}

// blockActions generates blocks within the circle, some at time 0 and some with a later override.
func (w *swarm) blockActions() {
	circle := w.circle()
	if len(circle) < 2 || !w.has("action.kind=block") {
		return
	}
	for i := range w.drawsFor("blocks").between(1, 4) {
		d := w.drawsFor(fmt.Sprintf("blocks/%d", i+1))
		of, turn := d.choose(len(circle), 2), d.below(2)
		node, peer, at := circle[of[turn]], circle[of[1-turn]], pick(d, 0, d.duration(0, w.s.Duration), d.duration(0, w.s.Duration))
		w.s.Actions = append(w.s.Actions, schema.Action{At: at, Node: node, Kind: schema.Block{Peer: peer}})
		if d.chance(40) {
			w.s.Actions = append(w.s.Actions, schema.Action{At: d.duration(at, w.s.Duration), Node: node, Kind: schema.Override{Peer: peer}})
		}
	}
}
