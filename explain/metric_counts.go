package explain

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// Explanations have no rules of their own for which events a counter counts. They repeat the
// run, and watch which events move it.

// field returns the value at a path of JSON keys in a summary.
func field(s *trace.Summary, metric string) reflect.Value {
	v := reflect.ValueOf(s).Elem()
	for key := range strings.SplitSeq(metric, ".") {
		if v.Kind() == reflect.Map { // the result is a copy, unlike a field
			return reflect.ValueOf(v.Interface().(map[string]int64)[key])
		}
		if v.Kind() == reflect.Pointer { // an optional group; the metrics fill an existing one in place
			if v.IsNil() {
				v.Set(reflect.New(v.Type().Elem()))
			}
			v = v.Elem()
		}
		fields := reflect.VisibleFields(v.Type())
		i := slices.IndexFunc(fields, func(f reflect.StructField) bool {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			return name == key
		})
		v = v.FieldByIndex(fields[i].Index)
	}
	return v
}

// changes repeats the run, and calls moved after each event that passes the filter, with the
// change of a counter. It reads the counter as if all open work were overdue, so that only
// events change it, and not the passing of time. It returns the counter's real value at the end.
func (q *failureExplainer) changes(metric string, at clock.Time, filter func(*trace.Event) bool, moved func(e *trace.Event, by int64)) (int64, error) {
	var metrics *observe.Metrics
	var s trace.Summary
	var before int64
	group, _, _ := strings.Cut(metric, ".")
	counter := field(&s, metric).Int
	if group == "control_bytes" {
		counter = func() int64 { return s.ControlBytes[strings.TrimPrefix(metric, "control_bytes.")] }
	}
	_, err := q.worldAt(at, func(m *observe.Metrics) { metrics = m }, func(e *trace.Event) {
		if !filter(e) {
			return
		}
		metrics.Advance(clock.Never / 2)
		if strings.Contains(metric, "_ns.") {
			metrics.FillLatency(&s)
		} else {
			metrics.FillGroup(&s, group)
		}
		metrics.Advance(e.T)
		moved(e, counter()-before)
		before = counter()
	})
	if err != nil {
		return 0, err
	}
	metrics.Fill(&s)
	return counter(), nil
}

// volume says which types of messages a count of copies or bytes consists of.
func (q *failureExplainer) volume(r expect.Read, at clock.Time) error {
	groups := newDropGroups()
	_, err := q.changes(r.Metric, at, func(e *trace.Event) bool { return e.Kind.OfEnvelope() || e.Kind == trace.EnvelopeSuppressed }, func(e *trace.Event, by int64) {
		if by != 0 {
			groups.count(e.Type, by, e.ID)
		}
	})
	groups.all = where(groups.all, func(g *dropGroup) bool { return g.n > 0 })
	if err != nil || groups.total == 0 {
		return err
	}
	one, many := "packet", "packets"
	switch key := path.Ext(r.Metric); {
	case key == ".bytes" || strings.HasPrefix(r.Metric, "control_bytes."):
		one, many = "byte", "bytes"
	case key == ".envelopes":
		one, many = "envelope", "envelopes"
	}
	q.addGroups(groups, "%s, by message type:", human.PlainPlural(groups.total, one, many))
	if r.Metric == "copies.in_flight" { // the first message of a type has probably arrived
		return nil
	}
	return q.messageChain(groups.largest().example, "for example, ")
}

// increase is an event that raised a counter, by an amount that no later event has taken back.
type increase struct {
	seq uint64
	id  string // of its claim or message
	n   int64
}

// increases are the events that make up a counter, by node and peer, oldest first.
type increases map[sim.NodeID]map[sim.NodeID][]increase

// subjectOf returns the nodes and the id that link the beginning and the end of some work.
func subjectOf(e *trace.Event) (node, peer sim.NodeID, id string) {
	switch {
	case isClaimEvent(e):
		return e.Node, sim.NoNode, e.Claim
	case e.Kind.OfEnvelope():
		return e.Origin, e.Destination, e.ID.String()
	case e.Kind == trace.SessionDeliver:
		return e.Peer, e.Node, e.ID.String()
	case e.Kind.OfMessage():
		return e.Node, e.Peer, e.ID.String()
	}
	return e.Node, e.Peer, e.Claim
}

// add records a change. A decrease takes back the increase with the same id, and then the oldest
// others of the same nodes; if a node starts or stops, those with any peer.
func (all increases) add(e *trace.Event, by int64) {
	node, peer, id := subjectOf(e)
	if by > 0 {
		if all[node] == nil {
			all[node] = map[sim.NodeID][]increase{}
		}
		all[node][peer] = append(all[node][peer], increase{e.Seq, id, by})
		return
	}
	peers := []sim.NodeID{peer}
	if e.Kind == trace.NodeUp || e.Kind == trace.NodeDown {
		peers = slices.Sorted(maps.Keys(all[node]))
	}
	for _, peer := range peers {
		for list := all[node][peer]; by < 0 && len(list) > 0; all[node][peer] = list {
			same := func(x increase) bool { return x.id == id || e.Claim != "" && x.id == e.Claim }
			i := max(slices.IndexFunc(list, same), 0)
			by += list[i].n
			list = slices.Delete(list, i, i+1)
		}
	}
}

// oldest returns the oldest increases that add up to a value.
func (all increases) oldest(value int64) (list []increase) {
	for _, byPeer := range all {
		for _, some := range byPeer {
			list = append(list, some...)
		}
	}
	slices.SortFunc(list, func(a, b increase) int { return cmp.Compare(a.seq, b.seq) })
	for i, x := range list {
		if value <= 0 {
			return list[:i]
		}
		value -= x.n
	}
	return list
}

// maxCountedShown is the number of counted events that printers show unless they are asked for all.
const maxCountedShown = 8

// occurrences lists the events that a counter of a protocol counts.
func (q *failureExplainer) occurrences(r expect.Read, at clock.Time) error {
	all := increases{}
	// A handshake that replaces a pending one leaves the number as it is.
	replaces := r.Metric == "handshakes.pending" || r.Metric == "handshakes.overdue"
	var delivery trace.Event // the latest one
	value, err := q.changes(r.Metric, at, func(e *trace.Event) bool { return !e.Kind.OfEnvelope() || e.Type == "LIP_EVIDENCE" }, func(e *trace.Event, by int64) {
		if isDelivery(e) {
			delivery = e.Clone()
		}
		switch {
		case by < 0 && e.Kind == trace.ClaimReceived: // it ends the transit of the message that was just delivered
			delivery.Claim = e.Claim
			all.add(&delivery, by)
		case by != 0:
			all.add(e, by)
		case replaces && e.Kind == trace.HandshakeStarted:
			all.add(e, -1)
			all.add(e, +1)
		}
	})
	if err != nil {
		return err
	}
	list := all.oldest(value)
	counted := make(map[uint64]bool, len(list))
	var sum int64
	for _, x := range list {
		counted[x.seq] = true
		sum += x.n
	}
	title := "events counted by " + r.Metric
	if sum != int64(len(list)) {
		title += fmt.Sprintf(", which total %d", sum)
	}
	if err := q.history(title, at, func(e *trace.Event) bool { return counted[e.Seq] }); err != nil {
		return err
	}
	shown := 0
	if len(list) > 0 && q.mayBeTooHigh(r) {
		shown = maxCountedShown
	}
	q.Hints.Limit(q.Accounts[len(q.Accounts)-1].Title, shown)
	return nil
}

// mayBeTooHigh reports whether the events that a counter counts may be the failure, rather than successes or a ratio's base.
func (q *failureExplainer) mayBeTooHigh(r expect.Read) bool {
	good := metricdef.OfName(r.Metric).Good
	if q.ratioFailed && good != metricdef.Lower {
		return false
	}
	return r.Miss > 0 || !q.missKnown && good != metricdef.Higher
}

// protocolTimes explains a number of a distribution by its finished cases, or by its censored
// ones if the number depends on them.
func (q *failureExplainer) protocolTimes(r expect.Read, at clock.Time) error {
	metrics, err := q.watch(at, ignoreEvents)
	if err != nil {
		return err
	}
	name := strings.TrimSuffix(r.Metric, path.Ext(r.Metric))
	s := field(new(metrics.Summary()), name).Interface().(trace.LatencySummary)
	q.addAnswer("%d of %s finished", s.Count, human.PlainPlural(s.Count+s.Censored, "case", "cases"))
	if r.Metric == name+".count" || s.Count > 0 && !strings.Contains(r.Metric, "censored") && s.Known(percentileOf(r.Metric)) {
		return q.occurrences(expect.Read{Metric: name + ".count"}, at)
	}
	censored := expect.Read{Metric: name + ".censored", Miss: 1} // unfinished cases are never healthy
	switch name {
	case "trust.distrust_ns":
		return q.pairs(censored, at)
	case "memory.sync_latency_ns":
		return q.memoryNodes(censored, at)
	}
	return q.occurrences(censored, at)
}
