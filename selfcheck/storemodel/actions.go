package storemodel

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// action is something that a node does, or must do.
type action struct {
	verb    string
	message *message     // nil if the action sends a control message
	control *control     // nil otherwise
	to      sim.NodeID   // for sends; NoNode if the trace doesn't show it
	reason  trace.Reason // for drops
	copies  int32        // those in the store afterwards; for sends, those that go along
	used    int64

	// The basis of a prediction.
	rule, settings string
	since          *trace.Event
	state          *machine.State
}

// The verbs of actions. A node forwards a message when its stored copies change.
const sends, stores, forwards, drops = "send", "store", "forward", "drop"

// expect adds an action to those that the node must take now.
func (n *node) expect(s action) {
	s.since, s.state = n.trigger, cmp.Or(s.state, &n.store.State)
	n.expected = append(n.expected, s)
}

// checkOmission reports the first predicted action that the node has not taken.
func (n *node) checkOmission() {
	if len(n.expected) > 0 {
		s := &n.expected[0]
		f := s.state.Violation(s.rule, s.since, "%s does not %s %s at %v", n.name(), s.verb, n.object(s, 0), n.now)
		n.fail(f.Given(s.settings))
	}
}

// observe compares an action in the trace with the next prediction. If there is none, the action must
// result from a later part of the current step.
func (n *node) observe(e *trace.Event, got action) {
	for len(n.expected) == 0 && n.finding == nil {
		switch {
		case len(n.trustChanges) > 0:
			n.applyTrustChange()
		case n.packet != nil:
			n.finishArrival()
		case n.inStep() && !n.hasSent:
			n.sendPackets()
		default:
			rule, why := n.blame(&got, &action{})
			why = cmp.Or(why, "no such step is due")
			n.fail(n.stateOf(&got).Violation(rule, e, "%s %ss %s, although %s", n.name(), got.verb, n.object(&got, 0), why))
		}
	}
	if n.finding != nil {
		return
	}
	due := &n.expected[0]
	if n.expected = n.expected[1:]; !got.matches(due) {
		rule, why := n.blame(&got, due)
		if why != "" {
			why = "; " + why
		}
		from := firstDifference(&got, due)
		did, must := n.object(&got, from), n.object(due, from)
		f := due.state.Violation(rule, e, "%s %ss %s, but must %s %s%s", n.name(), got.verb, did, due.verb, must, why)
		n.fail(f.Given(due.settings).Since(due.since))
	}
	if due.state.Note(e); due.message != nil && due.verb == sends {
		n.carried[e.Seq] = due.copies
	}
}

func (s *action) matches(due *action) bool {
	switch {
	case s.verb != due.verb || s.message != due.message || s.reason != due.reason:
		return false
	case s.verb != sends:
		return s.copies == due.copies && s.used == due.used
	case s.to != due.to && s.to != sim.NoNode:
		return false
	}
	return s.control == nil || s.control.header == due.control.header && slices.Equal(s.control.entries, due.control.entries)
}

// stateOf returns the state that an action is about.
func (n *node) stateOf(s *action) *machine.State {
	if t := n.contacts.Find(n.id, s.to); t != nil && s.verb == sends {
		return &t.State
	}
	return &n.store.State
}

// blame returns the rule that a wrong action breaks and, if there is one, a specific reason. due is
// empty if no action was predicted.
func (n *node) blame(got, due *action) (rule, why string) {
	if m, o := n.forbiddenMessage(got); o != nil {
		return o.rule, fmt.Sprintf("%s %s", m, o.text)
	}
	switch {
	case got.verb == stores && due.verb == stores && got.copies != due.copies:
		return n.ruleOfCopies(), ""
	case got.control != nil && due.control != nil && got.control.typ == due.control.typ &&
		(got.control.held != due.control.held || got.control.first == due.control.first && got.control.epoch != due.control.epoch):
		return ruleKnown, ""
	case n.strategy == "prophet" && n.breaksProphet(got, due):
		return ruleProphet, ""
	case due.rule != "":
		return due.rule, ""
	}
	return n.blameUnexpected(got)
}

// forbiddenMessage returns a message that an action sends or offers despite an obstacle, or nil.
func (n *node) forbiddenMessage(got *action) (*message, *obstacle) {
	if got.verb != sends || got.to < 0 {
		return nil, nil
	}
	given := []*message{got.message}
	if c := got.control; c != nil && c.typ == offer {
		for _, e := range c.entries {
			given = append(given, n.byID[e.id])
		}
	}
	for _, m := range given {
		if it := n.held[m]; it != nil {
			if o := n.obstacle(it, got.to); o != nil {
				return m, o
			} else if got.control != nil && it.holders[got.to] {
				return m, knownThere
			}
		}
	}
	return nil, nil
}

// breaksProphet reports whether an action states a wrong predictability, or requests a declined message.
func (n *node) breaksProphet(got, due *action) bool {
	c, d, i := got.control, due.control, firstDifference(got, due)
	if c == nil {
		return false
	}
	wrongValue := d != nil && c.typ != want && i < min(len(c.entries), len(d.entries)) && c.entries[i].id == d.entries[i].id
	return wrongValue || c.typ == want && slices.ContainsFunc(c.entries, func(e entry) bool { return n.declines(got.to, e.id) })
}

// blameUnexpected is blame for an action in place of which nothing was predicted.
func (n *node) blameUnexpected(got *action) (rule, why string) {
	switch c := got.control; {
	case got.reason == trace.BufferFull:
		return ruleCapacity, "no message needs the room"
	case got.verb == drops:
		return ruleCrashes, "no crash has lost its state"
	case got.verb == sends && n.resume != nil:
		return rulePacing, "its link is busy"
	case n.strategy == "contact_graph":
		return ruleEarliest, n.route(n.held[got.message])
	case got.verb == forwards:
		return n.ruleOfCopies(), ""
	case c != nil && n.repeats(got.to, c):
		return ruleRetries, "no repeat is due"
	case c != nil:
		return map[string]string{offer: ruleOffers, want: ruleWants, gone: ruleAnswers, table: ruleProphet}[c.typ], "no such message is due"
	}
	return ruleAnswers, "no want asks for it"
}

// firstDifference returns the number of leading entries that two actions have in common.
func firstDifference(a, b *action) (i int) {
	if a.control != nil && b.control != nil {
		for x, y := a.control.entries, b.control.entries; i < min(len(x), len(y)) && x[i] == y[i]; {
			i++
		}
	}
	return i
}

// object describes what follows the verb of an action. Of a long list, it shows the entries near from.
func (n *node) object(s *action, from int) string {
	to := "a neighbour"
	if s.to >= 0 {
		to = n.Name(s.to)
	}
	c := s.control
	switch {
	case s.verb == drops:
		return fmt.Sprintf("%s from its store as %v", s.message, s.reason)
	case s.verb == stores:
		return fmt.Sprintf("%s with copies = %d and used = %d", s.message, s.copies, s.used)
	case s.verb == forwards:
		return fmt.Sprintf("%s (which leaves copies = %d and used = %d)", s.message, s.copies, s.used)
	case c == nil:
		return fmt.Sprintf("%s %s", to, s.message)
	}
	var parts []string
	add := func(present bool, format string, args ...any) {
		if present {
			parts = append(parts, fmt.Sprintf(format, args...))
		}
	}
	add(c.first, "first")
	add(c.restarted, "restarted")
	add(c.incarnation != 0, "incarnation %d", c.incarnation)
	add(c.losses != 0, "losses %d", c.losses)
	add(c.held != "", "held %s", c.held)
	add(c.seqno != 0, "seqno %d", c.seqno)
	add(c.id != "", "message %.8s", c.id)
	from = max(0, min(from, len(c.entries)-shownEntries))
	add(from > 0, "…")
	for _, e := range c.entries[from:min(from+shownEntries, len(c.entries))] {
		if c.typ == want {
			add(true, "message %.8s", e.id)
			continue
		}
		text := "for " + n.address(e.destination)
		if c.typ == offer {
			text = fmt.Sprintf("%.8s of %d B %s", e.id, e.bytes, text)
		}
		add(n.strategy != "prophet", "%s", text)
		add(n.strategy == "prophet", "%s with P = %.9f", text, float64(e.ppb)/billion)
	}
	add(from+shownEntries < len(c.entries), "%d more", len(c.entries)-from-shownEntries)
	return fmt.Sprintf("%s a %s (%s)", to, c.typ, strings.Join(parts, ", "))
}

const shownEntries = 3
