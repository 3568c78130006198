package run

import (
	"fmt"
	"strconv"
	"strings"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// TraceHeader returns the first line of a trace. It has everything that is needed to
// repeat the run.
func TraceHeader(s *schema.Scenario) (trace.Header, error) {
	whole, err := assemble.SelfContained(s)
	if err != nil {
		return trace.Header{}, err
	}
	sum, err := assemble.SHA256(whole)
	if err != nil {
		return trace.Header{}, err
	}
	files := whole.Files
	whole.Files = nil
	if files == nil {
		files = map[string]string{}
	}
	m, err := topology.New(s)
	if err != nil {
		return trace.Header{}, err
	}
	return trace.Header{
		Meshsim: Version, Engine: Engine, Scenario: whole.Name, ScenarioSHA256: sum, ScenarioTOML: string(whole.TOML()),
		Files: files, Programs: assemble.ProgramFiles(s), Code: codeToRecord(s), Seed: whole.Seed, Epoch: whole.Epoch, Names: m.IDs(),
	}, nil
}

// TraceFilter selects what a trace keeps: a level (all, protocol or summary), the first
// and last time (0: the end), and the nodes concerned (none: all).
func TraceFilter(s *schema.Scenario, level string, from, to schema.Duration, nodes []string) (trace.Filter, error) {
	f := trace.Filter{From: clock.Time(from), To: clock.Time(to)}
	if err := f.Level.UnmarshalText([]byte(level)); err != nil || len(nodes) == 0 {
		return f, err
	}
	m, err := topology.New(s)
	if err != nil {
		return f, err
	}
	for _, id := range nodes {
		n, ok := m.Lookup(id)
		if !ok {
			return f, fmt.Errorf("there is no node %q to trace; allowed: %s", id, strings.Join(m.IDs(), " "))
		}
		f.Nodes = append(f.Nodes, n)
	}
	return f, nil
}

// StateBefore runs the scenario until just before the event with number seq, and returns
// the state of the nodes with the given ids. It is the run that the options make, without
// its observers.
func StateBefore(s *schema.Scenario, seq uint64, ids []string, o assemble.Options) ([]world.State, error) {
	shot := &stateRecorder{seq: seq, ids: ids}
	o = o.SameRun()
	o.Sinks, o.Stop = []trace.Sink{shot}, func() bool { return shot.states != nil }
	r, err := prepare(s, o)
	if err != nil {
		return nil, err
	}
	shot.run = r
	if _, err := r.run(nil); err != nil {
		return nil, err
	}
	return shot.states, nil
}

// stateRecorder records the state of nodes when a certain event is about to be recorded.
type stateRecorder struct {
	seq    uint64
	ids    []string
	run    *execution
	states []world.State
}

// Emit implements trace.Sink.
func (s *stateRecorder) Emit(e *trace.Event) {
	if e.Seq != s.seq {
		return
	}
	s.states = []world.State{}
	for _, id := range s.ids {
		if n, ok := s.run.Mesh.Lookup(id); ok {
			s.states = append(s.states, s.run.world.State(n))
		}
	}
}

// leaveOut lets a run leave out the message that its record names, if it names one.
func leaveOut(r *schema.Record, o *assemble.Options) error {
	if r == nil || len(r.Without) == 0 || o.Omit != nil {
		return nil
	}
	if len(r.Without) != 3 {
		return fmt.Errorf("record.without: %q; must be a traffic entry name, an origin and a message number", r.Without)
	}
	o.Omit = func(m assemble.Message) bool {
		return m.Flow == r.Without[0] && m.Origin == r.Without[1] && strconv.FormatUint(m.N, 10) == r.Without[2]
	}
	return nil
}
