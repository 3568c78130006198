//go:build linux && amd64

package guesttest

import (
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host/internal/process"
	"meshsim/scenarios/hosting/overlay"
	"meshsim/scenarios/hosting/wire"
)

// node stands in for the simulator.
type node struct {
	t               *testing.T
	program         wire.Program
	view            wire.View
	inputs, actions *os.File
	packets         []wire.Action
	boots           uint64
}

func launch(t *testing.T, binary, probe string, self wire.NodeID) *node {
	n := &node{t: t, program: wire.Program{
		Node: wire.Node{Self: self, Names: []string{"n0", "n1"}, PrivateDisk: true, Strict: true},
		Path: binary, Args: []string{"bin/probe", probe}, Env: []string{"A=b"},
		Files: []wire.InitialFile{{Name: "etc/count", Data: []byte("0")}, {Name: "/data/name", Data: []byte("start")}},
	}}
	theirInputs, inputs, err := os.Pipe()
	require.NoError(t, err)
	defer theirInputs.Close()
	actions, theirActions, err := os.Pipe()
	require.NoError(t, err)
	defer theirActions.Close()
	n.inputs, n.actions = inputs, actions
	var stderr strings.Builder
	cmd := &exec.Cmd{Path: binary, Args: n.program.Args, Env: wire.Environ(nil), Stderr: &stderr}
	cmd.ExtraFiles = []*os.File{theirInputs, theirActions}
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		inputs.Close()
		actions.Close()
		require.NoError(t, cmd.Wait(), "%s", &stderr)
	})
	return n
}

// handle describes the actions that follow an input, including those of a sync.
func (n *node) handle(in wire.Input) (text string) {
	in.View, in.Program = n.view, &n.program
	var actions []wire.Action
	require.NoError(n.t, wire.Write(n.inputs, &in))
	require.NoError(n.t, wire.Read(n.actions, &actions))
	for _, a := range actions {
		switch a.Kind {
		case wire.Output:
			text += fmt.Sprintf("<%d %s>", a.Tag, a.Data)
		case wire.Exit:
			text += fmt.Sprintf("<exit %d>%s", a.Tag, a.Text)
		case wire.Fail, wire.Note:
			cause, _, _ := strings.Cut(a.Text, " from ")
			text += "<" + cause + ">"
		case wire.File:
			text += "<" + a.Name + ">"
		case wire.Send:
			n.packets = append(n.packets, a)
		case wire.Wake:
			if a.Wait <= time.Millisecond {
				n.view.Monotonic += a.Wait
				text += n.handle(wire.Input{Kind: wire.Timer, Tag: a.Tag})
			}
		}
	}
	return text
}

func (n *node) do(kind wire.InputKind) string {
	if kind == wire.Boot || kind == wire.BootIdle {
		n.boots++
	}
	defer func() { n.view.DiskKept = true }()
	return n.handle(wire.Input{Kind: kind, Tag: n.boots})
}

func (n *node) receiveFrom(peer *node) (text string) {
	for _, p := range peer.packets {
		text += n.handle(wire.Input{Kind: wire.Receive, From: peer.program.Node.Self, Protocol: p.Name, Packet: p.Data})
	}
	peer.packets = nil
	return text
}

func TestCommand(t *testing.T) {
	if !process.Available {
		t.Skip("compiles the overlay, so it runs with the tests that need that anyway")
	}
	binary := filepath.Join(t.TempDir(), "probe")
	status, err := overlay.Run([]string{"build", "-ldflags=-s -w", "-o", binary, "./testdata/probe"})
	require.NoError(t, err)
	require.Zero(t, status)
	require.NoError(t, overlay.CheckCommand(binary))

	firstSteps := map[string]string{
		"identity": "<1 n0 {0 0 root root /home/host} [HOME=/home/host USER=root A=b TMPDIR=/data] " +
			"user: unknown user nobody /data/probe /data><exit 0>",
		"panic":   "<exit 2>panic: boom",
		"unlock":  "<exit 2>panic: fatal error: sync: unlock of unlocked mutex",
		"streams": "<2 a><1 b><2 c><1 d><2 e>",
		"flood":   "<the command's output exceeds 16 MiB or 250000 writes in one instant>",
		"signals": "<1 interrupt true><exit 130>",
		"subprocess": `<refused the subprocess "true"><refused exec>` +
			"<1 fork/exec true: operation not permitted; function not implemented><exit 0>",
	}
	if _, err := exec.LookPath("gcc"); err == nil && build.Default.CgoEnabled {
		firstSteps["cgo"] = "<the command called C code, which would use the real machine,>"
	}
	for probe, want := range firstSteps {
		t.Run(probe, func(t *testing.T) {
			n := launch(t, binary, probe, 0)
			require.Equal(t, want, n.do(wire.Boot))
			require.Equal(t, want, n.do(wire.Boot), "after execve")
		})
	}
	t.Run("no goroutine acts after an exit", func(t *testing.T) {
		n := launch(t, binary, "exit", 0)
		require.Equal(t, "<exit 3></data/etc/count></data/name>", n.do(wire.Boot)+n.do(wire.ListState))
	})
	t.Run("graceful stop", func(t *testing.T) {
		n, term := launch(t, binary, "graceful", 0), wire.Input{Kind: wire.Signal, Tag: 15}
		require.Equal(t, "<1 stopping><exit 143>", n.do(wire.Boot)+n.handle(term)+n.handle(term))
	})
	t.Run("the disk survives", func(t *testing.T) {
		n := launch(t, binary, "count", 0)
		for range 10 {
			require.Empty(t, n.do(wire.BootIdle)+n.do(wire.PowerOff))
		}
		require.Equal(t, "<1 start 1>", n.do(wire.BootIdle)+n.do(wire.RestartProgram))
		require.Equal(t, "<1 start 2>", n.do(wire.KillProgram)+n.do(wire.RestartProgram))
		require.Equal(t, "<1 start 3>", n.do(wire.PowerOff)+n.do(wire.Boot))
		n.view.DiskKept = false
		require.Equal(t, "<1 start 1>", n.do(wire.Boot))
	})
	t.Run("closing connections survive", func(t *testing.T) {
		source, sink := launch(t, binary, "source", 0), launch(t, binary, "sink", 1)
		require.Equal(t, "<exit 0>", sink.do(wire.Boot)+source.do(wire.Boot)+sink.receiveFrom(source)+source.receiveFrom(sink))
		source.program.Args[1] = "nothing"
		var text string
		for len(source.packets) > 0 {
			source.do(wire.RestartProgram)
			text += sink.receiveFrom(source) + source.receiveFrom(sink)
		}
		require.Equal(t, "<1 200000><exit 0>", text)
	})
	t.Run("other binaries are refused", func(t *testing.T) {
		data, err := os.ReadFile(binary)
		require.NoError(t, err)
		for want, change := range map[string][2]string{
			"was built by another version": {"meshsim guest ", "meshsim guest ?"},
			"was not built as a command":   {"meshsim guest ", "?"},
			"would use the real network":   {"=meshsim_host", "=?"},
			"was built with -race":         {"build\t-compiler=gc\n", "build\t-race=true\n\n\n"},
		} {
			changed, file := []byte(string(data)), filepath.Join(t.TempDir(), "probe")
			for i := range data {
				if end := i + len(change[0]); end <= len(data) && string(data[i:end]) == change[0] {
					copy(changed[i:], change[1])
				}
			}
			require.NoError(t, os.WriteFile(file, changed, 0o600))
			require.ErrorContains(t, overlay.CheckCommand(file), want)
			require.ErrorContains(t, overlay.CheckCommand(file), "meshsim go build -o")
		}
	})
}
