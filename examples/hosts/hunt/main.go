// Command hunt has a workload and properties for hashicorp/raft, with which generated faults find the
// bugs of examples/hosts/README.md:
//
//	meshsim go run . fuzz transfer.toml --faults --fail-fast
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
)

func main() {
	options := scenarios.Options{Hosts: host.Programs{"raft": replica}, NewChecks: agreement, Processes: scenarios.SeparateProcesses}
	os.Exit(cli.MainWith(options))
}

type params struct {
	WriteMs    int  // mean time between the writes that each node attempts
	Burst      int  // maximum number of commands in a write
	StopS      int  // the time of the last write, in seconds; 0 means never
	TransferMs int  // mean time between leadership transfers; 0 means never
	Snapshots  bool // compact the log every few seconds
	Trailing   int  // entries kept after a snapshot
}

// replica runs raft, and a client that writes to it.
func replica(h *host.Host) error {
	p := params{WriteMs: 200, Burst: 1, Trailing: 10}
	if err := h.Params.Decode(&p); err != nil {
		return err
	}
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(h.Name)
	log := slog.NewLogLogger(h.Logger().Handler(), slog.LevelInfo)
	c.Logger = hclog.New(&hclog.LoggerOptions{DisableTime: true, Output: log.Writer()})
	if p.Snapshots {
		c.SnapshotInterval, c.SnapshotThreshold, c.TrailingLogs = 2*time.Second, 10, uint64(p.Trailing)
	}
	advertised := &net.TCPAddr{IP: h.Addr(h.Name).AsSlice(), Port: 8300}
	transport, err := raft.NewTCPTransportWithLogger(":8300", advertised, 3, 2*time.Second, c.Logger)
	if err != nil {
		return err
	}
	s, err := openStore(h)
	if err != nil {
		return err
	}
	m := &machine{h: h}
	r, err := raft.NewRaft(c, m, s, s, s, transport)
	if err != nil {
		return err
	}
	var members raft.Configuration
	for _, name := range h.Nodes {
		address := raft.ServerAddress(h.Addr(name).String() + ":8300")
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: address})
	}
	if err := r.BootstrapCluster(members).Error(); err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		return err
	}
	go func() {
		for range time.Tick(time.Second) {
			h.Report("idle", float64(m.idle.Add(1)))
			h.Report("state", float64(m.sum))
		}
	}()
	if p.TransferMs > 0 {
		go transferLeadership(r, members.Servers, p.TransferMs)
	}
	for i := 0; ; {
		pause(p.WriteMs)
		if p.StopS > 0 && time.Since(epoch) > time.Duration(p.StopS)*time.Second {
			select {}
		}
		for range 1 + rand.N(p.Burst) {
			i++
			go r.Apply(fmt.Appendf(nil, "%s.%d.%d", h.Name, h.Incarnation, i), time.Second) // only a leader accepts it
		}
	}
}

// transferLeadership keeps handing the leader's role to a random server.
func transferLeadership(r *raft.Raft, servers []raft.Server, meanMs int) {
	for {
		pause(meanMs)
		if r.State() == raft.Leader {
			to := servers[rand.N(len(servers))]
			go r.LeadershipTransferToServer(to.ID, to.Address)
		}
	}
}

// epoch is the default date at which a scenario starts.
var epoch = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

func pause(meanMs int) { time.Sleep(rand.N(2 * time.Duration(meanMs) * time.Millisecond)) }

// machine is a checksum of all commands. Replicas must agree on it at every index.
type machine struct {
	h    *host.Host
	sum  uint32
	idle atomic.Int64 // seconds since the last command
}

func (m *machine) Apply(l *raft.Log) any {
	m.idle.Store(0)
	m.sum = crc32.Update(m.sum, crc32.IEEETable, l.Data)
	m.h.Event("decided", decision{fmt.Sprint("index ", l.Index), fmt.Sprintf("%s in term %d, state %08x", l.Data, l.Term, m.sum)})
	return nil
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return checksum(m.sum), nil }
func (m *machine) Restore(r io.ReadCloser) error       { return json.NewDecoder(r).Decode(&m.sum) }

type checksum uint32

func (c checksum) Persist(sink raft.SnapshotSink) error {
	return errors.Join(json.NewEncoder(sink).Encode(c), sink.Close())
}
func (checksum) Release() {}
