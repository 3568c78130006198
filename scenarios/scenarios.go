package scenarios

import (
	"io/fs"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Scenario describes one run completely; schema.Scenario has its fields.
type Scenario schema.Scenario

// Types that callers of this package need besides Scenario.
type (
	// Code is the Go code of a scenario's nodes; see WithNodes.
	Code = assemble.Code
	// Crash is the error of a run that ended in a panic.
	Crash = run.Crash
	// Mesh is the graph of a scenario: nodes by number, and links.
	Mesh = topology.Mesh
	// Snapshot is the state of a mesh at some time of a run.
	Snapshot = run.Snapshot
	// Option changes what Load reads: WithSeed, WithSet, WithNodes.
	Option = schema.Option
)

// Options are what may differ between runs of one scenario, such as its Go code and the sinks of its events.
// The fields are those of [assemble.Options]:
//
//	go doc meshsim/scenarios/assemble.Options
type Options = assemble.Options

// Result is the outcome of a run: its verdict, metrics and digest. The fields are those of [run.Result]:
//
//	go doc meshsim/scenarios/run.Result
type Result = run.Result

// Verdicts of a run and of its expectations.
const (
	Passed  = run.Passed
	Failed  = run.Failed
	Vacuous = run.Vacuous // never evaluated, or a ratio with denominator 0, so that it proves nothing
)

// Engine is the version of everything that determines what happens in a run.
// A new engine version may change the digests of some runs.
const Engine = run.Engine

// The values of Options.Processes; see assemble.Processes.
const (
	SeparateProcesses = assemble.SeparateProcesses // package-level variables start afresh in each run
	SharedProcess     = assemble.SharedProcess     // hosts share variables with the caller
)

// Load reads the scenario file name from fsys; nil means the disk. If there is no such file
// and name is not a path, it loads the built-in scenario of that name. Options override
// the file. The error is of type schema.Errors and has all problems, sorted by line.
func Load(fsys fs.FS, name string, options ...Option) (*Scenario, error) {
	s, err := load.File(fsys, name, options...)
	return (*Scenario)(s), err
}

// LoadBytes is Load for a text of at most 16 MiB. name appears in messages, and the files
// that the scenario names are read from the disk, relative to it.
func LoadBytes(text []byte, name string, options ...Option) (*Scenario, error) {
	s, err := load.Bytes(text, name, options...)
	return (*Scenario)(s), err
}

// WithSeed sets the seed, like --seed.
func WithSeed(seed sim.Seed) Option { return schema.WithSeed(seed) }

// WithSet applies expressions KEY=VALUE in order, like --set. VALUE is TOML, or a plain
// string if it does not parse. Entries of arrays are written fault[0].at.
func WithSet(expressions ...string) Option { return schema.WithSet(expressions...) }

// WithNodes lets the scenario's nodes run the Go code of the options NewPolicy, NewProtocols, NewTrust, NewNode and Hosts,
// in every run and wherever the scenario goes: in Inspect, and in packages campaign and rerun.
func WithNodes(o Options) Option { return schema.WithCode(o.Code()) }

// Run runs the scenario to its end and judges it. It returns an error if the scenario
// can't run or the trace can't be written. A failed expectation is not an error; it is in
// the Result.
func (s *Scenario) Run(o Options) (*Result, error) { return run.Run((*schema.Scenario)(s), o) }

// Inspect runs the scenario up to and including time t, and returns the state of the
// mesh. ids selects the nodes to describe; without any, it describes all.
func (s *Scenario) Inspect(t schema.Duration, ids []string, o Options) (*Snapshot, error) {
	return run.Inspect((*schema.Scenario)(s), t, ids, o)
}

// With returns a copy of the scenario with the options applied. Its problems have no line numbers.
func (s *Scenario) With(options ...Option) (*Scenario, error) {
	changed, err := load.With((*schema.Scenario)(s), options...)
	return (*Scenario)(changed), err
}

// Mesh resolves the nodes and links of the scenario. The error is of type schema.Errors.
func (s *Scenario) Mesh() (*Mesh, error) { return topology.New((*schema.Scenario)(s)) }

// Embed stores a file that the scenario names inside the scenario.
func (s *Scenario) Embed(name string, data []byte) { (*schema.Scenario)(s).Embed(name, data) }

// GoString returns the scenario as TOML, the form in which logs of tests can be read.
func (s *Scenario) GoString() string { return (*schema.Scenario)(s).GoString() }
