package assemble

import (
	"time"

	"meshsim/mesh"
	"meshsim/scenarios/program"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/trust"
)

// Options are what may differ between runs of one scenario. Only NewNode, NewPolicy,
// NewProtocols, NewTrust, Hosts, Omit and WithoutFaults change what happens; the others observe the run.
type Options struct {
	Trace     func(names []string) (*trace.Writer, error) // opens the trace; names has the node ids by number
	Sinks     []trace.Sink                                // receive the stream of events, too
	FailFast  bool                                        // end the run at the first failed expectation
	Stop      func() bool                                 // polled regularly; true interrupts the run
	Progress  func(now, end time.Duration)                // called every virtual second, or less often in runs of many hours
	OnSent    func(*mesh.Envelope)                        // called with a copy of the envelope before each envelope_sent
	OnOffered func(*mesh.Envelope)                        // likewise before each session_offer
	OnStderr  func(node, line string)                     // gets what programs of nodes print to stderr, from any goroutine
	OnFailed  func(*trace.Event)                          // called with the event that a trace has of each failed expectation; no sink gets it

	// FailFastOn is FailFast for the expectations that it selects by name and expression. It may be nil.
	FailFastOn func(name, expr string) bool

	// OnBlocked gets each goroutine of the hosts at the end of a run that reaches its duration.
	OnBlocked func(BlockedGoroutine)

	// SummarizesRoutes fills Result.FinalRoutes, if the run reaches its end.
	SummarizesRoutes bool

	// HashFiles fills Result.FileHashes, which takes as long as reading all files of the hosts.
	HashFiles bool

	// OnNote gets what the scenario asks of custom nodes in vain, with the note's name for allow_warnings.
	// If it is nil, stderr gets each note once per process.
	OnNote func(name, note string)

	// NewPolicy gives the built-in nodes a routing of their own, in place of the scenario's
	// routing.strategy. Everything else stays: sessions, handshakes, replies, adversaries.
	// A policy that is a mesh.Protocol too is told of links and timers, and gets its
	// messages. It is called for every node, and again after a crash that lost its state;
	// if it returns neither a policy nor an error, the node keeps the scenario's strategy.
	NewPolicy func(world.NodeEnv) (mesh.ForwardingPolicy, error)
	// NewProtocols gives the built-in nodes further protocols.
	NewProtocols func(world.NodeEnv) ([]mesh.Protocol, error)
	// NewTrust gives the built-in nodes a trust model in place of the scenario's trust.model. It is
	// called like NewPolicy; a node for which it returns nil keeps the scenario's model.
	// If warnings carry proof, it is also called with NodeEnv.Trial set, for each blank model on which
	// a node tries a proof. Such a model must share no records with others, and is discarded afterwards.
	NewTrust func(world.NodeEnv) (trust.Model, error)
	// NewNode creates custom nodes. It is called for every node; if it returns neither a
	// node nor an error, the built-in node is used. A custom node does only what it does
	// itself or leaves to the built-in node that it wraps.
	NewNode func(world.NodeEnv) (mesh.Node, error)
	// Hosts has the programs that a scenario selects with the key go; see package meshsim/host.
	// A scenario that selects none of them is refused.
	Hosts Hosts
	// Processes says where cli.MainWith and package meshtest run the hosts. Scenario.Run ignores it.
	Processes Processes
	// NewChecks creates invariants of one's own for a run, as trace.NewCheck does. They count
	// like the built-in ones: for the verdict, and for fuzz, shrink and explain. names has the
	// node ids by number.
	NewChecks func(names []string) []trace.CheckingSink
	// AtEnd is called at the end of a run, unless the run was interrupted or cut short by a
	// failure. An error violates the invariant at_end. See also trace.NewEndCheck.
	AtEnd func() error
	// PerRun is called before each run, and returns functions such as NewProtocols, NewChecks
	// and AtEnd for that run alone. They can share its local variables without locks, even if
	// runs are parallel. A function may be set here or in the result, but not in both. names has
	// the node ids by number. Campaigns and reruns may first call it to see which functions
	// it sets, so it should always set the same ones.
	PerRun func(names []string) Code
	// Omit removes messages, for a comparison run in which they were never sent. Their
	// numbers stay in use, so that nothing else changes directly.
	Omit func(Message) bool
	// Answers plays what the programs of nodes answered in another run, so that none
	// starts; see program.Recording.
	Answers func() program.Playback
	// Exec says whether and where package rerun may start the binaries of a trace whose nodes have the
	// key command, and meshtest those of the files that it reads. Run ignores it; see schema.WithExec.
	Exec schema.ExecRules
	// WithoutFaults runs the scenario without its faults.
	WithoutFaults bool
	// SecondCore lets another goroutine compute digest, metrics and invariants and write the
	// trace. The result is the same, and comes sooner if a core is free. It has no effect with
	// Sinks, code of one's own, programs, or expectations other than at_end.
	SecondCore bool
	// OutcomeOnly leaves out of the result what is said about the scenario and not about its
	// run: ScenarioSHA256, and the warnings of Validate. For a short run they are a good part
	// of the work. An invalid scenario is refused all the same.
	OutcomeOnly bool
	// CallerChecks says that the caller checks the result or the events itself. A fault may then matter
	// even if no expectation can see it.
	CallerChecks bool
	// NoDigest leaves Digest and Checkpoints out of the result, and saves computing them. It
	// has no effect with Trace.
	NoDigest bool
	// Formulas are numeric expressions of the expectation language. Result.Formulas has their
	// values at the end of the run.
	Formulas []string
	// InspectAt is set by Inspect, for hosts that run in another process.
	InspectAt *time.Duration
}

// Processes says where hosts run. With the zero value, results come from separate processes, and the calling
// process repeats each run so that it sees what the hosts write. It stops that, with a warning, once a run differs.
type Processes uint8

const (
	// SeparateProcesses gives each run a new process, so package-level variables start afresh.
	// If package initializers start goroutines or timers, each host gets a process of its own, unless NewChecks is set.
	SeparateProcesses Processes = iota + 1
	// SharedProcess keeps all runs in the calling process, so hosts share variables with the caller and with other runs.
	SharedProcess
)

// SameRun returns the options that a run with these has in common with every other look at
// it: what decides what happens, and Stop.
func (o Options) SameRun() Options {
	return Options{
		NewPolicy: o.NewPolicy, NewProtocols: o.NewProtocols, NewNode: o.NewNode, NewChecks: o.NewChecks, OnNote: o.OnNote,
		AtEnd: o.AtEnd, PerRun: o.PerRun, Hosts: o.Hosts, NewTrust: o.NewTrust,
		Omit: o.Omit, Answers: o.Answers, WithoutFaults: o.WithoutFaults, Stop: o.Stop,
	}
}

// Message identifies an application message: by the name of its traffic entry or the row
// of its flow file, its origin, and its number there, from 0.
type Message struct {
	Flow   string
	Origin string
	N      uint64
}
