package explain

import (
	"fmt"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// unusedEvidence lists what a node heard from a peer or about it, apart from the grounds of the given changes of trust.
// Such evidence changes no level, so it has no trust_updated event. Repeats are counted, so that they don't bury a lie.
func (b *nodeObserver) unusedEvidence(pair subject, changes CausalChain) CausalChain {
	used := map[uint64]bool{}
	noteSteps(used, changes.Steps)
	var distinct []Step
	times := map[string]int{}
	for i := range b.events {
		e := &b.events[i]
		if e.Node != pair.node || used[e.Seq] || used[e.Cause] {
			continue
		}
		if text := b.evidenceAbout(pair.peer, e); text != "" {
			if times[text]++; times[text] == 1 {
				distinct = append(distinct, Step{T: e.T, Seq: e.Seq, Text: text})
			}
		}
	}
	title := fmt.Sprintf("evidence that left %s's trust in %s unchanged", b.name(pair.node), b.name(pair.peer))
	if len(distinct) > LastEvents {
		title += fmt.Sprintf(" (the latest %d of %d)", LastEvents, len(distinct))
	}
	steps := slices.Clone(lastOf(distinct, LastEvents))
	for i, s := range steps {
		if n := times[s.Text]; n > 1 {
			steps[i].Text += fmt.Sprintf(" (the first of %d times)", n)
		}
	}
	return CausalChain{Title: title, Steps: steps}
}

// evidenceAbout describes a statement by a peer, or a warning or introduction that names it. It returns "" for other events.
func (b *nodeObserver) evidenceAbout(peer sim.NodeID, e *trace.Event) string {
	switch e.Kind {
	case trace.Warned:
		if e.Subject == peer {
			return fmt.Sprintf("%s warns about %s", b.name(e.Peer), b.name(peer))
		}
	case trace.Introduced:
		if e.Subject == peer {
			return fmt.Sprintf("%s introduces %s", b.name(e.Peer), b.name(peer))
		}
	case trace.EnvelopeDelivered, trace.SessionDeliver:
		if senderOf(e) != peer {
			return ""
		}
		if m := b.messageOf(e); m.Payload.Holds != nil && m.Payload.InReplyTo == "" {
			return m.describe(b.name(peer))
		}
	}
	return ""
}

// noteSteps adds the numbers of steps and of their grounds to a set.
func noteSteps(set map[uint64]bool, steps []Step) {
	for _, s := range steps {
		if s.Seq != 0 {
			set[s.Seq] = true
		}
		noteSteps(set, s.Grounds)
	}
}
