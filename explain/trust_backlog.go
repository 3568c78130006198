package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/pacing"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
)

// handshakeRequest is the kind of request that has no request_queued event.
const handshakeRequest = "handshake"

// request is a paced request that has not been sent.
type request struct {
	from, to sim.NodeID
	kind     string
	about    sim.NodeID // the subject of a warning or question
	claim    string
	since    clock.Time
	seq      uint64
	fate     string // why it stopped waiting; "" if it still does
}

// backlog holds the requests of a paced run that wait for their first turn, and the claims that missed it.
type backlog map[requestID]request

// requestID identifies a request. A claim has only its id, and a handshake has no index.
type requestID struct {
	subject
	index int64
	claim string
}

func (b backlog) observe(e *trace.Event) {
	id := requestID{subject: subject{e.Node, e.Peer}}
	switch e.Kind {
	case trace.RequestQueued, trace.RequestDequeued:
		if id.index = e.Index; e.Claim != "" && e.What != pacing.Question {
			id = requestID{claim: e.Claim}
		}
		b.follow(id, e)
	case trace.ClaimReceived:
		delete(b, requestID{claim: e.Claim})
	case trace.HandshakeStarted:
		b[id] = request{from: e.Node, to: e.Peer, kind: handshakeRequest, since: e.T, seq: e.Seq}
	case trace.HandshakeCompleted, trace.HandshakeFailed:
		delete(b, id)
	case trace.EnvelopeSent:
		if e.Type == "HELLO" || e.Type == "HELLO_ACK" {
			delete(b, requestID{subject: subject{e.Node, e.Destination}})
		}
	case trace.NodeDown:
		b.crash(e)
	case trace.TrustUpdated:
		if e.To == blocked {
			maps.DeleteFunc(b, func(other requestID, _ request) bool { return other.subject == id.subject })
		}
	}
}

func (b backlog) follow(id requestID, e *trace.Event) {
	switch r, waits := b[id]; {
	case e.Why == pacing.Evicted:
		r.fate = fmt.Sprintf("was evicted at %v, because too many claims were waiting for their turns", e.T)
		b[id] = r
	case e.Kind == trace.RequestDequeued:
		delete(b, id)
	case !waits:
		b[id] = request{from: e.Node, to: e.Peer, kind: e.What, about: e.Subject, claim: e.Claim, since: e.T, seq: e.Seq}
	}
}

func (b backlog) crash(e *trace.Event) {
	for id, r := range b {
		switch {
		case r.from != e.Node || r.fate != "":
		case r.kind == pacing.Claim:
			r.fate = fmt.Sprintf("was still waiting for its turn when the node went down at %v", e.T)
			b[id] = r
		default:
			delete(b, id)
		}
	}
}

// describe returns a line about the oldest request that matches, or nil.
func (b backlog) describe(names []string, match func(request) bool) []string {
	all := where(slices.Collect(maps.Values(b)), match)
	if len(all) == 0 {
		return nil
	}
	r := slices.MinFunc(all, func(a, b request) int { return cmp.Compare(a.seq, b.seq) })
	fate := cmp.Or(r.fate, fmt.Sprintf("has been waiting for its turn since %v", r.since))
	return []string{fmt.Sprintf("%s's %s for %s %s (trust.pacing)", names[r.from], r.kind, names[r.to], fate)}
}

// waiting repeats a paced run, and describes the oldest matching request that waits at a time.
func (p *RecordedRun) waiting(at clock.Time, match func(request) bool) ([]string, error) {
	if p.Scenario == nil || !effective.Paces(p.Scenario) {
		return nil, nil
	}
	b := backlog{}
	_, err := p.Play(eventSink(func(e *trace.Event) {
		if e.T <= at {
			b.observe(e)
		}
	}))
	return b.describe(p.Names, match), err
}

// addWaiting reports whether a matching request waits for its turn, and says so.
func (s *trustSurvey) addWaiting(match func(request) bool) bool {
	lines := s.backlog.describe(s.names, match)
	for _, line := range lines {
		s.add("%s", line)
	}
	return lines != nil
}

func (x subject) isHandshake(r request) bool {
	return r.kind == handshakeRequest && (x == subject{r.from, r.to} || x == subject{r.to, r.from})
}

func (x subject) isStatement(r request) bool {
	return r.kind == pacing.Statement && x == subject{r.to, r.from}
}
