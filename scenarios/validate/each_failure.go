package validate

import (
	"fmt"
	"slices"

	"meshsim/internal/text/shell"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// checkEachFailure checks the table [each_failure], and returns the run with its first failure. All other checks apply to
// that run. It returns nil if there is none.
func checkEachFailure(s *schema.Scenario, r *schema.Report, m *topology.Mesh) *schema.Scenario {
	table := s.EachFailure
	if table.At >= s.Duration && !r.Touches("each_failure.at", "duration") {
		r.Add("each_failure.at", table.At, "is not before the end of the run; allowed: less than %s", schema.FormatDuration(s.Duration))
	}
	if i := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == schema.FailureFault }); i >= 0 {
		r.Add(schema.ElementPath("fault", i)+".name", schema.FailureFault, "is the name of the fault that [each_failure] adds; choose another")
	}
	if schema.HasRandom(table.Nodes) {
		r.Add("each_failure.nodes", table.Nodes, "can't be random; omit it to test all nodes")
	}
	if dependsOnRandomAdversaries(s, table.Nodes) {
		r.Add("each_failure.nodes", table.Nodes, "would differ between seeds, because adversaries are drawn at random; name the nodes")
	}
	if learning := 2 * s.Routing.Hello; s.Routing.Learns() && table.At < learning && learning < s.Duration {
		r.Add("each_failure.at", table.At, "is before nodes have learnt their routes, so no failover would be tested; allowed: at least %s",
			schema.FormatDuration(learning))
	}
	m.CheckNodes(r, "each_failure.nodes", table.Nodes)
	links, isInverted := schema.Excepted(table.Links)
	if !isInverted {
		links = table.Links
	}
	m.CheckLinks(r, "each_failure.links", schema.LinkSet(links))
	if r.ErrorCount() > 0 {
		return nil
	}
	failures := m.SingleFailures(table)
	if len(failures) == 0 {
		r.Add("each_failure", nil, "selects no link and no node")
		return nil
	}
	return s.WithFailure(failures[0].Fault)
}

func dependsOnRandomAdversaries(s *schema.Scenario, nodes schema.NodeList) bool {
	namesRoles := slices.Contains(nodes, schema.Honest) || slices.Contains(nodes, schema.Adversaries)
	return namesRoles && slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return schema.HasRandom(a.Nodes.Names()) })
}

// SeveralFailuresError refuses to make one run of a scenario that stands for several.
type SeveralFailuresError struct{ Failures []topology.SingleFailure }

func (e SeveralFailuresError) Error() string {
	example := e.Failures[len(e.Failures)-1].Override
	return fmt.Sprintf(`[each_failure] asks for %d runs, but this makes only one; pick a failure, as in --set %s (in Go, scenarios.WithSet), `+
		`or test them all with "meshsim run"`, len(e.Failures), shell.Quote(example))
}

// OneRun returns the scenario of the only run that s stands for. That is s itself, unless it has [each_failure].
// If the table selects several failures, the error is a SeveralFailuresError.
func OneRun(s *schema.Scenario) (*schema.Scenario, error) {
	if s.EachFailure == nil {
		return s, nil
	}
	m, err := Runnable(s, nil)
	if err != nil {
		return nil, err
	}
	failures := m.SingleFailures(s.EachFailure)
	if len(failures) > 1 {
		return nil, SeveralFailuresError{failures}
	}
	return s.WithFailure(failures[0].Fault), nil
}

// WithOnlyFailure is OneRun for callers that report errors and several failures later; it then returns s itself.
// Call it after all overrides, which must not see the failure as a fault.
func WithOnlyFailure(s *schema.Scenario) *schema.Scenario {
	if one, err := OneRun(s); err == nil {
		return one
	}
	return s
}
