package explain

import (
	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// availability explains the deliveries that are due but not expected, and then the missing ones.
func (q *failureExplainer) availability(r expect.Read, at clock.Time) error {
	d, err := q.deliveries(r, at)
	if err != nil {
		return err
	}
	if r.Metric == "traffic.due" {
		q.addAnswer("%s due", human.PlainPlural(int(d.summary.Due), "delivery was", "deliveries were"))
	}
	if q.addOmitted(d) && len(d.lost)+len(d.overdue) == 0 {
		return nil
	}
	return q.undelivered(d)
}

// addOmitted explains the deliveries that are due but not expected, and reports whether there are any.
func (q *failureExplainer) addOmitted(d *deliveries) bool {
	t := &d.summary
	if t.Unsent > 0 {
		heading := human.PlainPlural(int(t.Unsent), "message was", "messages were") + " not sent:"
		q.addOnce(append([]string{heading}, q.groupUnsent(d).lines("  ")...)...)
	}
	omitted := t.Due - t.Expected
	if omitted > t.Unsent {
		q.addAnswer("%d of %d due deliveries had no running sender, or were broadcasts to a node that was down", omitted, t.Due)
	}
	return omitted > 0
}

// groupUnsent groups the messages that a metric counts as unsent by their sender and its state.
func (q *failureExplainer) groupUnsent(d *deliveries) *dropGroups {
	from, to := d.measure[0], d.measure[1]
	if last := d.read.Of.Last; last > 0 {
		from = max(from, d.at-clock.Time(last)+1)
	}
	done := map[trace.EnvelopeID]bool{}
	for _, m := range d.all {
		done[m.ID] = true
	}
	groups := newDropGroups()
	for _, e := range d.unsent {
		if !done[e.ID] && from <= e.T && e.T <= to && d.inPart(&message{Flow: e.Flow, Origin: e.Node, Destination: e.Peer}) {
			state := "down"
			if e.AwaitsSender() {
				state = "paused"
			}
			groups.count("due while "+d.name(e.Node)+" was "+state, 1, e.ID)
		}
		done[e.ID] = true // a crash during the pause reports it again
	}
	return groups
}

// unsentClaims lists the faults, because an unsent claim has no event of its own.
func (q *failureExplainer) unsentClaims(r expect.Read, at clock.Time) error {
	if r.Value == 0 {
		return nil
	}
	q.addAnswer("%s due while the sender was down or paused", human.PlainPlural(int(r.Value), "claim was", "claims were"))
	return q.history("faults", at, func(e *trace.Event) bool { return e.Kind == trace.FaultBegin })
}
