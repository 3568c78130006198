package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"meshsim/host"
	"meshsim/trace"
)

// replica runs hashicorp/raft over its own TCP transport. The leader proposes ten entries a second.
func replica(h *host.Host) error {
	store, err := openStore(h)
	if err != nil {
		return err
	}
	self, err := net.ResolveTCPAddr("tcp", h.Name+":8300")
	if err != nil {
		return err
	}
	logger := hclog.New(&hclog.LoggerOptions{
		Output:      slog.NewLogLogger(h.Logger().Handler(), slog.LevelInfo).Writer(),
		DisableTime: true, // meshsim records the time of each line
	})
	transport, err := raft.NewTCPTransportWithLogger(":8300", self, 3, 2*time.Second, logger)
	if err != nil {
		return err
	}
	config := raft.DefaultConfig()
	config.LocalID, config.Logger = raft.ServerID(h.Name), logger
	machine := &stateMachine{host: h}
	r, err := raft.NewRaft(config, machine, store, store, raft.NewDiscardSnapshotStore(), transport)
	if err != nil {
		return err
	}
	var cluster raft.Configuration
	for _, name := range h.Nodes {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + ":8300")})
	}
	// A replica that finds its state on the disk refuses to bootstrap again.
	if err := r.BootstrapCluster(cluster).Error(); err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		return err
	}
	for now := range time.Tick(100 * time.Millisecond) {
		h.Report("idle_ticks", float64(machine.idle.Add(1)))
		if r.State() == raft.Leader {
			r.Apply(fmt.Appendf(nil, "%s at %s", h.Name, now.UTC().Format("04:05.000")), time.Second)
		}
	}
	return nil
}

// stateMachine implements raft.FSM. It only announces the entries, for newChecks to compare.
type stateMachine struct {
	host *host.Host
	idle atomic.Int64 // ticks since the last entry
}

// entry is the detail of the event "applied".
type entry struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Value string `json:"value"`
}

func (m *stateMachine) Apply(l *raft.Log) any {
	m.idle.Store(0)
	m.host.Event("applied", entry{l.Index, l.Term, string(l.Data)})
	return nil
}

// The runs are too short for snapshots.
func (*stateMachine) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.ErrUnsupported }
func (*stateMachine) Restore(io.ReadCloser) error         { return errors.ErrUnsupported }

// newChecks returns a safety property from the Raft paper: no two replicas apply different entries
// at one index. Unlike trace.NewEventCheck, trace.NewCheck isn't vacuous in the other scenarios,
// which have no such events. raft.toml therefore expects that entries are applied.
func newChecks(names []string) []trace.CheckingSink {
	type application struct{ by, entry string }
	first := map[uint64]application{} // by index
	return []trace.CheckingSink{trace.NewCheck("state_machine_safety", func(e *trace.Event) string {
		if e.Kind != trace.ProgramEvent || e.What != "applied" {
			return ""
		}
		var applied entry
		if err := json.Unmarshal([]byte(e.Detail), &applied); err != nil {
			return err.Error()
		}
		earlier, ok := first[applied.Index]
		if !ok {
			first[applied.Index] = application{names[e.Node], e.Detail}
		} else if earlier.entry != e.Detail {
			return fmt.Sprintf("%s applied %s, but %s applied %s", names[e.Node], e.Detail, earlier.by, earlier.entry)
		}
		return ""
	})}
}
