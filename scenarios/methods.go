package scenarios

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/internal/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/trust"
)

// WithExecOf returns an option by which another scenario may start its programs where and
// if this one may.
func (s *Scenario) WithExecOf() Option { return schema.WithExecOf(in(s)) }

// WithNodes returns a copy of the scenario whose nodes run the Go code of the options
// NewPolicy, NewProtocols, NewTrust, NewNode and Hosts, in every run and wherever the scenario goes: in
// Inspect and RouteAt, and in packages campaign and rerun.
func (s *Scenario) WithNodes(o Options) *Scenario {
	c := s.Clone()
	in(c).Origin().Code = o.Code()
	return c
}

// Code returns the Go code that WithNodes gave the scenario's nodes.
func (s *Scenario) Code() assemble.Code { return assemble.CodeOf(in(s)) }

// Programs returns the programs of the nodes, as in "python3 node.py (n3)".
func (s *Scenario) Programs() ([]string, error) { return assemble.Programs(in(s)) }

// CheckExec returns an error if the scenario needs programs that it may not start.
func (s *Scenario) CheckExec() error { return run.CheckExec(in(s)) }

// CheckCode returns an error if the scenario records a run whose nodes ran Go code, and
// WithNodes gave it none.
func (s *Scenario) CheckCode() error { return assemble.CheckCode(in(s), s.Code()) }

// ExecDir returns the folder in which the programs of nodes run.
func (s *Scenario) ExecDir() string { return in(s).Origin().ExecDir() }

// MayExec reports whether the scenario may start programs: the user named it, or allows it.
func (s *Scenario) MayExec() bool { return in(s).Origin().MayExec() }

// Misconducts returns the schedules of all adversaries, in the order of the scenario.
func (s *Scenario) Misconducts(m *Mesh) []assemble.AdversarySchedule {
	return assemble.Misconducts(in(s), m)
}

// Anchors returns for each node the nodes that it trusts from the start.
func (s *Scenario) Anchors(m *Mesh) observe.Anchors { return assemble.Anchors(in(s), m) }

// Clone returns a deep copy of the scenario.
func (s *Scenario) Clone() *Scenario { return (*Scenario)(in(s).Clone()) }

// WithSeed returns a copy of the scenario with another seed.
func (s *Scenario) WithSeed(seed sim.Seed) *Scenario { return (*Scenario)(in(s).WithSeed(seed)) }

// Closure computes who comes to trust whom in a run without faults that is long enough.
// In any run it is an upper bound, as long as nobody deceives: adversaries count as
// honest. It assumes that nodes meet if an operator makes one forgive the other.
func (s *Scenario) Closure() (*trust.Closure, error) { return assemble.Closure(in(s)) }

// MeshAt returns the graph at time t of the run, 0 … Duration, ignoring faults: Mesh
// without the links of a contact plan that have no contact then.
func (s *Scenario) MeshAt(t schema.Duration) (*Mesh, error) { return topology.MeshAt(in(s), t) }

// TOML returns the scenario in canonical form: keys in the order of the reference page,
// without those that have their default, except version, name, seed, duration and the
// names of entries. Reading it gives the same scenario.
func (s *Scenario) TOML() []byte { return in(s).TOML() }

// GoString returns the scenario as TOML, the form in which logs of tests can be read.
func (s *Scenario) GoString() string { return "\n" + string(s.TOML()) }

// Explicit returns a scenario with the same behaviour in which every node and link is
// written out in [[node]] and [[links]].
func (s *Scenario) Explicit() (*Scenario, error) { return out(edit.Explicit(in(s))) }

// SaveFailure writes NAME-SEED.fail.toml into a folder, and returns its path. The file
// has the scenario of a failed run with everything that it needs, and a record of the
// run.
func (s *Scenario) SaveFailure(folder string, r *Result) (path string, err error) {
	return run.SaveFailure(in(s), folder, r)
}

// Features returns the features that the scenario uses: keys that differ from their
// default, and the words and forms in effect.
func (s *Scenario) Features() []string { return edit.FeaturesOf(in(s)) }

// Embed stores a file that the scenario names inside the scenario.
func (s *Scenario) Embed(name string, data []byte) { in(s).Embed(name, data) }

// ReadFile reads a file that the scenario names: the embedded one, or else the one on
// disk, relative to the scenario.
func (s *Scenario) ReadFile(name string) ([]byte, error) { return topology.ReadFile(in(s), name) }

// SelfContained returns a copy of the scenario that runs without any other file: it
// embeds the files that the scenario names, and writes out its node sets and the random
// choices of its faults.
func (s *Scenario) SelfContained() (*Scenario, error) { return out(assemble.SelfContained(in(s))) }

// Resolved is SelfContained with every { random = N } drawn. It has the same digest.
func (s *Scenario) Resolved() (*Scenario, error) { return out(assemble.Resolved(in(s))) }

// Flows reads the flow file of traffic entry i, one flow per row. It returns nil for an
// entry without a file.
func (s *Scenario) Flows(m *Mesh, i int) ([]world.Flow, error) { return topology.Flows(in(s), m, i) }

// Routes reads the routing table of the strategy static, sorted by node and destination.
// It returns nil if the scenario names none.
func (s *Scenario) Routes(m *Mesh) ([]topology.Route, error) { return topology.Routes(in(s), m) }

// Mesh resolves the nodes and links of the scenario. The error is of type Errors.
func (s *Scenario) Mesh() (*Mesh, error) { return topology.New(in(s)) }

// With returns a copy of the scenario with the options applied. Its problems have no line
// numbers.
func (s *Scenario) With(options ...Option) (*Scenario, error) {
	return out(load.With(in(s), options...))
}

// RouteAt returns the path that an envelope from a to b would take at time t, if there
// were no random loss, queueing or later change.
func (s *Scenario) RouteAt(a, b string, t schema.Duration, o Options) (route RoutePath, err error) {
	return run.RouteAt(in(s), a, b, t, o)
}

// Inspect runs the scenario up to and including time t, and returns the state of the
// mesh. ids selects the nodes to describe; none: all.
func (s *Scenario) Inspect(t schema.Duration, ids []string, o Options) (*Snapshot, error) {
	return run.Inspect(in(s), t, ids, o)
}

// ExplicitPlan returns a scenario with the same behaviour in which the contact plan is
// written out, and the link values of the plan are in [[links]]. ok is false if the
// topology is not a contact plan.
func (s *Scenario) ExplicitPlan() (x *Scenario, ok bool) {
	y, fine := edit.ExplicitPlan(in(s))
	return (*Scenario)(y), fine
}

// Planned returns the contacts of the scenario's plan, if it has one.
func (s *Scenario) Planned() []topology.PlannedContact { return topology.Planned(in(s)) }

// SetPlan makes these contacts the topology, as a plan that is embedded in the scenario.
func (s *Scenario) SetPlan(plan []topology.PlannedContact) { topology.SetPlan(in(s), plan) }

// TraceHeader returns the first line of a trace. It has everything that is needed to
// repeat the run.
func (s *Scenario) TraceHeader() (trace.Header, error) { return run.TraceHeader(in(s)) }

// TraceFilter selects what a trace keeps: a level (all, protocol or summary), the first
// and last time (0: the end), and the nodes concerned (none: all).
func (s *Scenario) TraceFilter(level string, from, to schema.Duration, nodes []string) (trace.Filter, error) {
	return run.TraceFilter(in(s), level, from, to, nodes)
}

// StateBefore runs the scenario until just before the event with number seq, and returns
// the state of the nodes with the given ids.
func (s *Scenario) StateBefore(seq uint64, ids []string) ([]world.State, error) {
	return run.StateBefore(in(s), seq, ids, Options{})
}

// StateBeforeWith is StateBefore for a scenario with programs, whose answers are in o.
func (s *Scenario) StateBeforeWith(o Options, seq uint64, ids []string) ([]world.State, error) {
	return run.StateBefore(in(s), seq, ids, o)
}

// RemoveNode removes a node from a scenario whose links are all in [[links]] or in a
// contact plan. It removes the node's entry, links and contacts, and its name in faults,
// adversaries, actions, traffic and embedded files of routes and flows. It also removes
// entries that named no other node, and nodes that existed only because of a link to this
// one.
func (s *Scenario) RemoveNode(id string) { edit.RemoveNode(in(s), id) }

// Run runs the scenario to its end and judges it. It returns an error if the scenario
// can't run or the trace can't be written. A failed expectation is not an error; it is in
// the Result.
func (s *Scenario) Run(o Options) (*Result, error) { return run.Run(in(s), o) }

// Gives reports whether the text of the scenario, a file that it includes or an override
// has the key, such as traffic[0].arrivals; otherwise the key has its default.
func (s *Scenario) Gives(key string) bool { return in(s).Origin().Gives(key) }

// Validate checks everything that can be known before a run, including files. It is for
// Go literals as well as for loaded scenarios, whose Go code may be known only now. The error is of type
// Errors and has all problems; warnings do not prevent a run.
func (s *Scenario) Validate() (warnings []Problem, err error) {
	warnings, err = validate.Validate(in(s))
	return s.remaining(warnings), err
}

// remaining returns the warnings that allow_warnings doesn't accept.
func (s *Scenario) remaining(warnings []Problem) (left []Problem) {
	notices := run.NoticesOf(in(s), warnings)
	for i, w := range warnings {
		if !notices[i].Allowed {
			left = append(left, w)
		}
	}
	return left
}

// ImportNotes returns what Import left out, added and assumed. It is empty for other
// scenarios.
func (s *Scenario) ImportNotes() []Problem { return in(s).Origin().Notes }

// Warnings returns the warnings of Validate.
func (s *Scenario) Warnings() []Problem { return s.remaining(validate.Warnings(in(s))) }
