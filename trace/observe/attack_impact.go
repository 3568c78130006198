package observe

import (
	"strings"

	"meshsim/sim"
	"meshsim/trace"
)

// HarmKind is a way in which a behaviour harms packets.
type HarmKind uint8

// The harms, in the order in which a node with several behaviours applies them.
const (
	NoHarm HarmKind = iota
	HarmReplay
	HarmJunk
	HarmDrop
	HarmAlter
	HarmDelay
)

// HarmConfig describes one adversary entry.
type HarmConfig struct {
	Nodes []sim.NodeID
	Junk  string   // message type of the junk that they send; "": none
	Harm  HarmKind // tells apart the entries of a node that is in several
}

// AttackImpacts is a sink that adds up the impact of each adversary entry.
type AttackImpacts struct {
	entries   []HarmConfig
	entriesOf map[sim.NodeID][]int
	impacts   []trace.AttackImpact
}

// NewAttackImpacts returns a sink for these entries.
func NewAttackImpacts(entries []HarmConfig) *AttackImpacts {
	h := &AttackImpacts{entries: entries, entriesOf: make(map[sim.NodeID][]int), impacts: make([]trace.AttackImpact, len(entries))}
	for i := range entries {
		for _, node := range entries[i].Nodes {
			h.entriesOf[node] = append(h.entriesOf[node], i)
		}
	}
	return h
}

// culprit returns the entry that answers for a harm by a node, if there is one.
func (h *AttackImpacts) culprit(node sim.NodeID, harm HarmKind) (entry int, ok bool) {
	entries := h.entriesOf[node]
	for _, i := range entries {
		if len(entries) == 1 || h.entries[i].Harm == harm {
			return i, true
		}
	}
	return 0, false
}

// Of returns the impact of an entry, by its index, so far.
func (h *AttackImpacts) Of(entry int) trace.AttackImpact { return h.impacts[entry] }

// Reads implements Selective.
func (h *AttackImpacts) Reads(k trace.Kind) bool {
	return k.OfEnvelope() && k != trace.EnvelopeTransmitted
}

// Emit counts the event.
func (h *AttackImpacts) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeDropped && (e.Reason == trace.Replay || e.Reason == trace.IdentityConflict && strings.HasPrefix(e.Type, "RTT_")) {
		if entry, ok := h.culprit(e.Origin, HarmReplay); ok {
			h.impacts[entry].Injected++
		}
	}
	harm := harmIn(e)
	if harm == NoHarm {
		return
	}
	entry, ok := h.culprit(e.Node, harm)
	if !ok {
		return
	}
	switch impact := &h.impacts[entry]; {
	case harm == HarmDrop:
		impact.Dropped++
	case harm == HarmAlter:
		impact.Altered += max(int64(e.Copies), 1) // a message that enters a store has no copies yet
	case harm == HarmDelay:
		impact.Delayed++
		impact.Delay += e.Kept
	case e.Type == h.entries[entry].Junk:
		impact.Injected++
	}
}

// harmIn returns the harm that an event's node did. Any message that belongs to no flow may
// be junk.
func harmIn(e *trace.Event) HarmKind {
	switch {
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.Adversary, e.Misdeed == trace.Withheld:
		return HarmDrop
	case e.Misdeed == trace.Altered:
		return HarmAlter
	case e.Misdeed == trace.Delayed:
		return HarmDelay
	case e.Kind == trace.EnvelopeSent && e.Flow == (trace.Flow{}):
		return HarmJunk
	}
	return NoHarm
}
