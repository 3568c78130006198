//go:build full

package recount

import (
	"slices"
	"strings"
)

var dropReasons = strings.Fields(`loss burst_loss queue_full mtu corrupt partition link_down node_down hop_limit loop no_route
	unknown_peer blocked duplicate bad_signature stale replay identity_conflict unknown_type expired session adversary program rate_limited`)

// envelope is what has become of the copies of one envelope.
type envelope struct {
	sent *event
	// live has the last event of each copy in flight: its transmission, or else the event by
	// which a node handed it to a link.
	live  []*event
	drops []*event
	ended *event // the last event that ended a copy
}

// take removes the copy that an event continues. There is none if a node passes on a broadcast
// that it has delivered.
func (v *envelope) take(e *event) {
	i := slices.IndexFunc(v.live, func(last *event) bool { return last.Seq == e.Cause })
	if i < 0 && e.Layer == "wire" { // it waited for another try or a repeat
		i = slices.IndexFunc(v.live, func(last *event) bool { return last.waitsAt(e.Node, e.Path) })
	}
	if i < 0 && e.Kind != "envelope_forwarded" { // it never left its origin, or a crash ends it
		i = slices.IndexFunc(v.live, func(last *event) bool { return last.Copy == e.Copy && slices.Equal(last.Path, e.Path) })
	}
	if i >= 0 {
		v.live = slices.Delete(v.live, i, i+1)
	}
}

// store moves a copy into a store, or out of it if the node gives away all its copies.
func (v *envelope) store(e *event) {
	i := slices.IndexFunc(v.live, func(last *event) bool { return last.Kind == "store_put" && last.Node == e.Node })
	switch {
	case i < 0:
		v.take(e)
		v.live = append(v.live, e)
	case e.Copies == 0:
		v.live = slices.Delete(v.live, i, i+1)
	}
}

// resumesForgottenBroadcast reports whether an adversary forwards a measured broadcast that the metrics may have
// forgotten. No event shows that the adversary keeps it, so it seems to have ended with its last delivery or drop.
func (r *countedRun) resumesForgottenBroadcast(e *event, envelopes map[string]*envelope) bool {
	v := envelopes[e.ID]
	if e.Misdeed != "delayed" || e.Destination != "*" || e.Flow == nil || len(v.live) > 0 || !r.measured(v.sent) {
		return false
	}
	var endedSince int64
	for _, other := range envelopes {
		if len(other.live) == 0 && other.ended != nil && other.ended.Seq > v.ended.Seq {
			endedSince++
		}
	}
	return endedSince >= r.Routing.SeenMax
}

// followCopies follows each copy along the causes of events, and sets copies and drops.
func (r *countedRun) followCopies(m metrics) map[string]*envelope {
	envelopes := map[string]*envelope{}
	for _, e := range r.events {
		v := envelopes[e.ID]
		switch e.Kind {
		case "envelope_sent":
			envelopes[e.ID] = &envelope{sent: e, live: slices.Repeat([]*event{e}, int(max(e.Copies, 1)))}
		case "store_put":
			v.store(e)
		case "radio_frame":
			if e.Copies > 0 {
				v.fanOut(e)
			}
		case "radio_missed":
			if e.Copies > 0 {
				v.miss(e)
			}
		case "envelope_forwarded":
			if r.bySeq[e.Cause].Kind != "store_put" {
				v.take(e)
			}
			if r.resumesForgottenBroadcast(e, envelopes) {
				r.ambiguous = "the metrics take a broadcast for a replay if an adversary delays it while seen_max others end"
			}
			v.live = append(v.live, slices.Repeat([]*event{e}, int(max(e.Copies, 1)))...)
		case "envelope_transmitted":
			if e.Copy == 0 {
				v.take(e)
			}
			v.live = append(v.live, e)
		case "envelope_dropped":
			v.drops = append(v.drops, e)
			fallthrough
		case "envelope_delivered":
			v.take(e)
			v.ended = e
		}
	}
	inFlight := 0
	for _, v := range envelopes {
		inFlight += len(v.live)
	}
	delivered, dropped := r.count("envelope_delivered"), r.countDrops()
	m.set("copies", metrics{"created": delivered + dropped + inFlight, "delivered": delivered, "dropped": dropped, "in_flight": inFlight})
	for _, reason := range dropReasons {
		m["drops."+reason] = r.countDrops(func(e *event) bool { return e.Reason == reason })
	}
	if n := r.countDrops(func(e *event) bool { return e.Reason == "mute" }); n > 0 {
		m["drops.mute"] = n
	}
	return envelopes
}
