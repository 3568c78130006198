package world

import (
	"iter"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace/forecast"
)

// maxOmitted is the number of omitted arrivals in the future after which a preview gives up.
const maxOmitted = 1 << 10

// Preview yields the messages of a node that states facts in turn, as forecast.Schedule describes.
// It must not be called on an entry that runs.
func (m *Messages) Preview(origin sim.NodeID, facts []int, now clock.Time) iter.Seq[forecast.Message] {
	return func(yield func(forecast.Message) bool) { m.preview(origin, facts, now, yield) }
}

func (m *Messages) preview(origin sim.NodeID, facts []int, now clock.Time, yield func(forecast.Message) bool) {
	i := slices.Index(m.From, origin)
	if i < 0 {
		return
	}
	if m.sources == nil {
		m.To.prepare(m.Seed, m.Name, m.Keys)
		m.prepare()
	}
	receivers := len(m.To.Nodes)
	if slices.Contains(m.To.Nodes, origin) {
		receivers--
	}
	src, omitted := m.sources[i], 0
	toCome := map[forecast.Message]bool{} // without their times
	for m.hasNext(&src) && len(toCome) < receivers*len(facts) && omitted < maxOmitted {
		fact, due := facts[src.turn%uint64(len(facts))], src.next
		destinations := m.skipArrival(origin, &src)
		if destinations == nil && due > now {
			omitted++
		}
		for _, to := range destinations {
			if due > now {
				toCome[forecast.Message{To: to, Fact: fact}] = true
			}
			if !yield(forecast.Message{To: to, Fact: fact, Due: due}) {
				return
			}
		}
	}
}

// skipArrival advances a source without sending, and returns the destinations of that arrival. It returns
// nil if any of its messages is omitted, because only a run knows their order.
func (m *Messages) skipArrival(origin sim.NodeID, src *messageSource) (destinations []sim.NodeID) {
	omits := false
	m.To.each(origin, src.key, src.turn, func(to sim.NodeID, _ sim.Key) {
		destinations = append(destinations, to)
		omits = omits || m.Omit != nil && m.Omit(origin, src.sent)
		src.sent++
	})
	src.turn++
	m.advance(src)
	if omits {
		return nil
	}
	return destinations
}
