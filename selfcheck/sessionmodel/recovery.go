package sessionmodel

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// The rules by which a session outlasts silence and restarts.

const (
	probesPerDoubling = 4
	leastCost         = 100 // bytes of the congestion window

	// LongestProbeWait applies unless the heartbeat is longer.
	LongestProbeWait = 10 * time.Second
)

func (m *model) longestWait() time.Duration { return max(LongestProbeWait, m.config.Heartbeat) }

// cost returns how many bytes a segment takes of the congestion window and the pacer.
func (m *model) cost(size uint64) uint64 {
	return min(max(size, leastCost), datagram)
}

// KeepsUnsent reports whether the unsent messages of a session survive a close for the given reason.
func KeepsUnsent(onReconnect, word string) bool {
	return onReconnect == "resume" && (word == "heartbeat_timeout" || word == "reborn")
}

func (m *model) keepsUnsent(word string) bool {
	return KeepsUnsent(m.config.OnReconnect, word)
}

// probeAt returns when the end must ask for an acknowledgement or for credit, or Never.
func (s *end) probeAt() clock.Time {
	m, lacksCredit := s.model, s.hasData() && uint64(len(s.sent)) >= s.credit
	if !lacksCredit && s.inFlight() == 0 {
		return clock.Never
	}
	wait := m.longestWait()
	if s.srtt > 0 {
		wait = min(wait, max(m.config.RTOMin/4, s.usual()))
	}
	for range s.probes / probesPerDoubling {
		wait = min(2*wait, m.longestWait())
	}
	return s.quietSince.Add(wait - m.TimerJitter(s.Node(), s.transmissions, wait/10))
}

func (s *end) probe() {
	why := because("S17", "it has awaited an acknowledgement or credit since %v, after %d probes (%v)", s.quietSince, s.probes, estimateText(s.path))
	s.transmissions++
	s.probes, s.quietSince = s.probes+1, s.now
	s.send("RTT_HEARTBEAT", why).Retry = s.transmissions
}

// awaitStart examines the sessions that a node must reopen, even if its start leaves no event.
func (m *model) awaitStart(up *trace.Event) {
	for peer, p := range m.peers.Of(up.Node) {
		if p.open {
			s := m.ends.At(up.Node, peer)
			s.Expect(new(machine.Timer), machine.Deadline{Latest: m.Unpaused(up.Node, up.T), Adjusted: true, Then: s.examine})
		}
	}
}

// reopen predicts that a node which starts opens the sessions that were open when it crashed. It does so in rank
// order, which also orders retries that are due in the same instant.
func (m *model) reopen(id sim.NodeID, start *world.Step) *finding {
	var peers []sim.NodeID
	for peer, p := range m.peers.Of(id) {
		if p.open {
			p.open = false
			peers = append(peers, peer)
		}
	}
	slices.SortFunc(peers, m.ranking.Of(id).Compare)
	for _, peer := range peers {
		s := m.ends.At(id, peer)
		if f := s.handle(&m.Events[start.Cause-1], nil, start.T, m.ClockIn(id, start)); f != nil {
			return f
		}
		s.watch()
	}
	return nil
}

// stalled reports whether the end holds facts or claims, and is closed or has an unanswered timeout.
func (s *end) stalled() bool {
	if s.phase == open && s.episode.first == 0 {
		return false
	}
	isKnowledge := func(offer *trace.Event) bool { return offer.Channel == "knowledge" }
	return slices.ContainsFunc(s.queued, isKnowledge) || s.started[slices.Index(channels, "knowledge")].more ||
		slices.ContainsFunc(s.sent[s.base:], func(f flight) bool { return isKnowledge(f.offer) })
}
