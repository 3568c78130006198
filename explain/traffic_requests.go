package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// exchange is a request and its answer.
type exchange struct {
	request, answer *message      // answer is nil if none was sent
	took            time.Duration // until the answer arrived, or else until now
	answered        bool
}

// lost reports whether the request or its answer was lost, so that it is not merely slow.
func (x exchange) lost() bool {
	return x.request.Destination != sim.Everyone && x.request.Lost() > 0 || x.answer != nil && x.answer.Lost() > 0
}

// exchanges returns the selected requests, oldest first. Of several answers to a request to
// all nodes, the first to arrive counts.
func (d *deliveries) exchanges() []exchange {
	type key struct {
		flow  trace.Flow
		n     int64
		asker sim.NodeID
	}
	answers := make(map[key]*message)
	for _, m := range d.all {
		k := key{m.Flow, m.N, m.Destination}
		if other := answers[k]; msgtype.IsAnswer(m.Type) &&
			(other == nil || other.Delivered == 0 || m.Delivered > 0 && m.Data.arrivals[0].at < other.Data.arrivals[0].at) {
			answers[k] = m
		}
	}
	var all []exchange
	for _, m := range d.sent {
		if !d.owners[m.Flow].Asks || msgtype.IsAnswer(m.Type) {
			continue
		}
		x := exchange{request: m, answer: answers[key{m.Flow, m.N, m.Origin}], took: d.at.Sub(m.Sent)}
		if x.answered = x.answer != nil && x.answer.Delivered > 0; x.answered {
			x.took = x.answer.Data.arrivals[0].at.Sub(m.Sent)
		}
		all = append(all, x)
	}
	return all
}

// requests says how many requests a metric counts, and follows the one that waited longest.
func (q *failureExplainer) requests(d *deliveries) error {
	all := d.exchanges()
	answered := where(all, func(x exchange) bool { return x.answered })
	lost := where(all, func(x exchange) bool { return !x.answered && x.lost() })
	open := where(all, func(x exchange) bool { return !x.answered && !x.lost() })
	young := max(len(open)-int(d.summary.Requests.Undecided), 0)
	list, what := answered, "answered"
	switch number := strings.TrimPrefix(d.read.Metric, "traffic.requests."); number {
	case "sent":
		list, what = all, "counted"
	case "unanswered":
		list, what = slices.Concat(lost, open[:young]), "unanswered"
	case "undecided":
		list, what = open[young:], "undecided"
	case "timed_out":
		list, what = where(all, func(x exchange) bool {
			deadline := d.deadlines[d.owners[x.request.Flow].Entry]
			return deadline > 0 && x.took > deadline
		}), "past the deadline"
	default:
		percent := percentileOf(d.read.Metric)
		if strings.Contains(number, "censored") || !d.summary.Requests.RoundTripNS.Known(percent) {
			list, what = open[:young], "overdue"
		}
	}
	isAboutSpeed := what == "answered" && strings.Contains(d.read.Metric, "round_trip_ns") && !strings.HasSuffix(d.read.Metric, ".count")
	if !isAboutSpeed || len(list) == 0 {
		q.addAnswer("%s %s", human.PlainPlural(len(list), "request is", "requests are"), what)
	}
	if unanswered := slices.Concat(lost, open[:young]); d.read.Metric == "traffic.requests.answered" && len(unanswered) > 0 {
		q.addAnswer("%s unanswered", human.PlainPlural(len(unanswered), "request is", "requests are"))
		list = unanswered
	}
	byTime := func(a, b exchange) int { return cmp.Compare(a.took, b.took) }
	follow := func() error {
		if len(list) == 0 {
			return nil
		}
		return q.followExchange(slices.MaxFunc(list, byTime))
	}
	if len(answered) == 0 {
		return follow()
	}
	slowest := slices.MaxFunc(answered, byTime)
	line := fmt.Sprintf("the longest round trip took %v", slowest.took)
	if len(list) > 0 && slices.MaxFunc(list, byTime) == slowest {
		return q.followSlow(line, slowest.took, follow)
	}
	q.addAnswer("%s", line)
	return follow()
}

// followExchange follows a request and its response. Without an answer, it points people to the last drop.
func (q *failureExplainer) followExchange(x exchange) error {
	earlier := len(q.Accounts)
	if err := q.messageChain(x.request.ID, "the request, "); err != nil {
		return err
	}
	if x.answer != nil {
		if err := q.messageChain(x.answer.ID, "its response, "); err != nil {
			return err
		}
	}
	if drop, found := lastDrop(q.Accounts[earlier:]); found && !x.answered {
		q.Hints.Gist = append(q.Hints.Gist, fmt.Sprintf("the oldest unanswered request had its last drop at %v: %s", drop.T, drop.dropped))
	}
	return nil
}
