package topology

import (
	"slices"

	"meshsim/netmodel/mobility"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// hearing gives each direction between two radios of a field its range. Nodes are positions.
type hearing struct {
	config radio.Config
	reach  int64 // topology.range, or 0
	seed   sim.Seed
	keys   []string
	radios []Transceiver
}

func (h *hearing) equal(other *hearing) bool {
	if h == nil || other == nil {
		return h == other
	}
	return h.config == other.config && h.reach == other.reach && h.seed == other.seed && slices.Equal(h.keys, other.keys) && slices.Equal(h.radios, other.radios)
}

// shadow returns the shadowing of a pair, which is the same in both directions.
func (h *hearing) shadow(a, b int) radio.Level {
	if h.config.PathLoss.Shadowing == 0 {
		return 0
	}
	first, second := min(h.keys[a], h.keys[b]), max(h.keys[a], h.keys[b])
	return h.config.PathLoss.Shadow(h.seed.Stream("radio/"+first+"-"+second+"/shadow").Draw(sim.Key{}, 0))
}

// rangeOf returns the distance up to which one node hears another, or −1 if it never does.
func (h *hearing) rangeOf(from, to int) int64 {
	budget := radiated(h.radios[from], h.radios[to]) - h.config.Sensitivity
	if !h.radios[from].Radio || !h.radios[to].Radio || budget < 0 {
		return -1
	}
	return h.rangeFor(budget - h.shadow(from, to))
}

// rangeFor returns the distance at which the path loss, without shadowing, uses up a link budget.
func (h *hearing) rangeFor(budget radio.Level) int64 {
	if h.reach > 0 && budget == h.config.Power-h.config.Sensitivity {
		return h.reach // exactly, although loss_1m was rounded
	}
	return h.config.PathLoss.Range(budget)
}

// maxRange returns an upper bound of rangeOf.
func (h *hearing) maxRange() int64 {
	sender, receiver := h.radios[0], h.radios[0]
	for _, r := range h.radios {
		if r.Power+r.Gain > sender.Power+sender.Gain {
			sender = r
		}
		if r.Gain > receiver.Gain {
			receiver = r
		}
	}
	return max(h.reach, h.config.PathLoss.Range(radiated(sender, receiver)-h.config.Sensitivity+h.config.PathLoss.MaxShadow()))
}

// ranges returns the greatest range in the field, and the range of each direction. The latter is nil
// without radios, since all ranges are then equal.
func (f *fieldBuilder) ranges() (most int64, of func(from, to int) int64) {
	if f.radio == nil {
		return int64(f.Range), nil
	}
	f.hearing = &hearing{*f.radio, int64(f.Range), f.Scenario.Seed, f.Keys(), f.transceivers()}
	return f.hearing.maxRange(), f.hearing.rangeOf
}

// maxCandidates limits the pairs of radios that the search for links examines.
const maxCandidates = 50_000_000

// refuseSearch reports an error if too many pairs are within the greatest range. The limit on links
// doesn't cover this, because one strong radio widens the search around all the others.
func (f *fieldBuilder) refuseSearch(points []mobility.Point, most int64) bool {
	if n := int64(len(points)); f.radio == nil || most == int64(f.Range) || n*(n-1)/2 <= maxCandidates {
		return false
	}
	pairs := 0
	for range mobility.Near(points, most) {
		if pairs++; pairs > maxCandidates {
			f.Add("radio", nil, "reaches %s with the highest power, gain and shadowing, and more than %d pairs of nodes are about that close; "+
				"reduce these, use fewer nodes, or give a strong radio its links with path_loss in [[links]]",
				schema.FormatDistance(schema.Distance(most-most%mobility.Metre)), maxCandidates)
			return true
		}
	}
	return false
}
