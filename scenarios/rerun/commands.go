package rerun

import (
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// ScenarioOf returns the scenario of a trace, with Options.Exec applied if it has commands. Unlike other
// programs, they have no recorded responses, so a rerun must start them.
// If an embedded file no longer gives the recorded network, the error wraps an EngineError.
func ScenarioOf(h trace.Header, o scenarios.Options) (*schema.Scenario, error) {
	s, err := load.FromTrace(h)
	if err == nil && cmdspec.Any(s) {
		rules := &s.Origin().Exec
		rules.Allow, rules.Dir = o.Exec.Allow, o.Exec.Dir
	}
	if hasChangedNetwork(h, s, err) {
		return nil, ChangedNetworkError{EngineError{h.Engine}}
	}
	return s, err
}

// ChangedBinaries returns a note for each binary of a scenario with commands whose hash is not the recorded one.
func ChangedBinaries(s *schema.Scenario, recorded map[string]string) (notes []string) {
	if !cmdspec.Any(s) {
		return nil
	}
	now := assemble.ProgramFiles(s)
	for _, name := range schema.SortedKeys(recorded) {
		if sum, used := now[name]; used && sum != recorded[name] {
			notes = append(notes, name+" has changed since this run was recorded")
		}
	}
	return notes
}

// withNotes adds notes to a result, which may be nil.
func (r *Replayed) withNotes(notes ...string) *Replayed {
	if r != nil && len(notes) > 0 {
		r.Note = strings.TrimPrefix(r.Note+"; "+strings.Join(notes, "; "), "; ")
	}
	return r
}
