package meshtest_test

import (
	"fmt"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// exampleT stands in for the *testing.T of a test, and prints its failures.
type exampleT struct {
	rapid.TB
	failed bool
}

func (*exampleT) Helper()             {}
func (*exampleT) Name() string        { return "Example" }
func (*exampleT) Log(...any)          {}
func (*exampleT) Logf(string, ...any) {}
func (t *exampleT) Failed() bool      { return t.failed }

func (t *exampleT) Errorf(format string, args ...any) {
	fmt.Printf(format, args...)
	t.failed = true
}

// With shorter timers, link_state recovers within 5 s. To test your own routing, set NewPolicy or NewNode in the options.
func ExampleCheckRouting() {
	t := new(exampleT)
	meshtest.CheckRouting(t, scenarios.Options{}, meshtest.Promise{
		Nodes: 5, Recovery: 5 * time.Second, Paths: meshtest.Fastest,
		Configure: func(s *scenarios.Scenario) {
			s.Routing.Hello = 200 * time.Millisecond
			s.Routing.Advertise = time.Second
		},
	})
	fmt.Println("failed:", t.Failed())
	// Output:
	// failed: false
}

// Configure can select another strategy.
func ExampleCheckHopLimit() {
	t := new(exampleT)
	meshtest.CheckHopLimit(t, scenarios.Options{}, meshtest.Promise{
		Nodes: 5, Paths: meshtest.Fastest,
		Configure: func(s *scenarios.Scenario) { s.Routing.Strategy = "flood" },
	})
	fmt.Println("failed:", t.Failed())
	// Output:
	// failed: false
}

// The built-in rule trusts a peer for one truth, and blocks it for two lies. To test your own, set NewTrust in the options.
func ExampleCheckConvergence() {
	t := new(exampleT)
	meshtest.CheckConvergence(t, scenarios.Options{}, meshtest.Promise{Nodes: 4, Truths: 1, Lies: 2})
	fmt.Println("failed:", t.Failed())
	// Output:
	// failed: false
}

// Generators of rapid draw whole scenarios. What a property needs is added to them.
func ExampleScenarios() {
	lossy := rapid.Custom(func(t *rapid.T) *scenarios.Scenario {
		s := meshtest.Scenarios(meshtest.Limits{Nodes: 8, Lossy: true}).Draw(t, "scenario")
		s.Session.Enabled = true
		s.Expects = []schema.Expect{{Name: "sessions repeat what is lost", AtEnd: "traffic.delivery_ratio == 1"}}
		return s
	})
	s := lossy.Example(1)
	r, err := s.Run(scenarios.Options{})
	fmt.Println(r.Verdict, err)
	// Output:
	// passed <nil>
}
