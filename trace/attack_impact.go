package trace

import (
	"strings"
	"time"

	"meshsim/sim"
)

// AttackImpact is the harm that the nodes of one adversary entry did to the messages of
// others.
type AttackImpact struct {
	Dropped  int64         `json:"dropped"`  // envelopes that one of them should have forwarded
	Delayed  int64         `json:"delayed"`  // envelopes that were forwarded late
	Delay    time.Duration `json:"delay_ns"` // sum of those delays, by the clocks of the adversaries
	Altered  int64         `json:"altered"`  // forwarded copies with altered content, which honest nodes refuse
	Injected int64         `json:"injected"` // junk envelopes sent, and replayed ones that were refused as such
}

// HarmConfig describes one adversary entry.
type HarmConfig struct {
	Nodes []sim.NodeID // each in one entry only
	Junk  string       // message type of the junk that they send; "": none
}

// AttackImpacts is a sink that adds up the impact of each adversary entry.
type AttackImpacts struct {
	entries []HarmConfig
	entryOf map[sim.NodeID]int // entry of each node
	impacts []AttackImpact
}

// NewAttackImpacts returns a sink for these entries.
func NewAttackImpacts(entries []HarmConfig) *AttackImpacts {
	h := &AttackImpacts{entries: entries, entryOf: make(map[sim.NodeID]int), impacts: make([]AttackImpact, len(entries))}
	for i := range entries {
		for _, node := range entries[i].Nodes {
			h.entryOf[node] = i
		}
	}
	return h
}

// Of returns the impact of an entry, by its index, so far.
func (h *AttackImpacts) Of(entry int) AttackImpact { return h.impacts[entry] }

// Reads implements Selective.
func (h *AttackImpacts) Reads(k Kind) bool { return k.OfEnvelope() && k != EnvelopeTransmitted }

// Emit counts the event.
func (h *AttackImpacts) Emit(e *Event) {
	if e.Kind == EnvelopeDropped && (e.Reason == Replay || e.Reason == IdentityConflict && strings.HasPrefix(e.Type, "RTT_")) {
		if entry, ok := h.entryOf[e.Origin]; ok {
			h.impacts[entry].Injected++
		}
	}
	if e.Kind != EnvelopeSent && e.Reason != Adversary && e.Misdeed == NoMisdeed {
		return
	}
	entry, ok := h.entryOf[e.Node]
	if !ok {
		return
	}
	impact := &h.impacts[entry]
	switch {
	case e.Kind == EnvelopeDropped && e.Reason == Adversary, e.Misdeed == Withheld:
		impact.Dropped++
	case e.Misdeed == Altered:
		impact.Altered += int64(e.Copies)
	case e.Misdeed == Delayed:
		impact.Delayed++
		impact.Delay += e.Kept
	case e.Kind == EnvelopeSent && e.Type == h.entries[entry].Junk && e.Flow == (Flow{}):
		impact.Injected++
	}
}
