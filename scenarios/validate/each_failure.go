package validate

import (
	"fmt"
	"slices"

	"meshsim/internal/text/human"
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
	if table.Until != 0 && (table.Until <= table.At || table.Until >= s.Duration) && !r.Touches("each_failure.at", "duration") {
		r.Add("each_failure.until", table.Until, "is not between the failure and the end of the run; allowed: more than %s and less than %s",
			schema.FormatDuration(table.At), schema.FormatDuration(s.Duration))
	}
	if i := slices.IndexFunc(s.Faults, schema.Fault.IsOfFailure); i >= 0 {
		r.Add(schema.ElementPath("fault", i)+".name", s.Faults[i].Name, "is the name of the fault that [each_failure] adds; choose another")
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
	checkFailureMembers(table, r, m)
	if r.ErrorCount() > 0 {
		return nil
	}
	failures := m.SelectedFailures(table)
	if len(failures) == 0 {
		r.Add("each_failure", nil, "selects no link and no node")
		return nil
	}
	if pairs := table.Pairs(len(failures)); pairs > maxFailurePairs {
		r.Add("each_failure.at_once", table.AtOnce, "gives %s pairs; allowed: at most %s; select fewer links and nodes",
			human.Count(int64(pairs)), human.Count(maxFailurePairs))
		return nil
	}
	return s.WithFailure(failures[0].Faults...)
}

// maxFailurePairs allows the pairs of about 300 links and nodes.
const maxFailurePairs = 50_000

// checkFailureMembers checks the links and nodes that the table names.
func checkFailureMembers(table *schema.EachFailure, r *schema.Report, m *topology.Mesh) {
	const lonely = `is empty, and %s is omitted; set that to "*" to test them all, or to [] to test only groups`
	if table.Nodes != nil && len(table.Nodes) == 0 && table.Links == nil && !r.Touches("each_failure.links") {
		r.Add("each_failure.nodes", table.Nodes, lonely, "links")
	}
	if table.Links != nil && len(table.Links) == 0 && table.Nodes == nil && !r.Touches("each_failure.nodes") {
		r.Add("each_failure.links", table.Links, lonely, "nodes")
	}
	m.CheckNodes(r, "each_failure.nodes", table.Nodes)
	links, isInverted := schema.Excepted(table.Links)
	if !isInverted {
		links = table.Links
	}
	m.CheckSingleLinks(r, "each_failure.links", links)
	m.CheckFailureGroups(r, table)
	for i, name := range table.MayCutOff {
		if _, isNode := m.Lookup(name); !isNode && !m.NodesOpen && !r.Touches("each_failure.may_cut_off") {
			r.Add(schema.ElementPath("each_failure.may_cut_off", i), name, "is not a node%s", m.Suggest(name))
		}
	}
}

func dependsOnRandomAdversaries(s *schema.Scenario, nodes schema.NodeList) bool {
	namesRoles := slices.Contains(nodes, schema.Honest) || slices.Contains(nodes, schema.Adversaries)
	return namesRoles && slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return schema.HasRandom(a.Nodes.Names()) })
}

// SeveralFailuresError refuses to make one run of a scenario that stands for several.
type SeveralFailuresError struct {
	runs    int
	example string // an override that picks one
}

func (e SeveralFailuresError) Error() string {
	return fmt.Sprintf(`[each_failure] asks for %d runs, but this makes only one; pick a failure, as in --set %s (in Go, scenarios.WithSet), `+
		`or test them all with "meshsim run"`, e.runs, shell.Quote(e.example))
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
	failures := m.SelectedFailures(s.EachFailure)
	if n := len(failures); n > 1 {
		return nil, SeveralFailuresError{n + s.EachFailure.Pairs(n), failures[n-1].Override()}
	}
	return failures[0].In(s), nil
}

// WithOnlyFailure is OneRun for callers that report errors and several failures later; it then returns s itself.
// Call it after all overrides, which must not see the failure as a fault.
func WithOnlyFailure(s *schema.Scenario) *schema.Scenario {
	if one, err := OneRun(s); err == nil {
		return one
	}
	return s
}

// AllRuns returns the scenario of each run that s stands for. That is s itself, unless it has [each_failure].
func AllRuns(s *schema.Scenario) ([]*schema.Scenario, error) {
	if s.EachFailure == nil {
		return []*schema.Scenario{s}, nil
	}
	if _, err := Runnable(s, nil); err != nil {
		return nil, err
	}
	failures, err := topology.FailuresOf(s)
	runs := make([]*schema.Scenario, len(failures))
	for i, f := range failures {
		runs[i] = f.In(s)
	}
	return runs, err
}
