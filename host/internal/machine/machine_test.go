//go:build meshsim_host

package machine

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host/internal/sockets"
	"meshsim/scenarios/hosting/wire"
)

func machineOf(t *testing.T, main func(m *Machine, incarnation uint64)) (m *Machine) {
	m = New(Config{
		Node:  wire.Node{Names: []string{"n0"}, Seed: 1},
		Start: func(s *System, incarnation uint64) (any, func()) { return s, func() { main(m, incarnation) } },
	})
	t.Cleanup(func() { m.Handle(wire.Input{Kind: wire.PowerOff}) })
	return m
}

func TestExitEndsOnlyTheProgram(t *testing.T) {
	m := machineOf(t, func(m *Machine, incarnation uint64) {
		m.Queue(wire.Action{Kind: wire.Exit, Tag: incarnation})
		m.Queue(wire.Action{Kind: wire.Output})
		m.Fail("too late", nil)
		m.Queue(wire.Action{Kind: wire.Exit, Tag: 99})
		time.Sleep(time.Second)
	})
	require.Equal(t, []wire.Action{{Kind: wire.Exit, Tag: 1}}, m.Handle(wire.Input{Kind: wire.Boot, Tag: 1}))
	require.False(t, m.Running())
	require.Empty(t, m.Handle(wire.Input{Kind: wire.ListBlocked}))
	require.Equal(t, []wire.Action{{Kind: wire.Exit, Tag: 2}}, m.Handle(wire.Input{Kind: wire.RestartProgram}))
}

func TestRestoredMachineActsLikeTheOriginal(t *testing.T) {
	main := func(m *Machine, incarnation uint64) {
		m.log(wire.InfoLevel, fmt.Sprint(incarnation, time.Now().UnixNano(), rand.Uint64(), m.stallDraws.Uint64()))
		time.Sleep(time.Hour)
	}
	for stop, start := range map[wire.InputKind]wire.InputKind{wire.KillProgram: wire.RestartProgram, wire.PowerOff: wire.Boot} {
		original, saved, restored := machineOf(t, main), machineOf(t, main), machineOf(t, main)
		for _, m := range []*Machine{original, saved} {
			m.Handle(wire.Input{Kind: wire.Boot, Tag: 1})
			m.Handle(wire.Input{Kind: stop})
		}
		state, disk, _ := saved.Save()
		keptNetwork := false
		restored.Restore(state, disk, func(*sockets.Stack) { keptNetwork = true })
		in := wire.Input{Kind: start, Tag: 2, View: wire.View{Now: time.Second, Monotonic: time.Second}}
		want := original.Handle(in)
		require.Len(t, want, 2)
		require.Equal(t, want, restored.Handle(in))
		require.Equal(t, stop == wire.KillProgram, keptNetwork)
	}
}
