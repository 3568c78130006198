package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/rtt"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// dropGroups counts lost messages by reason, place and fault.
type dropGroups struct {
	total   int64
	all     []*dropGroup
	byCause map[string]*dropGroup
}

type dropGroup struct {
	reason  string // the cause without its place
	cause   string
	n       int64
	example trace.EnvelopeID
}

func newDropGroups() *dropGroups { return &dropGroups{byCause: map[string]*dropGroup{}} }

// add counts a drop.
func (g *dropGroups) add(s *eventFormatter, e *trace.Event) {
	if e.Kind == trace.SessionDrop || e.Kind == trace.NodeDown {
		g.count(s.dropCause(e), 1, e.ID)
		return
	}
	g.countUnder(e.Reason.String(), s.dropCause(e), 1, e.ID)
}

func (g *dropGroups) count(what string, n int64, id trace.EnvelopeID) {
	g.countUnder(what, what, n, id)
}

// countUnder counts for a group that is ranked together with the others of its reason.
func (g *dropGroups) countUnder(reason, what string, n int64, id trace.EnvelopeID) {
	at := g.byCause[what]
	if at == nil {
		at = &dropGroup{reason: reason, cause: what, example: id}
		g.byCause[what] = at
		g.all = append(g.all, at)
	}
	at.n += n
	g.total += n
}

// dropCause describes why and where a copy was dropped. Drops with the same text are
// counted together.
func (s *eventFormatter) dropCause(e *trace.Event) string {
	why := e.Reason.String()
	switch e.Kind {
	case trace.SessionDrop:
		why = s.sessionDropReason(e)
		if trace.LostIn(e.Why) != trace.Overflow {
			why += " (session)"
		}
	case trace.NodeDown:
		why = "node_down (session)"
	}
	what := fmt.Sprintf("%s at %s", why, s.location(e)) + s.loopNote(s.loops.ofDrop(e))
	if cause := s.causeInMesh(e); cause != "" {
		what += ", because " + cause
	}
	if faults := s.faultsBehind(e); len(faults) > 0 {
		what += ", because of " + strings.Join(faults, " and ")
	}
	return what
}

// causeInMesh names the block, the movement or the missing hellos behind a drop, or returns "".
// Hellos come last, because the other two also stop them.
func (s *eventFormatter) causeInMesh(e *trace.Event) string {
	if cause := cmp.Or(s.blocks.atDrop[e.Seq], s.movement.ofDrop(e)); cause != "" {
		return cause
	}
	hop, timedOut := s.timeouts.atDrop[e.Seq]
	switch {
	case timedOut && hop.senderCrashed:
		return s.name(hop.sender) + " was down"
	case timedOut:
		return fmt.Sprintf("%s missed the hellos of %s", s.name(hop.listener), s.name(hop.sender))
	}
	return ""
}

// sessionEnds describes why a session gave up its messages. The node reports the reason, but traces don't store it.
var sessionEnds = map[rtt.Reason]string{
	rtt.ReasonBlocked:    "its session ended after a block",
	rtt.ReasonReborn:     "its session ended after the peer restarted",
	rtt.ReasonCleared:    `its session closed, and session.on_reconnect = "clear" discarded it`,
	rtt.ReasonPeer:       "the peer ended its session",
	rtt.ReasonRenumbered: "the peer replaced its session with a new one",
}

// sessionDropReason describes the reason of a session_drop. For a full queue, it names the key that applied.
func (s *eventFormatter) sessionDropReason(e *trace.Event) string {
	why := e.Why
	switch {
	case why == "timeout" && s.blockTimeout > 0:
		return fmt.Sprintf("the send queue stayed full for %v (session.block_timeout)", s.blockTimeout)
	case why == "timeout":
		return "the send queue stayed full for too long (session.block_timeout)"
	case why == observe.LostInSession:
		return cmp.Or(sessionEnds[rtt.Reason(e.Detail)], "its session ended permanently")
	case why == "disconnected":
		return "the session was disconnected while the send queue was full (session.max_queue)"
	case trace.LostIn(why) == trace.Overflow:
		return "the send queue was full (session.max_queue, " + why + ")"
	}
	return why
}

func (g *dropGroups) largest() *dropGroup { return g.ranked()[0] }

const maxDropGroups = 6

// ranked orders the groups by the total of their reason, and then by size. If they are too many to list, it merges
// those of each reason, so that random loss on many links isn't hidden by a smaller cause in one place.
func (g *dropGroups) ranked() (ranked []*dropGroup) {
	totals, places := map[string]int64{}, map[string]int{}
	for _, group := range g.all {
		totals[group.reason] += group.n
		places[group.reason]++
	}
	sorted := slices.SortedStableFunc(slices.Values(g.all), func(a, b *dropGroup) int {
		return cmp.Or(cmp.Compare(totals[b.reason], totals[a.reason]), cmp.Compare(b.n, a.n))
	})
	if len(sorted) <= maxDropGroups {
		return sorted
	}
	hasHotSpots := sorted[0].n*maxDropGroups >= g.total
	if len(totals) == 1 && hasHotSpots {
		return sorted
	}
	for _, group := range sorted {
		switch n := places[group.reason]; {
		case n == 1:
			ranked = append(ranked, group)
		case n > 1:
			cause := fmt.Sprintf("%s, including %d × %s", group.reason, group.n, group.cause)
			ranked = append(ranked, &dropGroup{group.reason, cause, totals[group.reason], group.example})
		}
		delete(places, group.reason)
	}
	return ranked
}

// lines lists the groups, largest first, and sums up all but the first few.
func (g *dropGroups) lines(indent string) []string {
	sorted := g.ranked()
	var lines []string
	var rest int64
	for i, at := range sorted {
		if i < maxDropGroups {
			lines = append(lines, fmt.Sprintf("%s%d × %s", indent, at.n, at.cause))
		} else {
			rest += at.n
		}
	}
	if rest > 0 {
		others := human.PlainPlural(len(sorted)-maxDropGroups, "other group", "other groups")
		lines = append(lines, fmt.Sprintf("%s%d more in %s", indent, rest, others))
	}
	return lines
}
