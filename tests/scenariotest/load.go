package scenariotest

import (
	"strings"
	"testing/fstest"

	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// TestingT is what testing.T, testing.B and rapid.T have in common.
type TestingT interface {
	Errorf(format string, args ...any)
	FailNow()
}

func must[T any](t TestingT, v T, err error) T {
	if h, ok := t.(interface{ Helper() }); ok {
		h.Helper()
	}
	if err != nil {
		t.Errorf("%v", err)
		t.FailNow()
	}
	return v
}

// Files is a folder with these files: names and contents in turn.
func Files(files ...string) fstest.MapFS {
	fsys := fstest.MapFS{}
	for i := 0; i < len(files); i += 2 {
		fsys[files[i]] = &fstest.MapFile{Data: []byte(files[i+1])}
	}
	return fsys
}

// Graph is the mesh of a scenario, also as a graph.
func Graph(t TestingT, s *schema.Scenario) (*scenarios.Mesh, *graph.Graph) {
	m, err := topology.New(s)
	must(t, m, err)
	g, err := m.Graph()
	return m, must(t, g, err)
}

// Arrows writes the links of a mesh as one line, such as "n0>n1 n1>n0".
func Arrows(m *scenarios.Mesh) string {
	var all []string
	for _, l := range m.Links {
		all = append(all, m.Nodes[l.From].ID+">"+m.Nodes[l.To].ID)
	}
	return strings.Join(all, " ")
}

// Warnings are those of a scenario, one a line.
func Warnings(s *schema.Scenario) string {
	var lines []string
	for _, w := range run.InputWarnings(s) {
		lines = append(lines, w.String())
	}
	return strings.Join(lines, "\n")
}

// Load is a built-in scenario, or one of a file.
func Load(t TestingT, name string, options ...schema.Option) *schema.Scenario {
	s, err := load.File(nil, name, options...)
	return must(t, s, err)
}

// Reread writes a scenario in its self-contained form, and loads that.
func Reread(t TestingT, s *schema.Scenario, options ...schema.Option) *schema.Scenario {
	whole, err := assemble.SelfContained(s)
	text := must(t, whole, err).TOML()
	again, err := load.Bytes(text, "whole.toml", options...)
	if err != nil {
		t.Errorf("%v in:\n%s", err, text)
		t.FailNow()
	}
	return again
}

// Run runs a scenario, which must keep all invariants, and check them.
func Run(t TestingT, s *schema.Scenario, o scenarios.Options) *scenarios.Result {
	result, err := run.Run(s, o)
	must(t, result, err)
	for _, i := range result.Invariants {
		if i.Verdict != scenarios.Passed {
			t.Errorf("%s: %s %s", i.Name, i.Verdict, i.Detail)
			t.FailNow()
		}
	}
	if result.Invariants[0].Evaluations == 0 {
		t.Errorf("no invariant was checked")
		t.FailNow()
	}
	return result
}

// Events runs a text with overrides and returns its result and all events.
func Events(t TestingT, text string, set ...string) (*scenarios.Result, []trace.Event) {
	s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(set...))
	must(t, s, err)
	record := &analysis.Recording{}
	return Run(t, s, scenarios.Options{Sinks: []trace.Sink{record}}), record.Events
}

// World is the world of a scenario at time 0, for tests that run it in steps.
func World(t TestingT, s *schema.Scenario, o scenarios.Options) *world.World {
	w, err := run.World(s, o)
	return must(t, w, err)
}

// MeasuredWarnings returns the texts of the warnings that follow from a run's measurements.
func MeasuredWarnings(r *scenarios.Result) (texts []string) {
	for _, w := range run.Measured(r.AllWarnings) {
		texts = append(texts, w.Text)
	}
	return texts
}
