package scenarios

import (
	"io"
	"io/fs"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Scenario describes one run completely; schema.Scenario has its fields.
type Scenario schema.Scenario

// Reduction is a change that may make a scenario simpler.
type Reduction struct {
	What string
	Do   func(*Scenario)
}

func in(s *Scenario) *schema.Scenario                      { return (*schema.Scenario)(s) }
func out(s *schema.Scenario, err error) (*Scenario, error) { return (*Scenario)(s), err }

// Simpler returns changes of single values that may make the scenario simpler.
func (s *Scenario) Simpler() []Reduction {
	var all []Reduction
	for _, e := range edit.Simpler(in(s)) {
		all = append(all, Reduction{e.What, func(s *Scenario) { e.Do(in(s)) }})
	}
	return all
}

// Types that callers of this package need besides Scenario.
type (
	// Code is the Go code of a scenario's nodes; see Scenario.WithNodes.
	Code = assemble.Code
	// Crash is the error of a run that ended in a panic.
	Crash = run.Crash
	// Entry describes a built-in scenario.
	Entry = load.Entry
	// Errors are all errors of a scenario, sorted by line.
	Errors = schema.Errors
	// Mesh is the graph of a scenario: nodes by number, and links.
	Mesh = topology.Mesh
	// Message identifies an application message, for Options.Omit.
	Message = assemble.Message
	// Snapshot is the state of a mesh at some time of a run.
	Snapshot = run.Snapshot
	// Option changes what Load reads: WithSeed, WithSet, WithFiles, WithEnv.
	Option = schema.Option
	// Options are what may differ between runs of one scenario; see assemble.Options.
	Options = assemble.Options
	// Problem is an error or a warning with its place.
	Problem = schema.Problem
	// Result is the outcome of a run: verdict, metrics, digest; see run.Result.
	Result = run.Result
	// RoutePath is the path that an envelope would take at some time of a run.
	RoutePath = run.RoutePath
)

// Verdicts of a run and of its expectations.
const (
	Passed  = run.Passed
	Failed  = run.Failed
	Vacuous = run.Vacuous // never evaluated, or a ratio with denominator 0, so that it proves nothing
)

// Version is the version of meshsim. Engine is the version of everything that determines
// what happens in a run. A new engine version may change the digests of some runs.
const (
	Version = run.Version
	Engine  = run.Engine
)

// Disk is the file system of the operating system. ImportFormats lists the formats of
// ImportReader. Both are copies: assigning to them has no effect.
var (
	Disk          = schema.Disk
	ImportFormats = edit.ImportFormats
)

// ErrChanging is returned if a mesh changes with time, so that a list of links can't
// describe it. ErrInterrupted is returned if Options.Stop ended a run.
var (
	ErrChanging    = edit.ErrChanging
	ErrInterrupted = run.ErrInterrupted
)

// Starter returns a small commented scenario to start from.
func Starter() []byte { return load.Starter() }

// Builtin returns the text of a built-in scenario.
func Builtin(name string) ([]byte, error) { return load.Builtin(name) }

// FileName replaces the characters of a name that are not safe in a file name.
func FileName(name string) string { return run.FileName(name) }

// Features returns everything that a scenario can express, derived from the schema:
// optional keys, such as link.loss; words and kinds, such as routing.strategy=flood,
// fault.kind=crash and fault.crash.lose=state; and forms of a value, such as
// traffic.to=each. The kinds of latencies and sizes, such as latency=pareto, are the same
// for every key, and are listed once. Keys of [sweep], [record] and [files] are not
// included.
func Features() []string { return edit.Features() }

// Import converts a network file, whose format follows from its extension, to a scenario
// that needs no other file. It has the nodes and links, a little traffic that can arrive,
// and an expectation that holds. Its comment says what was imported, dropped and assumed.
// fsys may be nil for Disk. Options are applied to the scenario; whether links may have a
// latency of 0 applies to the file, too. The error is of type Errors.
func Import(fsys fs.FS, name string, options ...Option) (*Scenario, error) {
	return out(edit.Import(fsys, name, options...))
}

// ImportFiles is Import for a network in several files, in any order: links and a table of their sites, or
// tracks with sites and SUMO's activity file.
func ImportFiles(fsys fs.FS, names []string, options ...Option) (*Scenario, error) {
	return out(edit.ImportFiles(fsys, names, options...))
}

// ImportReader is Import for a stream of the given format, one of ImportFormats. name
// appears in messages.
func ImportReader(r io.Reader, name, format string, options ...Option) (*Scenario, error) {
	return out(edit.ImportReader(r, name, format, options...))
}

// Library returns the built-in scenarios, sorted by name.
func Library() []Entry { return load.Library() }

// WithSeed sets the seed, like --seed.
func WithSeed(seed sim.Seed) Option { return schema.WithSeed(seed) }

// WithSet applies expressions KEY=VALUE in order, like --set. VALUE is TOML, or a plain
// string if it does not parse. Entries of arrays are written fault[0].at.
func WithSet(expressions ...string) Option { return schema.WithSet(expressions...) }

// WithExec allows a scenario that meshsim recorded to start the programs of its nodes, or
// forbids it. They run in the given folder, or in that of the scenario if it is empty.
func WithExec(allow bool, dir string) Option { return schema.WithExec(allow, dir) }

// WithNodes lets the scenario's nodes run the Go code of these options; see
// Scenario.WithNodes.
func WithNodes(o Options) Option { return schema.WithCode(o.Code()) }

// WithAssume says how to read ambiguous parts of the scenario's files, like --assume:
// "loss=percent", "weight=latency_ms".
func WithAssume(words ...string) Option { return schema.WithAssume(words...) }

// IsNetworkFile reports whether a name has the extension of a network file.
func IsNetworkFile(name string) bool { return netfile.IsNetworkFile(name) }

// NetworkFormats lists the formats of network files, for help texts.
func NetworkFormats() string { return netfile.FormatList() }

// WithFiles embeds files in the scenario: base64 of zstd, by name.
func WithFiles(files map[string]string) Option { return schema.WithFiles(files) }

// WithEnv applies MESHSIM_SEED if lookup, such as os.LookupEnv, finds it.
func WithEnv(lookup func(string) (string, bool)) Option { return schema.WithEnv(lookup) }

// Load reads the scenario file name from fsys; nil means Disk. If there is no such file
// and name is not a path, it loads the built-in scenario of that name. Options override
// the environment, which overrides the file. The error is of type Errors and has all
// problems, sorted by line.
func Load(fsys fs.FS, name string, options ...Option) (*Scenario, error) {
	return out(load.File(fsys, name, options...))
}

// LoadReader reads a scenario of at most 16 MiB from r. name appears in messages. Files
// that the scenario names are read from fsys, relative to name; nil means Disk.
func LoadReader(fsys fs.FS, r io.Reader, name string, options ...Option) (*Scenario, error) {
	return out(load.Reader(fsys, r, name, options...))
}

// LoadBytes is LoadReader for a text, with files on Disk.
func LoadBytes(text []byte, name string, options ...Option) (*Scenario, error) {
	return out(load.Bytes(text, name, options...))
}

// FromTrace returns the scenario in the header of a trace.
func FromTrace(h trace.Header) (*Scenario, error) { return out(load.FromTrace(h)) }

// Reference returns the reference page of the language in Markdown: all tables, keys,
// units, defaults and bounds.
func Reference() string { return edit.Reference() }

// The values of Options.Processes; see assemble.Processes.
const (
	SeparateProcesses = assemble.SeparateProcesses // package-level variables start afresh in each run
	SharedProcess     = assemble.SharedProcess     // hosts share variables with the caller
)
