package host

import (
	"log/slog"
	"slices"

	"meshsim/host/internal/kernel"
	"meshsim/host/internal/process"
	"meshsim/internal/hosting/hostrun"
	"meshsim/internal/results/logline"
)

// lockTable returns the table in which the hosts of the run wait for mutexes.
func (n *node) lockTable() *process.Locks {
	run, ok := n.run.Peers.(interface{ Shared() *any })
	if !ok {
		return new(process.Locks)
	}
	shared := run.Shared()
	if *shared == nil {
		*shared = new(process.Locks)
	}
	return (*shared).(*process.Locks)
}

// scheduleLog is the process.Observer of one incarnation. The node's mutex guards its fields.
type scheduleLog struct {
	node    *node
	spun    bool
	yielded map[uintptr]bool // saves looking up the position of each yield
	logged  []string         // positions; one that was inlined has several addresses
}

// Spins logs the first sleep of a busy loop.
func (l *scheduleLog) Spins() {
	l.node.mu.Lock()
	first := !l.spun
	l.spun = true
	l.node.mu.Unlock()
	if first {
		message := kernel.Caller() + " keeps running without blocking, so meshsim lets virtual time pass"
		l.node.queue(logAction(logline.Line{Level: slog.LevelInfo.String(), Message: message}))
	}
}

// Yields counts a yield as an effect of the fault stall. There are too many to log more than the first at each position.
func (l *scheduleLog) Yields(pc uintptr) {
	l.node.queue(hostrun.Action{Kind: hostrun.Stalled})
	if position, first := l.firstYield(pc); first {
		l.node.queue(logAction(logline.Line{Level: logline.StallLevel, Message: position + " yields for the first time"}))
	}
}

// firstYield returns the caller's position, unless a goroutine has yielded there before.
func (l *scheduleLog) firstYield(pc uintptr) (position string, first bool) {
	l.node.mu.Lock()
	defer l.node.mu.Unlock()
	if l.yielded[pc] {
		return "", false
	}
	l.yielded[pc] = true
	position = kernel.Caller()
	if slices.Contains(l.logged, position) {
		return "", false
	}
	l.logged = append(l.logged, position)
	return position, true
}

// WaitsForOtherHost warns of a wait that separate programs would not have.
func (l *scheduleLog) WaitsForOtherHost() {
	wait := "waited for another host's mutex in " + kernel.Caller()
	l.node.note(wait, wait+"; hosts share package-level variables, so one that pauses or blocks with this mutex stops the others")
}
