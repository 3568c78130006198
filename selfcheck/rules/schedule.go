package rules

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// adversaryEntry is an [[adversary]] entry as it applies to one node. The node misbehaves from begin until
// just before end, and again after each period. All three are by its own clock.
type adversaryEntry struct {
	behaviour  schema.AdversaryKind
	begin, end clock.Time
	period     time.Duration // 0 if it doesn't recur
}

// entryFor applies an entry to a node. True times are converted by the node's clock without skews.
func (r *replay) entryFor(node sim.NodeID, a *schema.Adversary) *adversaryEntry {
	local := func(t time.Duration) clock.Time {
		if a.ActsInTrueTime() {
			return r.Clock(node, nil).Local.At(clock.Time(t))
		}
		return clock.Time(t)
	}
	entry := &adversaryEntry{a.Behaviour, local(a.Begins()), clock.Never, local(a.Begins() + a.Every).Sub(local(a.Begins()))}
	if a.Ends() != 0 {
		entry.end = local(a.Ends())
	}
	return entry
}

// switchesUntil returns how often the node has begun or ceased to misbehave, including a beginning at time 0.
func (a *adversaryEntry) switchesUntil(local clock.Time) (n int64) {
	for _, first := range []clock.Time{a.begin, a.end} {
		if local >= first {
			n++
		}
		if local >= first && a.period > 0 {
			n += int64(local.Sub(first) / a.period)
		}
	}
	return n
}

// activeAt reports whether the node misbehaves at a time. It is false for a nil entry.
func (a *adversaryEntry) activeAt(local clock.Time) bool {
	return a != nil && a.switchesUntil(local)%2 == 1
}

// nextBeginning returns when the node next begins to misbehave after a time, or clock.Never.
func (a *adversaryEntry) nextBeginning(local clock.Time) clock.Time {
	switch {
	case local < a.begin:
		return a.begin
	case a.period > 0:
		return a.begin.Add((local.Sub(a.begin)/a.period + 1) * a.period)
	}
	return clock.Never
}
