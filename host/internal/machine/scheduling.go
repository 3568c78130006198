package machine

import (
	"slices"

	"meshsim/host/internal/kernel"
	"meshsim/scenarios/hosting/wire"
)

// scheduleLog is the process.Observer of one incarnation. The machine's mutex guards its fields.
type scheduleLog struct {
	machine *Machine
	spun    bool
	yielded map[uintptr]bool // saves looking up the position of each yield
	logged  []string         // positions; one that was inlined has several addresses
}

// Spins logs the first sleep of a busy loop.
func (l *scheduleLog) Spins() {
	l.machine.mu.Lock()
	first := !l.spun
	l.spun = true
	l.machine.mu.Unlock()
	if first {
		message := kernel.Caller() + " keeps running without blocking, so meshsim lets virtual time pass"
		l.machine.log(wire.InfoLevel, message)
	}
}

// Yields counts a yield as an effect of the fault stall. There are too many to log more than the first at each position.
func (l *scheduleLog) Yields(pc uintptr) {
	l.machine.Queue(wire.Action{Kind: wire.Stalled})
	if position, first := l.firstYield(pc); first {
		l.machine.log(wire.StallLevel, position+" yields for the first time")
	}
}

// firstYield returns the caller's position, unless a goroutine has yielded there before.
func (l *scheduleLog) firstYield(pc uintptr) (position string, first bool) {
	l.machine.mu.Lock()
	defer l.machine.mu.Unlock()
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
	l.machine.note(wait, wait+"; hosts share package-level variables, so one that pauses or blocks with this mutex stops the others")
}
