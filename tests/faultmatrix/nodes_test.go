//go:build !meshsim_host && full

package faultmatrix

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/program/starter"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/faultmatrix/internal/probe"
	"meshsim/trace"
)

// behindRouter are the faults that the built-in node hides.
var behindRouter = []string{"duplicate"}

func codes(t *testing.T) []code {
	all := []code{
		{name: "policy", untested: behindRouter, options: scenarios.Options{
			NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return new(protocolProbe), nil },
		}},
		{name: "protocol", untested: behindRouter, options: scenarios.Options{
			NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{new(protocolProbe)}, nil },
		}},
		{name: "whole node", options: scenarios.Options{
			NewNode: func(env world.NodeEnv) (mesh.Node, error) {
				return &nodeProbe{env: env, seen: map[trace.EnvelopeID]bool{}}, nil
			},
		}},
	}
	if _, err := exec.LookPath("python3"); err != nil {
		t.Log("python3 is missing, so programs are left out")
		return all
	}
	dir := pythonProbe(t)
	python := func(mode string, files ...string) string {
		command := `"python3", "-S"`
		for _, name := range files {
			command += fmt.Sprintf(", %q", filepath.Join(dir, name))
		}
		return fmt.Sprintf("exec = [%s]\nmode = %q", command, mode)
	}
	return append(all,
		code{name: "mode node", keys: python("node", "probe.py")},
		code{name: "mode app", keys: python("app", "probe.py"), untested: behindRouter},
		code{name: "asyncio in mode node", keys: python("node", "meshaio.py", "udp.py")},
		code{name: "asyncio in mode app", keys: python("app", "meshaio.py", "udp.py")},
	)
}

// pythonProbe returns a folder with the probes and the modules that they import.
func pythonProbe(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata")))
	for _, f := range starter.Languages[0].Files() {
		require.NoError(t, os.WriteFile(filepath.Join(dir, f.Name), []byte(f.Text), 0o644))
	}
	return dir
}

// protocolProbe is a protocol, and also a policy without routes.
type protocolProbe struct{ probe.Observer }

func (*protocolProbe) Next(mesh.View, *mesh.Envelope, sim.NodeID, []sim.NodeID) []sim.NodeID {
	return nil
}

func (*protocolProbe) Types() []string { return []string{"PROBE"} }

func (p *protocolProbe) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	p.Report = c.Report
	p.Receive(time.Duration(c.Now), fmt.Sprint(from), dataOf(e))
	return trace.NoReason
}

func (p *protocolProbe) Tell(c *mesh.Context, in *mesh.Input) {
	p.Report = c.Report
	switch in.Kind {
	case mesh.Start:
		p.Start(time.Duration(c.Now))
	case mesh.Timer:
		c.SendToNeighbours("PROBE", mesh.NewBytes(p.Tick(time.Duration(c.Now))))
	default:
		return
	}
	c.Wake(probe.Period, 0)
}

type nodeProbe struct {
	probe.Observer
	env  world.NodeEnv
	seen map[trace.EnvelopeID]bool
}

func (p *nodeProbe) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	p.Report = out.Report
	switch in.Kind {
	case mesh.Start:
		p.Start(time.Duration(now))
		out.Wake(probe.Period, 0)
	case mesh.Timer:
		payload := mesh.NewBytes(p.Tick(time.Duration(now)))
		for _, to := range p.env.Neighbours {
			out.Send(p.env.Author.Write(now, nil, "PROBE", to, payload), []sim.NodeID{to})
		}
		out.Wake(probe.Period, 0)
	case mesh.Arrive:
		p.Receive(time.Duration(now), fmt.Sprint(in.From), dataOf(in.Envelope))
		if id := in.Envelope.ID; p.seen[id] {
			out.Drop(in.Envelope, trace.Duplicate)
		} else {
			p.seen[id] = true
			out.Deliver(in.Envelope)
		}
	}
}

func dataOf(e *mesh.Envelope) []byte {
	data, _ := mesh.BytesOf(e.Payload)
	return data
}
