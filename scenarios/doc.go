// Package scenarios loads and runs simulations of meshes.
//
//   - [Load] reads a [Scenario] from a TOML file or the built-in library. [WithSeed] and [WithSet]
//     override its values. To write one as a Go literal, use the types of [meshsim/scenarios/schema].
//   - [Scenario.Run] returns a [Result] with the verdict and metrics; [run.Result] lists its fields.
//   - [Options] adds your own nodes, trust rules and checks to a run; [assemble.Options] lists its fields.
//   - [Scenario.Inspect] shows the state of the nodes at a given time.
//
// For example:
//
//	s, err := scenarios.Load(nil, "turncoat", scenarios.WithSeed(7))
//	…
//	result, err := s.Run(scenarios.Options{})
//
// Package [meshsim/scenarios/campaign] runs a scenario many times to find failures, and
// [meshsim/scenarios/rerun] repeats a run with a change.
//
// # The packages below
//
// A scenario is described by schema, and read from a file or the library. Then topology builds its graph,
// validate checks it, assemble configures a world, world steps it, and run judges it. The packages program and
// hosting connect code that runs outside the simulator. docs/dev/architecture.md shows the way of a run.
//
// # Depending on meshsim
//
// The module path meshsim is not a URL, so a module that imports it needs a replace directive; see
// docs/code/write-go-nodes.md. "go install PATH@latest" can't install such a module, because it refuses replace
// directives. Build from a checkout instead.
//
// A program that follows the user docs of the last release keeps working, or CHANGELOG.md has its
// upgrade step. Names that those docs don't show may change; see docs/spec/compatibility.md.
//
// # Reading the API
//
// Several types of this package are defined in others, so "go doc" shows their fields there:
//
//	go doc meshsim/scenarios.Scenario          loading and running
//	go doc meshsim/scenarios/schema.Scenario   the fields of a scenario
//	go doc meshsim/scenarios/assemble.Options  the options of a run
//	go doc meshsim/scenarios/run.Result        its result
package scenarios
