package cli

import (
	"fmt"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain"
	"meshsim/internal/text/human"
)

// overflowEffects say what a full queue does with a new message.
var overflowEffects = map[string]string{
	"block": "the sender has to wait", "drop_newest": "the new message is dropped", "drop_oldest": "the oldest message is dropped", "error": "the new message is refused",
}

// sessionsStats describes what sessions did with the messages, and how they coped with
// loss.
func (p *printer) sessionsStats(t *explain.SessionsStats) {
	if words := sessionChanges(t); words != "" {
		p.Line("  Sessions: %s.", words)
	}
	if t.Full > 0 {
		p.Line("  A send queue is full %s between %v and %v, so %s.", times(t.Full), at(t.FullFrom), at(t.FullTo), overflowEffects[t.Policy])
	}
	if t.Offered > 0 {
		p.Line("  Peak backlog in sessions: %s, at %v.", console.Plural(t.Most, "message"), at(t.MostAt))
	}
	if goodput := t.Goodput(); goodput > 0 {
		p.Line("  %s read between %v and %v, a goodput of %s kbit/s.", console.Plural(t.Read, "message"), at(t.ReadFrom), at(t.ReadTo), human.Count(goodput/1000))
	}
	if len(t.Dropped) > 0 {
		p.Line("  Dropped by sessions: %s.", counts(t.Dropped))
	}
	if len(t.Refused) > 0 {
		p.Line("  Segments rejected by the receiver: %s.", counts(t.Refused))
	}
	switch {
	case len(t.Segments) > 0:
		p.Line("  Segments lost: %s; %s retransmitted.", counts(t.Segments), console.Plural(t.Retransmits, "segment"))
	case t.Retransmits > 0:
		p.Line("  No segments lost; %s retransmitted.", console.Plural(t.Retransmits, "segment"))
	case t.Read > 0:
		p.Line("  No segments lost or retransmitted.")
	}
}

// sessionChanges says how many ends of sessions opened and closed.
func sessionChanges(t *explain.SessionsStats) string {
	var words []string
	if t.Opened > 0 {
		opened := console.Plural(t.Opened, "endpoint") + " opened"
		if t.Reopened > 0 {
			opened += fmt.Sprintf(" (%s reopened)", human.Count(t.Reopened))
		}
		words = append(words, opened)
	}
	if t.Silent > 0 {
		words = append(words, console.Plural(t.Silent, "heartbeat timeout"))
	}
	if len(t.Closed) > 0 {
		words = append(words, "closed: "+counts(t.Closed))
	}
	return strings.Join(words, "; ")
}
