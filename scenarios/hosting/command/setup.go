package command

import (
	"fmt"

	"meshsim/scenarios/hosting/wire"
)

// setupState tracks the commands that prepare a new disk. They take effect together or not at all, because such tools rarely
// sync their files or accept half-written ones, and a search would report that instead of testing the server.
type setupState struct {
	pending   bool   // the disk is not ready, so a program that runs is a set-up command
	index     int    // of that command
	succeeded bool   // it has exited with status 0 in the current step
	failure   string // describes the last failure that Restart has excused
}

// startSetup runs a set-up command. The first one gets a new disk.
func (s *supervisor) startSetup(in wire.Input, index int) {
	s.beginRun()
	s.setup.index = index
	in.Program = new(s.Setup[index](s.starts + 1))
	if index == 0 {
		in.DiskKept = false
		in.Program.EraseDisk = true
	}
	s.log(fmt.Sprintf("%s starts: %s", s.setup.name(), in.Program.Args[0]))
	s.step(in)
}

func (s setupState) name() string { return fmt.Sprintf("setup[%d]", s.index) }

// setupExited handles an exit that no fault has asked for.
func (s *supervisor) setupExited(status int) {
	switch {
	case status == 0:
		s.setup.succeeded = true
	case s.Restart > 0:
		s.setup.failure = fmt.Sprint(s.setup.name(), " ", s.previous)
		s.warn("failed set-up", "had to repeat its set-up, because "+s.setup.failure)
		s.setAlarm(s.Restart)
	default:
		s.fail(s.previous.withLastLine(fmt.Sprintf("%s exited with status %d", s.setup.name(), status)), nil)
	}
}

// continueSetup starts the next command or the server. It uses no timer, so that no fault can come before the sync.
func (s *supervisor) continueSetup() {
	s.setup.succeeded = false
	in := wire.Input{Kind: wire.RestartProgram, View: s.view}
	if next := s.setup.index + 1; next < len(s.Setup) {
		s.startSetup(in, next)
		return
	}
	s.setup = setupState{}
	in.Program = s.nextProgram()
	in.Program.SyncDisk = true
	s.step(in)
}

// UnfinishedSetup says how set-up keeps the server from starting. It returns "" if it doesn't.
func (h *Host) UnfinishedSetup() string {
	s := h.supervisor
	isRunning := s.setup.pending && s.running
	if isRunning && s.setup.failure == "" {
		return s.setup.name() + " was still running at the end"
	}
	return s.setup.failure
}
