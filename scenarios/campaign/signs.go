package campaign

import (
	"slices"

	"meshsim/explain/liveness"
	"meshsim/explain/weakdisk"
	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// signsOfCase names the signs of a case whose main failure is an expectation that fails after the faults of hosts.
// Other cases have none.
func (c *Campaign) signsOfCase(ran *Case) []string {
	r := ran.Result
	if r == nil || len(r.Failures) == 0 || len(oracle.FatalFailures(r)) > 0 || !liveness.Applies((*schema.Scenario)(ran.Scenario), r.Failures[0].At) {
		return nil
	}
	signs, _ := signsOf((*schema.Scenario)(ran.Scenario), c.Stop) // after Stop, the failure still counts
	return signs
}

// signsOf names the signs of a scenario's hosts.
func signsOf(s *schema.Scenario, stop func() bool) ([]string, error) {
	signs, err := liveness.Find(s, scenarios.Options{Stop: stop, OutcomeOnly: true, NoDigest: true})
	if err != nil {
		return nil, err
	}
	return signs.Names(), nil
}

// safeOnExt4 reports whether a seed has failed only because its disks are weaker than ext4.
func (c *Campaign) safeOnExt4(o *seedResult) bool {
	byOracle := o.failed.ID.Kind == failure.Oracle // the reruns don't check those
	return o.failed.Signature != "" && !byOracle && needsWeakDisk(o.scenario, c.Stop)
}

func needsWeakDisk(s *schema.Scenario, stop func() bool) bool {
	return weakdisk.Needed(s, scenarios.Options{Stop: stop, NoDigest: true})
}

// mergeAlike adds each failure to the first one that has its signature and shares a sign with it. The failures
// must be sorted by their first seed, so that the result doesn't depend on the number of workers.
func mergeAlike(all []Failure) []Failure {
	merged := all[:0]
	for _, f := range all {
		i := slices.IndexFunc(merged, func(m Failure) bool {
			sameCause := m.SafeOnExt4 == f.SafeOnExt4 && m.Attack.alike(f.Attack)
			return m.Signature == f.Signature && sameCause && liveness.Alike(m.Signs, f.Signs)
		})
		if i < 0 {
			merged = append(merged, f)
			continue
		}
		m := &merged[i]
		m.Count, m.Seeds = m.Count+f.Count, append(m.Seeds, f.Seeds...)
		slices.Sort(m.Seeds)
	}
	return merged
}
