// Package scenarios loads and runs simulations of meshes.
//
//   - [Load] reads a [Scenario] from a TOML file or the built-in [Library]. [WithSeed] and [WithSet]
//     override its values. To write one as a Go literal, use the types of [meshsim/scenarios/schema].
//   - [Scenario.Run] returns a [Result] with the verdict and metrics; [run.Result] lists its fields.
//   - [Options] adds your own nodes, trust rules and checks to a run; [build.Options] lists its fields.
//   - [Scenario.Inspect] shows the state of the nodes at a given time.
//
// For example:
//
//	s, err := scenarios.Load(nil, "partition-heals", scenarios.WithSeed(7))
//	…
//	result, err := s.Run(scenarios.Options{})
//
// Package [meshsim/scenarios/campaign] runs a scenario many times to find failures, and
// [meshsim/scenarios/rerun] repeats a run to explain it.
//
// # Depending on meshsim
//
// The module path meshsim is not a URL, so a module that imports it needs a replace directive; see
// docs/go.md. "go install PATH@latest" can't install such a module, because it refuses replace
// directives. Build from a checkout instead.
//
// Across versions, a struct that == can compare stays comparable. .ci/compat/breaks.txt lists the
// few exceptions.
//
// # Deprecated names
//
// Most names in the index are aliases for names that moved, nearly all to package schema. They keep
// working, but new code needs none of them, and "go fix" replaces them. To skip them, read these
// instead of "go doc -all":
//
//	go doc meshsim/scenarios.Scenario          loading and running
//	go doc meshsim/scenarios/schema.Scenario   the fields of a scenario
//	go doc meshsim/scenarios/build.Options     the options of a run
//	go doc meshsim/scenarios/run.Result        its result
package scenarios
