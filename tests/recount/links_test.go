//go:build full

package recount

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/internal/protocol/msgtype"
	"meshsim/scenarios/schema"
)

type linkStats struct {
	schema.Link
	copies, transmissions, bytes, drops, busy, wait, waitMax, queueMax int64

	starts         []int64 // of the copies that wait
	held, profiled bool    // at some time
	rounded        bool    // a transmission did not take a whole number of nanoseconds
	spare          int64   // nanobits that the last transmission left unused
	lastArrival    int64
	revised        bool // something may have interrupted or rescheduled a transmission
}

// links sets the metrics of links and of control traffic.
func (r *countedRun) links(m metrics) {
	stats, s, faultsAt := map[pair]*linkStats{}, r.newState(), map[int64][]schema.Fault{}
	for _, l := range r.mesh.Links {
		stats[pair{r.nodes[l.From], r.nodes[l.To]}] = &linkStats{Link: l.Link}
	}
	var bytes, controlBytes int64
	byGroup := map[string]int64{}
	for _, e := range r.events {
		before := s.active
		s.apply(e)
		r.noteRevisions(e, stats, before, s.active)
		faultsAt[e.Seq] = s.active
		l, cause := stats[e.pair()], r.bySeq[e.Cause]
		queued, took := e, int64(0)
		var settings schema.Link
		if e.RSSI != 0 { // radio sets its times
			settings.Header = cause.Size - e.Size
		} else if e.Kind == "envelope_transmitted" && e.Copy == 0 {
			if l.QueuePolicy != "drop_tail" { // the event comes only when the copy leaves the queue
				queued = cause
			}
			settings = r.changed(l.Link, e.pair(), s.active)
			settings.Header = r.changed(l.Link, e.pair(), faultsAt[queued.Seq]).Header
			took = l.serialise(e.Size+settings.Header, int64(settings.Bandwidth), e.Start > queued.T)
			l.lastArrival = max(l.lastArrival, e.Arrive)
			l.starts = slices.DeleteFunc(append(l.starts, e.Start), func(start int64) bool { return start <= e.T })
		}
		switch {
		case e.Kind == "fault_begin":
			for _, ends := range s.heldLinks() {
				stats[ends].held = true
			}
		case e.T < r.warmup:
		case e.Layer == "wire" && e.Kind == "envelope_dropped" && cause.Kind == "envelope_transmitted":
			stats[cause.pair()].drops++
		case e.Kind == "radio_missed" && e.Copies == 1:
			l.drops++
		case e.Layer == "wire" && e.Peer == "*":
			for _, link := range r.mesh.Links {
				if l := stats[pair{e.Node, r.nodes[link.To]}]; link.Radio && r.nodes[link.From] == e.Node && e.Reason != "cancelled" && e.Reason != "unheard" {
					l.copies, l.drops = l.copies+1, l.drops+1
				}
			}
		case e.Layer == "wire":
			l.copies, l.drops = l.copies+1, l.drops+1
		case e.Kind == "envelope_transmitted" && e.Copy == 1:
			l.copies++
		case e.Kind == "envelope_transmitted":
			size := e.Size + settings.Header
			l.transmit(settings, size, e.Start-queued.T, took)
			if bytes += size; e.Control {
				controlBytes += size
				byGroup[controlGroup(e.Type)] += size
			}
		}
	}
	for ends, l := range stats {
		r.link(m, ends, l)
	}
	original := func(e *event) bool { return e.Copy == 0 }
	control := func(e *event) bool { return e.Control }
	m.set("links", metrics{"transmissions": r.count("envelope_transmitted", original), "bytes": bytes})
	m.set("control", metrics{
		"envelopes": r.count("envelope_sent", control), "transmissions": r.count("envelope_transmitted", original, control),
		"bytes": controlBytes, "drops": r.countDrops(control),
	})
	data := func(e *event) bool { return !e.Control }
	m.set("data", metrics{"transmissions": r.count("envelope_transmitted", original, data), "bytes": bytes - controlBytes})
	m["control_bytes.other"] = byGroup["other"]
	for _, t := range msgtype.All {
		m["control_bytes."+controlGroup(t.Name)] = byGroup[controlGroup(t.Name)]
	}
}

// controlGroup returns the key of control_bytes for a message type.
func controlGroup(name string) string {
	t := msgtype.Lookup(name)
	switch {
	case t == nil:
		return "other"
	case name == "INTENT":
		return "cip_intents"
	case slices.Contains([]string{"FACT_PROPOSE", "FACT_CONFIRM", "FACT_CHALLENGE", "FACT_REJECT"}, name):
		return "cip_facts"
	}
	return strings.ToLower(strings.Join(strings.FieldsFunc(t.Protocol, func(r rune) bool { return r == ' ' || r == '-' }), "_"))
}

// changed returns the settings of a link under some faults.
func (r *countedRun) changed(link schema.Link, ends pair, faults []schema.Fault) schema.Link {
	for _, f := range faults {
		if f, ok := f.Kind.(schema.LinkChange); ok && slices.Contains(r.linksOf(f.Links), ends) {
			link.Latency = *cmp.Or(f.Set.Latency, &link.Latency)
			link.Header = *cmp.Or(f.Set.Header, &link.Header)
			link.Bandwidth = *cmp.Or(f.Set.Bandwidth, &link.Bandwidth)
		}
	}
	return link
}

// noteRevisions marks the links whose unsent copies an event may drop or reschedule. No event
// shows that for a copy that the link has lost already.
func (r *countedRun) noteRevisions(e *event, stats map[pair]*linkStats, before, after []schema.Fault) {
	if !e.is("fault_begin", "fault_end", "link_down", "node_down") {
		return
	}
	for ends, l := range stats {
		was, is := r.changed(l.Link, ends, before), r.changed(l.Link, ends, after)
		cut := e.Kind == "link_down" && e.pair() == ends || e.Kind == "node_down" && e.Node == ends[0] ||
			e.Kind == "fault_begin" && (e.What == "partition" || e.What == "isolate")
		limited := was.Bandwidth != 0 || l.profiled || r.node(ends[0]).Uplink.Bandwidth != 0
		l.revised = l.revised || limited && l.lastArrival > e.T && (cut || was.Bandwidth != is.Bandwidth || l.profiled && was.Latency != is.Latency)
	}
}

// serialise returns how long a transmission takes. One that waited continues in the last
// nanosecond of the one before.
func (l *linkStats) serialise(size, rate int64, waited bool) int64 {
	if !waited {
		l.spare = 0
	}
	if rate <= 0 {
		return 0
	}
	need := size*8e9 - l.spare
	took := (need + rate - 1) / rate
	l.spare = took*rate - need
	l.rounded = l.rounded || l.spare != 0
	return took
}

func (l *linkStats) transmit(settings schema.Link, size, wait, took int64) {
	l.copies, l.transmissions, l.bytes = l.copies+1, l.transmissions+1, l.bytes+size
	l.wait, l.waitMax, l.queueMax = l.wait+wait, max(l.waitMax, wait), max(l.queueMax, int64(len(l.starts)))
	l.busy, l.revised = l.busy+took, l.revised || settings.Bandwidth == schema.ZeroBitRate
	_, profile := settings.Latency.Kind.(schema.ProfileLatency)
	_, ownProfile := l.Latency.Kind.(schema.ProfileLatency) // its rates outlast a fault that sets only the latency
	l.profiled = l.profiled || profile || ownProfile
}

func (r *countedRun) link(m metrics, ends pair, l *linkStats) {
	name := "links.by." + ends[0] + "->" + ends[1]
	m.set(name, metrics{
		"copies": l.copies, "transmissions": l.transmissions, "bytes": l.bytes, "drops": l.drops,
		"busy_ns": l.busy, "wait_ns": l.wait, "wait_max_ns": l.waitMax, "queue_max": l.queueMax,
	})
	if l.profiled { // the bandwidth changes by a file
		m[name+".busy_ns"] = unknown{}
	}
	if l.QueuePolicy != "drop_tail" { // no event says that a copy joins the queue
		m[name+".queue_max"] = unknown{}
	}
	// Behind an uplink, start_ns is the uplink's. Behind a hold, no event says when the queue was joined.
	blind := r.node(ends[0]).Uplink.Bandwidth > 0 || l.QueuePolicy != "drop_tail" && l.held
	if l.revised || blind && l.rounded {
		m[name+".busy_ns"] = unknown{}
	}
	if l.revised || blind {
		m.set(name, metrics{"wait_ns": unknown{}, "wait_max_ns": unknown{}, "queue_max": unknown{}})
	}
}
