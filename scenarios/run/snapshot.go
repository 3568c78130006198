package run

import (
	"errors"
	"fmt"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// ErrInterrupted is returned when Options.Stop ended a run before it had a result.
var ErrInterrupted = errors.New("interrupted")

// runUntil runs the scenario up to and including time t, and then calls look. It is
// the run that the options make, with sinks in place of its observers. A run that a program ended stays
// where it ended.
func runUntil(s *schema.Scenario, t schema.Duration, o assemble.Options, sinks []trace.Sink, look func(*execution) error) error {
	if t < 0 || t > s.Duration {
		return fmt.Errorf("%s is outside the run, which lasts %s", schema.FormatDuration(t), schema.FormatDuration(s.Duration))
	}
	same := o.SameRun()
	same.InspectAt, same.Sinks = o.InspectAt, sinks
	r, err := prepare(s, same)
	if err != nil {
		return err
	}
	defer r.Close()
	if err := r.StartPrograms(); err != nil {
		return err
	}
	switch r.advance(clock.Time(t)) {
	case world.Stuck:
		return fmt.Errorf("the run is stuck before %s", schema.FormatDuration(t))
	case world.Interrupted:
		if r.world.Failure() == "" {
			return ErrInterrupted
		}
	}
	if err := r.commands.err(); err != nil {
		return err
	}
	return look(r)
}

// RoutePath is the path that an envelope would take at some time.
type RoutePath struct {
	Up   bool     `json:"up"`
	Path []string `json:"path"` // up to where it would stop
	Stop string   `json:"stop"` // if it is not up: the reason why it ends there

	Unknown bool `json:"unknown,omitempty"` // it is not up, but Stop is only a doubt
}

// RouteAt returns the path that an envelope from a to b would take at time t; see
// world.World.RouteUp. The sinks get the events until then.
func RouteAt(
	s *schema.Scenario, a, b string, t schema.Duration, o assemble.Options, sinks ...trace.Sink,
) (route RoutePath, err error) {
	err = runUntil(s, t, o, sinks, func(r *execution) error {
		var ends [2]sim.NodeID
		for i, id := range []string{a, b} {
			n, known := r.Mesh.Lookup(id)
			if !known {
				return fmt.Errorf("there is no node %q%s", id, r.Mesh.Suggest(id))
			}
			ends[i] = n
		}
		found := r.world.Route(ends[0], ends[1])
		route.Up, route.Unknown = found.Up, found.Unknown
		for _, id := range found.Path {
			route.Path = append(route.Path, r.Mesh.Nodes[id].ID)
		}
		if !found.Up {
			route.Stop = r.world.WhyNotUp(found, ends[1])
		}
		return nil
	})
	return route, err
}

// Snapshot is the state of a mesh at some time of its run.
type Snapshot struct {
	TNS     int64         `json:"t_ns"`
	Events  uint64        `json:"events"` // until then
	Digest  string        `json:"digest"` // until then
	Faults  []string      `json:"faults"` // names of the active faults
	Metrics trace.Summary `json:"metrics"`
	Trust   *TrustRanks   `json:"trust,omitempty"` // only if all nodes are shown and they can meet
	Nodes   []world.State `json:"nodes"`

	// Missing is set only if the snapshot comes from the events of a trace. It lists the JSON
	// keys that they do not tell, whose values are zero; "*" stands for statistics. Links,
	// routes, handshakes and sessions are then listed only as far as events changed them.
	Missing []string `json:"missing,omitempty"`
}

// Inspect runs the scenario up to and including time t, and returns the state of the
// mesh. ids selects the nodes to describe; none: all.
func Inspect(s *schema.Scenario, t schema.Duration, ids []string, o assemble.Options) (*Snapshot, error) {
	m := &Snapshot{TNS: int64(t), Faults: []string{}, Nodes: []world.State{}}
	o.InspectAt = &t
	err := runUntil(s, t, o, nil, func(r *execution) error {
		reports, hosts := r.reports(), r.HostStates()
		if len(ids) == 0 {
			ids = r.Mesh.IDs()
			if r.Meets() || r.Programs != nil {
				m.Trust = RankTrust(ids, r.world.Metrics().Peers().Level, r.Pretrusted())
			}
		}
		for _, id := range ids {
			n, known := r.Mesh.Lookup(id)
			if !known {
				return fmt.Errorf("there is no node %q%s", id, r.Mesh.Suggest(id))
			}
			state := r.world.State(n)
			if host, ok := hosts[n]; ok { // the keys in its store are the blocks of its files
				state.Store, state.Files, state.Sockets = nil, host.Files, host.Sockets
			}
			state.Reports = reports[r.Mesh.Nodes[n].ID]
			m.Nodes = append(m.Nodes, state)
		}
		for i, f := range activeFaults(r.Builder) {
			if r.world.FaultActive(i) {
				m.Faults = append(m.Faults, f.Name)
			}
		}
		m.Events, m.Digest, m.Metrics = r.world.Events(), r.world.Digest(), r.world.Summary()
		return nil
	})
	if err != nil {
		return nil, err
	}
	return m, nil
}
