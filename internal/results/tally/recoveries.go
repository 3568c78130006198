package tally

import "meshsim/scenarios"

// Recoveries has the slowest pass of each expectation that limits the time after a fault, by its name.
// It does not depend on the order of seeds.
type Recoveries map[string]Recovery

// Recovery is the time that an expectation took to hold after a fault.
type Recovery struct {
	TookNS int64
	Seed   uint64
}

// Add includes a run.
func (all *Recoveries) Add(seed uint64, r *scenarios.Result) {
	for _, e := range r.Expectations {
		followsFault := e.Form == "within" || e.Form == "settles"
		if !followsFault || e.Verdict != scenarios.Passed || e.TookAtLeast {
			continue
		}
		if *all == nil {
			*all = Recoveries{}
		}
		known, isKnown := (*all)[e.Name]
		winsTie := e.TookNS == known.TookNS && seed < known.Seed
		if !isKnown || e.TookNS > known.TookNS || winsTie {
			(*all)[e.Name] = Recovery{e.TookNS, seed}
		}
	}
}
