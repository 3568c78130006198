package tally

import (
	"fmt"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// Recoveries has the slowest pass of each expectation that limits the time after a fault, by its name.
// It does not depend on the order of seeds.
type Recoveries map[string]Recovery

// Recovery is the time that an expectation took to hold after a fault.
type Recovery struct {
	TookNS int64
	Seed   uint64
	Fault  string // with after = "*": describes the one that it followed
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
			(*all)[e.Name] = Recovery{TookNS: e.TookNS, Seed: seed, Fault: describeFault(r, e.Fault)}
		}
	}
}

func describeFault(r *scenarios.Result, fault string) string {
	for _, f := range r.Faults {
		if f.Name == fault {
			return fmt.Sprintf("the %s %q from %s", f.Kind, f.Name, schema.FormatDuration(time.Duration(f.AtNS)))
		}
	}
	return ""
}
