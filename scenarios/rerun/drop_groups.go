package rerun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/output/human"
	"meshsim/internal/output/scale"
	"meshsim/trace"
)

// dropGroups counts lost messages by reason, place and fault.
type dropGroups struct {
	total   int64
	all     []*dropGroup
	byCause map[string]*dropGroup
}

type dropGroup struct {
	cause   string
	n       int64
	example trace.EnvelopeID
}

func newDropGroups() *dropGroups { return &dropGroups{byCause: map[string]*dropGroup{}} }

// add counts a drop.
func (g *dropGroups) add(s *eventFormatter, e *trace.Event) { g.count(s.dropCause(e), 1, e.ID) }

func (g *dropGroups) count(what string, n int64, id trace.EnvelopeID) {
	at := g.byCause[what]
	if at == nil {
		at = &dropGroup{cause: what, example: id}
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
		why = s.sessionDropReason(e.Why)
		if trace.LostIn(e.Why) != trace.Overflow {
			why += " (session)"
		}
	case trace.NodeDown:
		why = "node_down (session)"
	}
	what := fmt.Sprintf("%s at %s", why, s.location(e))
	var faults []string
	for _, seq := range e.Because {
		if fault, known := s.faults[seq]; known {
			faults = append(faults, fault)
		}
	}
	if len(faults) > 0 {
		what += ", because of " + strings.Join(faults, " and ")
	}
	return what
}

// sessionDropReason describes the reason of a session_drop. For a full queue, it names the key that applied.
func (s *eventFormatter) sessionDropReason(why string) string {
	switch {
	case why == "timeout" && s.blockTimeout > 0:
		timeout := strings.Join(strings.Fields(scale.Moment(s.blockTimeout)), " ") // a no-break space would defeat grep
		return "the send queue stayed full for " + timeout + " (session.block_timeout)"
	case why == "timeout":
		return "the send queue stayed full for too long (session.block_timeout)"
	case why == "disconnected":
		return "the session was disconnected while the send queue was full (session.max_queue)"
	case trace.LostIn(why) == trace.Overflow:
		return "the send queue was full (session.max_queue, " + why + ")"
	}
	return why
}

func (g *dropGroups) largest() *dropGroup {
	return slices.MaxFunc(g.all, func(a, b *dropGroup) int { return cmp.Compare(a.n, b.n) })
}

// lines lists the groups, largest first, and sums up all but the first few.
func (g *dropGroups) lines(indent string) []string {
	const most = 6
	sorted := slices.Clone(g.all)
	slices.SortStableFunc(sorted, func(a, b *dropGroup) int { return cmp.Compare(b.n, a.n) })
	var lines []string
	var rest int64
	for i, at := range sorted {
		if i < most {
			lines = append(lines, fmt.Sprintf("%s%d × %s", indent, at.n, at.cause))
		} else {
			rest += at.n
		}
	}
	if rest > 0 {
		lines = append(lines, fmt.Sprintf("%s%d more in %s", indent, rest, human.PlainPlural(len(sorted)-most, "other group", "other groups")))
	}
	return lines
}
