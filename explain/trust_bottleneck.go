package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// usage is the load of a link, a store or the radio channel.
type usage struct {
	byType  map[string]int64 // bytes, messages or air time, respectively
	packets int64
	heldUp  int64 // messages that a store dropped
}

// usages follows the load of links, of stores, which have no peer, and of the channel, which is noPair.
type usages struct {
	by    map[subject]*usage
	types recent[trace.EnvelopeID, string]
}

func (u *usages) add(place subject, id trace.EnvelopeID, amount int64, heldUp bool) {
	use := u.by[place]
	if use == nil {
		use = &usage{byType: map[string]int64{}}
		u.by[place] = use
	}
	use.byType[cmp.Or(u.types.get(id), "other")] += amount
	use.packets++
	if heldUp {
		use.heldUp++
	}
}

func (u *usages) observe(e *trace.Event) {
	link, store := subject{e.Node, e.Peer}, subject{e.Node, sim.NoNode}
	switch dropped := e.Kind == trace.EnvelopeDropped; {
	case e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded:
		u.types.put(e.ID, e.Type)
	case e.Kind == trace.RadioFrame:
		u.add(noPair, e.ID, int64(e.Arrive.Sub(e.Start)), false)
	case e.Kind == trace.StorePut, dropped && e.Reason == trace.BufferFull:
		u.add(store, e.ID, 1, dropped)
	case e.Kind == trace.EnvelopeTransmitted:
		u.add(link, e.ID, e.Size, false)
	}
}

// through returns the load of a link, or of all links that share an uplink or downlink.
func (u *usages) through(full *world.Queue) *usage {
	matches := func(end, want sim.NodeID) bool { return end != sim.NoNode && (end == want || want == sim.NoNode) }
	sum := &usage{byType: map[string]int64{}}
	for link, use := range u.by {
		if matches(link.node, full.From) && matches(link.peer, full.To) {
			for name, bytes := range use.byType {
				sum.byType[name] += bytes
			}
		}
	}
	return sum
}

// fullest returns the store that dropped the most messages, and at least a quarter of its own; or noPair.
func (u *usages) fullest() subject {
	byNodes := func(a, b subject) int { return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.peer, b.peer)) }
	worst, most := noPair, int64(0)
	for _, place := range slices.SortedFunc(maps.Keys(u.by), byNodes) {
		if use := u.by[place]; use.heldUp > most && 4*use.heldUp >= use.packets {
			worst, most = place, use.heldUp
		}
	}
	return worst
}

// bottleneck names a full channel, link or store, and what fills it. It returns "" if there is none.
func (s *trustSurvey) bottleneck() string {
	metrics, place := s.world.Metrics(), s.usages.fullest()
	use := s.usages.by[place]
	link := s.world.FullestLink()
	var full string
	switch radio := metrics.Summary().Radio; {
	case radio != nil && radio.Busy.Max > validate.FullChannel:
		use = s.usages.by[noPair]
		full = fmt.Sprintf("the radio channel at %s was busy %s of the time", busiest(metrics.RadioDetails()), human.Percentage(radio.Busy.Max))
	case link != nil:
		use = s.usages.through(link)
		full = link.Name + " was full, which delayed or dropped its packets"
	case place == noPair:
		return ""
	default:
		full = fmt.Sprintf("the store of %s was full, and dropped %d of its messages", s.name(place.node), use.heldUp)
	}
	if len(use.byType) == 0 { // a stalled link has sent nothing
		return full
	}
	return full + "; " + use.describe(s.scenario)
}

// describe says what most of the load is.
func (u *usage) describe(s *schema.Scenario) string {
	var all, ofTrust float64
	types := slices.Sorted(maps.Keys(u.byType))
	for _, name := range types {
		all += float64(u.byType[name])
		if isOfTrust(name) {
			ofTrust += float64(u.byType[name])
		}
	}
	byLoad := func(a, b string) int { return cmp.Compare(u.byType[a], u.byType[b]) }
	if 2*ofTrust <= all {
		largest := slices.MaxFunc(types, byLoad)
		return fmt.Sprintf("%s is %s of its load", largest, human.Percentage(float64(u.byType[largest])/all))
	}
	text := fmt.Sprintf("trust and claims, mainly %s, are %s of its load", slices.MaxFunc(where(types, isOfTrust), byLoad), human.Percentage(ofTrust/all))
	if !effective.Paces(s) {
		text += "; " + pacingAdvice
	}
	return text
}

const pacingAdvice = "--set trust.pacing=true (the default) limits these messages"

// isOfTrust reports whether a type of message belongs to handshakes, trust or claims.
func isOfTrust(name string) bool {
	t := msgtype.Lookup(name)
	return t != nil && (t.Protocol == msgtype.CIP || t.Protocol == msgtype.LIP)
}
