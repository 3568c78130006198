//go:build full

package recount

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
)

// In runners, all nodes but n0 and n1 move. Those two have a one-way cable.
const runners = `topology = { kind = "field", nodes = 6, area = "300m", range = "100m" }
node = [{ id = "n0", x = "0m", y = "0m" }, { id = "n1", x = "300m", y = "0m" }]
links = [{ from = "n1", to = "n0" }]
mobility = [{ kind = "random_waypoint", nodes = "n2..n5", speed = "90m/s", pause = "1s" }]
traffic = [{ rate = "1/s" }]
`

// mobility sets the metrics of a field. They ignore faults, so they follow from the scenario alone.
func (r *countedRun) mobility(m metrics) {
	if _, field := r.Topology.Kind.(schema.FieldTopology); !field {
		return
	}
	var lengths []int64
	for _, p := range r.mesh.Pairs() {
		if r.mesh.Sybil(r.mesh.Link(p.From, p.To)) {
			continue
		}
		contacts := slices.DeleteFunc(slices.Clone(r.mesh.Contacts), func(c world.Contact) bool { return c.From != p.From || c.To != p.To })
		if len(contacts) == 0 {
			contacts = []world.Contact{{End: clock.Never}}
		}
		for _, c := range contacts {
			if int64(c.End) > r.warmup && r.warmup <= r.end {
				lengths = append(lengths, min(int64(c.End), r.end)-max(int64(c.Start), r.warmup))
			}
		}
	}
	total, _ := sumAndMean(lengths)
	m.times("mobility.contact_ns", lengths, nil)
	var present int64
	for _, node := range r.mesh.Primary() {
		from, to := r.warmup, r.end
		if r.mesh.Present != nil {
			from, to = max(from, int64(r.mesh.Present[node].Start)), min(to, int64(r.mesh.Present[node].End))
		}
		present += max(to-from, 0)
	}
	m.set("mobility", metrics{"contacts": len(lengths), "degree.mean": ratio(2*total, present)})
}
