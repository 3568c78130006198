package rerun

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/internal/core/pacing"
	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// handshakeRequest is the kind of request that has no request_queued event.
const handshakeRequest = "handshake"

// request is a paced request that has not been sent yet.
type request struct {
	from, to  sim.NodeID
	kind, typ string
	about     sim.NodeID // the subject of a warning
	claim     string
	since     clock.Time
	seq       uint64
}

// backlog holds the requests of a paced run that wait for their first turn, by sender and receiver. Events don't
// say which request a message carries, so when in doubt, it takes a request as sent.
type backlog map[subject][]request

func (b backlog) observe(e *trace.Event) {
	pair := subject{e.Node, e.Peer}
	switch e.Kind {
	case trace.RequestQueued:
		b[pair] = append(b[pair], request{e.Node, e.Peer, e.What, e.Type, e.Subject, e.Claim, e.T, e.Seq})
	case trace.HandshakeStarted:
		b[pair] = append(b[pair], request{from: e.Node, to: e.Peer, kind: handshakeRequest, typ: "HELLO", since: e.T, seq: e.Seq})
	case trace.HandshakeCompleted, trace.HandshakeFailed:
		b.remove(pair, "HELLO")
	case trace.EnvelopeSent:
		b.remove(subject{e.Node, e.Destination}, e.Type)
	case trace.SessionOffer:
		b.remove(pair, e.Type)
	case trace.NodeDown:
		maps.DeleteFunc(b, func(x subject, _ []request) bool { return x.node == e.Node })
	case trace.TrustUpdated:
		if e.To == blocked {
			delete(b, pair)
		}
	}
}

// remove removes the requests that a message of some type may have carried or made needless.
func (b backlog) remove(pair subject, typ string) {
	matches := func(r request) bool { return r.typ == typ || r.kind == handshakeRequest && typ == "HELLO_ACK" }
	switch i := slices.IndexFunc(b[pair], matches); {
	case i < 0:
	case b[pair][i].kind == pacing.Claim: // claims leave in order, and never replace each other
		b[pair] = slices.Delete(b[pair], i, i+1)
	default:
		b[pair] = slices.DeleteFunc(b[pair], matches)
	}
}

// describe returns a line about the oldest request that matches, or nil.
func (b backlog) describe(names []string, match func(request) bool) []string {
	all := where(slices.Concat(slices.Collect(maps.Values(b))...), match)
	if len(all) == 0 {
		return nil
	}
	r := slices.MinFunc(all, func(a, b request) int { return cmp.Compare(a.seq, b.seq) })
	return []string{fmt.Sprintf("%s's %s for %s has been waiting for its turn since %v (trust.pacing)", names[r.from], r.kind, names[r.to], r.since)}
}

// waiting repeats a paced run, and describes the oldest matching request that waits at a time.
func (p *RecordedRun) waiting(at clock.Time, match func(request) bool) ([]string, error) {
	if p.Scenario == nil || !effective.Paces((*schema.Scenario)(p.Scenario)) {
		return nil, nil
	}
	b := backlog{}
	_, err := p.play(eventSink(func(e *trace.Event) {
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
