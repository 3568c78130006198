package explain

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// busiestRadios is the number of nodes that an explanation of the channel's load lists.
const busiestRadios = 5

// channelLoad explains a radio metric by the nodes that send most, or whose channel is busiest.
func (q *failureExplainer) channelLoad(r expect.Read, at clock.Time) error {
	metrics, err := q.watch(at, ignoreEvents)
	if err != nil {
		return err
	}
	by, sum := metrics.RadioDetails(), metrics.Summary().Radio
	if sum == nil {
		q.addAnswer("no node has a radio")
		return nil
	}
	switch w := &sum.WaitNS; {
	case r.Metric == "radio.heard":
		q.addAnswer("%s reached a radio that was not sending", human.PlainPlural(sum.Heard, "packet", "packets"))
	case strings.HasPrefix(r.Metric, "radio.wait_ns.censored"):
		q.addAnswer("%s overdue in the radios' queues", human.PlainPlural(w.Censored, "packet is", "packets are"))
	case strings.HasPrefix(r.Metric, "radio.wait_ns"):
		q.addAnswer("%s got on the air; overdue in the radios' queues: %d", human.PlainPlural(w.Count, "packet", "packets"), w.Censored)
	}
	load, which := func(node string) int64 { return by[node].TxNS }, "the nodes that sent longest"
	if strings.HasPrefix(r.Metric, "radio.busy") || strings.HasPrefix(r.Metric, "radio.wait_ns") {
		load, which = func(node string) int64 { return by[node].TxNS + by[node].RxNS }, "the nodes with the busiest channel"
	}
	nodes := slices.SortedFunc(maps.Keys(by), func(a, b string) int { return cmp.Or(cmp.Compare(load(b), load(a)), cmp.Compare(a, b)) })
	q.addAnswer("%s (%d retried or repeated) and %s; %s:", human.PlainPlural(sum.Frames, "frame", "frames"), sum.Retries,
		human.PlainPlural(sum.Acks, "acknowledgement", "acknowledgements"), which)
	for _, node := range nodes[:min(len(nodes), busiestRadios)] {
		n := by[node]
		q.addAnswer("  %s: %s, sending for %v, hearing others for %v", node, human.PlainPlural(n.Frames, "frame", "frames"), time.Duration(n.TxNS).Round(time.Microsecond), time.Duration(n.RxNS).Round(time.Microsecond))
	}
	return nil
}

// worstHour explains radio.worst_hour_duty by the frame that last raised it.
func (q *failureExplainer) worstHour(_ expect.Read, at clock.Time) error {
	var metrics *observe.Metrics
	var sum trace.Summary
	var last trace.Event
	worst := 0.0
	_, err := q.worldAt(at, func(m *observe.Metrics) { metrics = m }, func(e *trace.Event) {
		if e.Kind != trace.RadioFrame {
			return
		}
		if metrics.FillGroup(&sum, "radio"); sum.Radio.WorstHourDuty > worst {
			worst, last = sum.Radio.WorstHourDuty, e.Clone()
		}
	})
	if worst == 0 {
		q.addAnswer("no radio sent a frame")
	} else {
		q.addAnswer("%s sent for %v in the hour before %v", q.run.Names[last.Node], human.Round(time.Duration(worst*float64(time.Hour))), last.Arrive)
	}
	return err
}

// framesBySender explains a count of frames.
func (q *failureExplainer) framesBySender(r expect.Read, at clock.Time) error {
	groups := newDropGroups()
	_, err := q.changes(r.Metric, at, func(e *trace.Event) bool { return e.Kind == trace.RadioFrame }, func(e *trace.Event, by int64) {
		if by != 0 {
			groups.count("from "+q.run.Names[e.Node], by, e.ID)
		}
	})
	if err != nil {
		return err
	}
	frames := human.PlainPlural(groups.total, "frame", "frames")
	if r.Metric == "radio.retries" {
		q.addGroups(groups, "%s repeated an earlier one, usually because no acknowledgement arrived:", frames)
	} else {
		q.addGroups(groups, "%s, by sender:", frames)
	}
	return nil
}

// collisions explains radio.collision_ratio by the receivers at which packets collided.
func (q *failureExplainer) collisions(_ expect.Read, at clock.Time) error {
	groups, warmUp := newDropGroups(), clock.Time(q.run.Scenario.Measure.Warmup)
	collided := func(e *trace.Event) bool {
		return e.Reason == trace.Collision && (e.Kind == trace.EnvelopeDropped || e.LeavesLink()) && e.T >= warmUp && e.T <= at
	}
	_, err := q.watch(at, func(e *trace.Event) {
		if collided(e) {
			groups.count("at "+q.run.Names[e.Peer], 1, e.ID)
		}
	})
	if err != nil {
		return err
	}
	if groups.total == 0 {
		q.addAnswer("no packet collided")
		return nil
	}
	q.addGroups(groups, "%s collided:", human.PlainPlural(groups.total, "packet", "packets"))
	return q.history("collisions", at, collided)
}
