package campaign

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"meshsim/fuzz/nemesis"
	"meshsim/internal/text/human"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// AttackReport says what the generated adversaries of a campaign covered. It counts seeds.
type AttackReport struct {
	Seeds  int `json:"seeds"`
	Active int `json:"active"` // an adversary misbehaved, whether or not that did any harm

	Generated map[string]int `json:"generated"` // by behaviour, including those with no seed
	Acted     map[string]int `json:"acted"`     // by behaviour
	Attackers map[string]int `json:"attackers"` // by the nodes in active attacks

	// Tested counts, for each expectation, the seeds in which it passed or failed under an active attack.
	// An invariant is listed only if it was vacuous in some run.
	Tested map[string]int `json:"tested"`

	reported map[string]bool // the checks that stay in Tested
	gap      string          // why the attacks can't support a pass, or ""
	scenario *schema.Scenario
}

func newAttackReport(s *schema.Scenario) *AttackReport {
	r := &AttackReport{
		Generated: map[string]int{}, Acted: map[string]int{}, Attackers: map[string]int{}, Tested: map[string]int{},
		reported: map[string]bool{}, scenario: s,
	}
	for _, name := range nemesis.Behaviours(s) {
		r.Generated[name] = 0
	}
	return r
}

func (r *AttackReport) add(other *AttackReport) {
	r.Seeds += other.Seeds
	r.Active += other.Active
	for name, n := range other.Generated {
		r.Generated[name] += n
		r.Acted[name] += other.Acted[name]
	}
	for name, n := range other.Tested {
		r.Tested[name] += n
	}
	for id, n := range other.Attackers {
		r.Attackers[id] += n
	}
	maps.Copy(r.reported, other.reported)
}

// finish completes the report after the last run.
func (r *AttackReport) finish() {
	maps.DeleteFunc(r.Tested, func(name string, _ int) bool { return !r.reported[name] })
	r.gap = r.findGap()
}

func (r *AttackReport) findGap() string {
	if r.Active == 0 {
		return "no generated adversary had a chance to misbehave, so nothing was tested"
	}
	hasOwnChecks := len(r.scenario.Expects) > 0 || r.scenario.History != nil || assemble.Describe(r.scenario).AddsChecks
	if !hasOwnChecks {
		return "the scenario has no [[expect]], so no attack could fail it"
	}
	for _, name := range slices.Sorted(maps.Keys(r.Tested)) {
		if r.Tested[name] == 0 {
			return fmt.Sprintf("no attack tested %s; run more seeds, or give the adversaries something to act on (docs/trust/attacks-and-defences.md)", name)
		}
	}
	return ""
}

// Summary describes the coverage in a few lines.
func (r *AttackReport) Summary() []string {
	if r.Seeds == 0 {
		return nil
	}
	lines := []string{fmt.Sprintf("%d of %s had an active attack, by %s in all",
		r.Active, human.PlainPlural(r.Seeds, "seed", "seeds"), human.PlainPlural(len(r.Attackers), "node", "different nodes"))}
	list := func(label string, items []string) {
		if len(items) > 0 {
			lines = append(lines, label+": "+strings.Join(items, ", "))
		}
	}
	var idle, missing, rare []string
	for _, name := range slices.Sorted(maps.Keys(r.Generated)) {
		if r.Generated[name] == 0 {
			missing = append(missing, name)
		} else if r.Acted[name] == 0 {
			idle = append(idle, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Tested)) {
		if n := r.Tested[name]; n < r.Active {
			rare = append(rare, fmt.Sprintf("%s (%d)", name, n))
		}
	}
	list("never acted", idle)
	list("never generated (too few seeds, or invalid here)", missing)
	list("tested in fewer seeds", rare)
	if r.scenario == nil { // the report was read from JSON
		return lines
	}
	if len(r.scenario.Adversaries) > 0 {
		lines = append(lines, "the generated adversaries replaced the scenario's own")
	}
	if hasCustomMessages(r.scenario) {
		lines = append(lines, "custom code stays honest: only the built-in parts of its nodes misbehave")
	}
	return lines
}

// hasCustomMessages reports whether users' code may send messages, which no behaviour can forge.
func hasCustomMessages(s *schema.Scenario) bool {
	programs, _ := assemble.Programs(s) // the scenario has run
	hasGoCode := assemble.Describe(s).SendsMessages
	return hasGoCode || len(programs) > 0 || assemble.HasHosts(s)
}
