package swarm

import (
	"slices"

	"meshsim/sim"
)

// Full-size scenarios and rare presets are too costly to pair with every factor. They go into the
// large scenarios whose rows have room for them once the design is complete.

// fullSizePerPeriod is the minimum number of full-size scenarios among Period consecutive seeds.
const fullSizePerPeriod = 11

// fullSizeNeeds excludes the features that limit the number of nodes, or never let the links settle.
var fullSizeNeeds = []condition{
	without("topology.kind"), without("topology.kind/static", "full"),
	without("mesh.signatures=ed25519"), without("adversary.rejoin_after"),
}

// fullSizeRadioNeeds excludes the features with timers of a second or less, since a slow radio may
// need an hour to converge.
var fullSizeRadioNeeds = []condition{without("session.enabled"), without("adversary.behaviour/deception")}

// rarePresetNeeds describes a wired row that can take a radio without losing a feature.
var rarePresetNeeds = []condition{
	without("radio"), without("plain"), without("fault.link_set.set.queue"),
	without("radio.bitrate"), without("radio.lora.sf"),
}

// placeExtras gives radios to the emptiest wired rows, one for each rare preset, and finds the rows
// that can be full-size.
func (d *design) placeExtras() {
	wired := d.seedsAllowing(rarePresetNeeds)
	slices.SortStableFunc(wired, func(a, b sim.Seed) int { return d.row(a, 0).pinned - d.row(b, 0).pinned })
	d.rarePresetSeeds = wired[:len(RarePresets)]
	for _, seed := range d.rarePresetSeeds {
		r := d.row(seed, 0)
		r.cells = d.restricted(r.cells, rarePresetNeeds)
		r.cells[d.index["radio"]] = onIf(true)
	}
	for seed := range sim.Seed(Period) {
		if !slices.Contains(d.fullSizeCells(seed), 0) {
			d.fullSizeSeeds = append(d.fullSizeSeeds, seed)
		}
	}
}

// seedsAllowing returns the seeds of the first period whose large scenarios can meet the conditions.
func (d *design) seedsAllowing(needs []condition) (seeds []sim.Seed) {
	for seed := range sim.Seed(Period) {
		if !slices.Contains(d.restricted(d.row(seed, 0).cells, needs), 0) {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// restricted returns a copy of the cells with only the levels that meet the conditions.
func (d *design) restricted(cells []levels, needs []condition) []levels {
	cells = slices.Clone(cells)
	for _, c := range needs {
		p := d.pinFor(c)
		cells[p.factor] &= p.levels
	}
	return cells
}

// fullSizeCells restricts a seed's row to what a full-size scenario allows, which may leave a cell
// empty. It prefers the strategies that learn routes.
func (d *design) fullSizeCells(seed sim.Seed) []levels {
	g, cells := generator{seed}, d.restricted(d.row(seed, 0).cells, fullSizeNeeds)
	if cells[d.index["radio"]] != off {
		cells = d.restricted(cells, fullSizeRadioNeeds)
	}
	learning := d.restricted(cells, []condition{with("routing.strategy", "link_state", "distance_vector")})
	if g.on("full size/learning", 70) && !slices.Contains(learning, 0) {
		return learning
	}
	return cells
}

// FullSize reports whether the large scenario of a seed is full-size: it has 40 to 50 nodes, and runs
// long enough after its faults for routes to converge.
func FullSize(seed sim.Seed) bool {
	candidates := theDesign().fullSizeSeeds
	i := slices.Index(candidates, seed%Period)
	// The cycle is one shorter than the list, so that each period selects other rows.
	cycle := sim.Seed(len(candidates) - 1)
	return i >= 0 && (seed/Period+sim.Seed(i))%cycle*fullSizePerPeriod%cycle < fullSizePerPeriod
}

// rarePreset returns the rare preset of a seed's large scenario, or "".
func rarePreset(seed sim.Seed) string {
	if i := slices.Index(theDesign().rarePresetSeeds, seed%Period); i >= 0 {
		return RarePresets[i]
	}
	return ""
}
