package command

import (
	"bytes"
	"fmt"
	"time"

	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
)

// Starts summarizes the runs of one of a server's commands: its own, or that of an upgrade.
type Starts struct {
	exits      uptimes // of the runs that ended although no fault asked for that
	unprovoked uptimes // of those among them during which no fault began
	last       ending

	survived time.Duration // the longest run that lasted until a fault or the end
}

type uptimes struct {
	count             int
	shortest, longest time.Duration
}

func (u *uptimes) add(uptime time.Duration) {
	if u.count == 0 || uptime < u.shortest {
		u.shortest = uptime
	}
	u.longest = max(u.longest, uptime)
	u.count++
}

// NeverRan reports whether the command has had no time to run.
func (s Starts) NeverRan() bool { return s.exits.count == 0 && s.survived == 0 }

// Failure describes a command that has exited at every start, and returns "" for any other.
func (s Starts) Failure() string {
	needed := s.neededUptime()
	if s.exits.count == 0 || s.survived > needed {
		return ""
	}
	text := fmt.Sprint("exited at every start, and last ", s.last)
	if s.survived > 0 {
		text += fmt.Sprintf("; one that was cut short after %v would count after %v",
			s.survived.Round(time.Millisecond), needed.Round(time.Millisecond))
	}
	return text
}

// neededUptime returns how long a run must last to show that the command works. A restart loop is usually in the middle
// of a run when a fault or the end comes, so that run must clearly outlast the failed ones. Less is needed if faults
// may have made a working server exit.
func (s Starts) neededUptime() time.Duration {
	spread := s.unprovoked.longest - s.unprovoked.shortest
	needed := s.unprovoked.longest + spread
	if s.exits.count > 1 {
		needed = max(needed, min(s.exits.longest, 2*s.exits.shortest))
	}
	return needed
}

// StartsOf returns the record of a server's command, given a result of Config.Upgrade.
func (h *Host) StartsOf(upgrade string) Starts {
	s := h.supervisor
	starts := s.byUpgrade[upgrade]
	if s.serving != nil && s.serving.upgrade == upgrade {
		starts.survived = max(starts.survived, s.uptime())
	}
	return starts
}

// serverRun is a run of a server that has not ended.
type serverRun struct {
	upgrade string
	since   time.Duration
}

func (s *supervisor) uptime() time.Duration { return s.now() - s.serving.since }

// serverEnded adds the current run of a server, if there is one, to the record of its command.
func (s *supervisor) serverEnded(unasked bool) {
	if s.serving == nil {
		return
	}
	starts, uptime := s.byUpgrade[s.serving.upgrade], s.uptime()
	if unasked {
		starts.exits.add(uptime)
		if !s.FaultBegins(s.serving.since, s.now()) {
			starts.unprovoked.add(uptime)
		}
		starts.last = s.previous
	} else {
		starts.survived = max(starts.survived, uptime)
	}
	s.byUpgrade[s.serving.upgrade] = starts
	s.serving = nil
}

// warnOfFailedStop judges a server's exit after SIGTERM. A program need not handle that signal.
func (s *supervisor) warnOfFailedStop(status int) {
	if s.serving != nil && status != 0 && status != terminatedStatus {
		s.warn("failed stop", fmt.Sprint("got SIGTERM, and ", s.previous))
	}
}

// warnOfKill precedes a kill by a fault.
func (s *supervisor) warnOfKill() {
	if s.serving != nil && s.stopping && s.now() > s.stoppingSince {
		s.warn("killed", fmt.Sprintf("was killed, because it still ran %v after SIGTERM", s.now()-s.stoppingSince))
	}
}

// warnOfRecoveredPanic looks for the line that net/http logs instead of ending the program.
func (s *supervisor) warnOfRecoveredPanic(line []byte) {
	if bytes.Contains(line, []byte("http: panic serving")) || bytes.Contains(line, []byte("http2: panic serving")) {
		const format = `recovered from a panic in an HTTP handler: %.200q; output.never = "panic serving" would fail the run`
		s.warn("recovered panic", fmt.Sprintf(format, hostrun.StableText(string(line))))
	}
}

// warn adds a warning about the node. The summary shows one of each kind.
func (s *supervisor) warn(kind, text string) {
	s.queue(wire.Action{Kind: wire.Note, Name: kind, Text: s.node + " " + text})
}
