package rerun

import (
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/expect"
	"meshsim/sim"
	"meshsim/trace"
)

// requests follows a request without an answer, or the one whose answer took longest.
func (q *failureExplainer) requests(r expect.Read, at clock.Time) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	type key struct {
		flow trace.Flow
		n    int64
		peer sim.NodeID // who asked
	}
	answers := make(map[key]*deliveryOutcome)
	for _, m := range q.deliveries.order {
		if e := &m.first; strings.HasSuffix(e.Type, build.ReplySuffix) {
			to := e.Destination
			if e.Kind == trace.SessionOffer {
				to = e.Peer
			}
			answers[key{e.Flow, e.N, to}] = m
		}
	}
	var unanswered []*deliveryOutcome
	var follow, answer *deliveryOutcome
	slowest := time.Duration(0)
	for _, m := range own.order {
		e := &m.first
		back := answers[key{e.Flow, e.N, e.Node}]
		switch {
		case strings.HasSuffix(e.Type, build.ReplySuffix):
		case back == nil || back.delivered == 0:
			unanswered = append(unanswered, m)
		case back.arrived.Sub(e.T) >= slowest:
			follow, answer, slowest = m, back, back.arrived.Sub(e.T)
		}
	}
	if follow != nil { // the others may still get their answer
		unanswered = slices.DeleteFunc(unanswered, func(m *deliveryOutcome) bool { return at.Sub(m.first.T) <= slowest })
	}
	switch {
	case len(unanswered) > 0 && !strings.Contains(r.Metric, "round_trip"):
		q.addAnswer("%s without an answer", plural(len(unanswered), "request is", "requests are"))
		follow = unanswered[0]
		answer = answers[key{follow.first.Flow, follow.first.N, follow.first.Node}]
		if slowest > 0 {
			q.addAnswer("the slowest answer took %v", slowest)
		}
	case follow != nil:
		q.addAnswer("the slowest answer took %v", slowest)
	default:
		q.addAnswer("%s", ifNone(len(own.order), "no request was answered"))
		return nil
	}
	if err := q.messageChain(follow.first.ID, "the request, "); err != nil || answer == nil {
		return err
	}
	return q.messageChain(answer.first.ID, "its answer, ")
}
