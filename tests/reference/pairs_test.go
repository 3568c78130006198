//go:build full

package reference

import (
	"fmt"
	"slices"
	"time"

	"meshsim/sim"
)

// worstPairAtLeast is a limit on traffic.worst_pair_ratio, for a line whose links never fail for good, and whose pauses never end.
func worstPairAtLeast(percent int, flow string) condition {
	c := onTraffic(0, flow, fmt.Sprintf("worst_pair_ratio >= '%d%%'", percent), func(tally) answers { return void })
	c.at = func(h *history, t instant) answers {
		return h.worstPair(t, percent, -1) | h.worstPair(t, percent, h.patience(t, 0))
	}
	return c
}

func (h *history) worstPair(t instant, percent int, patience time.Duration) answers {
	byPair := map[direction][]*message{}
	for _, m := range h.messages {
		if !h.excusesPair(m.ends) {
			byPair[m.ends] = append(byPair[m.ends], m)
		}
	}
	worst := void
	for _, messages := range byPair {
		pair := *h
		pair.messages = messages
		n := pair.tally(t, 0, patience)
		switch atLeast(percent, n.delivered, n.delivered+n.lost+n.overdue) {
		case no:
			return no
		case yes:
			worst = yes
		}
	}
	return worst
}

const acceptsCuts = "allow_warnings = ['cut_off']"

// excusesPair reports whether an end is out, or the user has accepted that a relay between the two is.
func (h *history) excusesPair(ends direction) bool {
	isOut := func(node sim.NodeID) bool {
		pause := fmt.Sprintf("kind = 'pause', nodes = 'n%d'", node)
		return h.isDown[node] || slices.ContainsFunc(h.job.faults, func(f fault) bool { return f.keys == pause })
	}
	for relay := min(ends[0], ends[1]) + 1; relay < max(ends[0], ends[1]); relay++ {
		if isOut(relay) && slices.Contains(h.keys, acceptsCuts) {
			return true
		}
	}
	return isOut(ends[0]) || isOut(ends[1])
}
