package host

import (
	"cmp"
	"slices"
	"time"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/hostrun"
)

// listBlocked queues an action for each goroutine of the program, all of which are blocked between steps.
func (n *node) listBlocked() {
	now := n.env.Monotonic().Sub(n.started)
	n.process.EachBlocked(func(reason string, since time.Duration, stack []uintptr) {
		n.queue(hostrun.Action{Kind: hostrun.Blocked, Name: reason, Text: kernel.Describe(stack), Wait: now - since})
	})
	slices.SortFunc(n.actions, func(a, b hostrun.Action) int { // the runtime's order varies
		return cmp.Or(cmp.Compare(b.Wait, a.Wait), cmp.Compare(a.Text, b.Text), cmp.Compare(a.Name, b.Name))
	})
}
