//go:build full

package reference

import (
	"fmt"
	"time"
)

// worstPairAtLeast is a limit on traffic.worst_pair_ratio, for a line whose links never fail for good.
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
		if h.endsConnectedOnLine(m.ends) {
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

func (h *history) endsConnectedOnLine(ends direction) bool {
	for node := min(ends[0], ends[1]); node <= max(ends[0], ends[1]); node++ {
		if h.isDown[node] {
			return false
		}
	}
	return true
}
