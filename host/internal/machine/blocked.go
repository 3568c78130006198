package machine

import (
	"cmp"
	"runtime"
	"slices"
	"strings"
	"time"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/wire"
)

// listBlocked queues an action for each goroutine of the program, all of which are blocked between steps.
func (m *Machine) listBlocked() {
	now := m.uptime()
	m.process.EachBlocked(func(reason string, since time.Duration, stack []uintptr) {
		m.Queue(wire.Action{Kind: wire.Blocked, Name: cmp.Or(socketWait(stack), reason), Text: kernel.Describe(stack), Wait: now - since})
	})
	slices.SortFunc(m.actions, func(a, b wire.Action) int { // the runtime's order varies
		return cmp.Or(cmp.Compare(b.Wait, a.Wait), cmp.Compare(a.Text, b.Text), cmp.Compare(a.Name, b.Name))
	})
}

// socketWait names the socket call in which a goroutine waits, or returns "". The runtime sees only a condition variable.
func socketWait(stack []uintptr) string {
	frames := runtime.CallersFrames(stack)
	inSocket := false
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		inSocket = inSocket || strings.Contains(f.Function, "/internal/sockets.")
		method := f.Function[strings.LastIndex(f.Function, ".")+1:]
		switch {
		case !inSocket:
		case strings.HasPrefix(method, "Accept"):
			return wire.AcceptWait
		case strings.HasPrefix(method, "Read"):
			return "socket Read"
		case strings.HasPrefix(method, "Write"):
			return "socket Write"
		case strings.HasPrefix(method, "Dial"):
			return "socket Dial"
		}
	}
	if inSocket {
		return "socket wait"
	}
	return ""
}
