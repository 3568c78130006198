package machine

import (
	"cmp"
	"slices"
	"time"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/wire"
)

// listBlocked queues an action for each goroutine of the program, all of which are blocked between steps.
func (m *Machine) listBlocked() {
	now := m.uptime()
	m.process.EachBlocked(func(reason string, since time.Duration, stack []uintptr) {
		m.Queue(wire.Action{Kind: wire.Blocked, Name: reason, Text: kernel.Describe(stack), Wait: now - since})
	})
	slices.SortFunc(m.actions, func(a, b wire.Action) int { // the runtime's order varies
		return cmp.Or(cmp.Compare(b.Wait, a.Wait), cmp.Compare(a.Text, b.Text), cmp.Compare(a.Name, b.Name))
	})
}
