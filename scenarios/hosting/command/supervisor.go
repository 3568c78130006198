package command

import (
	"errors"
	"fmt"
	"time"

	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
)

// The names of the built-in reports. Servers have only the first two.
const (
	reportRuns   = "runs"
	reportStatus = "status"
	reportOK     = "ok"
	reportStreak = "streak"
	reportIdle   = "idle"
)

const (
	noStatus         = -1      // until the first run ends
	killedStatus     = 128 + 9 // as a shell shows SIGKILL
	terminatedStatus = 128 + 15

	alarmBit = 1 << 55 // distinguishes the supervisor's timers from the machine's
)

// remote is a machine in another process.
type remote interface {
	// ask returns an error if the machine is lost through no fault of the program.
	ask(wire.Input) ([]wire.Action, error)
	close()
}

// supervisor is the hostrun.Machine of a command.
type supervisor struct {
	Config
	machine remote
	node    string
	now     func() time.Duration // true time

	view    wire.View     // of the current input
	actions []wire.Action // its result
	timer   uint64        // the tag of the machine's current timer
	alarm   uint64        // the tag of the timer for the next start or timeout

	setup    setupState
	starts   int
	running  bool
	stopping bool       // a fault has asked the program to end
	current  invocation // or the last one
	logged   int        // bytes
	reports  map[string]float64

	cadences map[string]hostrun.Cadence // of the reports that the current run has printed

	previous     ending // of the last run that has ended
	unaskedExits int    // of a server that is then restarted
	lastUnasked  ending

	serving       *serverRun // nil unless a server runs
	byUpgrade     map[string]Starts
	stoppingSince time.Duration

	lastSuccess time.Duration // of a client, in true time; until then, its first start
	done        bool          // the client needs no further run

	failed bool
	err    error // why the failure is no verdict on the program
}

// invocation is the state of one run of the program.
type invocation struct {
	partial [2][]byte      // the unfinished lines of stdout and stderr
	counts  map[string]int // of a client, which reports them when it ends

	lastLine string
	timedOut bool

	op       string // "" if the run is no operation of the history
	stdout   []byte // if it holds the operation's result
	negative bool   // a line has matched Missing or Mismatch
}

func newSupervisor(c Config, machine remote) *supervisor {
	reports := map[string]float64{reportRuns: 0, reportStatus: noStatus}
	if c.Client != nil {
		reports[reportOK], reports[reportStreak] = 0, 0
	}
	for name := range c.Count {
		reports[name] = 0
	}
	return &supervisor{
		Config: c, machine: machine, alarm: alarmBit, byUpgrade: map[string]Starts{},
		reports: reports, cadences: map[string]hostrun.Cadence{},
	}
}

// Handle implements hostrun.Machine.
func (s *supervisor) Handle(in wire.Input) []wire.Action {
	s.view, s.actions = in.View, s.actions[:0]
	switch in.Kind {
	case wire.ListBlocked, wire.ListState, wire.HashFiles:
		return s.query(in)
	case wire.Boot, wire.BootIdle:
		s.boot(in)
	case wire.PowerOff:
		s.query(in)
		s.interrupted()
		return nil // a node without power can't act
	case wire.KillProgram:
		s.warnOfKill()
		s.kill()
		s.interrupted()
	case wire.Signal:
		s.cancelAlarm()
		if s.running {
			s.stopping = true
			s.stoppingSince = s.now()
			s.step(in)
		}
	case wire.RestartProgram:
		if !s.running && !s.done {
			s.start(in)
		}
	case wire.Timer:
		switch in.Tag { // a superseded timer is not worth a round trip
		case s.alarm:
			s.ring()
		case s.timer:
			s.step(in)
		}
	case wire.Receive:
		s.step(in)
	}
	return s.actions
}

// Close implements hostrun.Machine.
func (s *supervisor) Close() { s.machine.close() }

func (s *supervisor) ask(in wire.Input) []wire.Action {
	actions, err := s.machine.ask(in)
	if err != nil {
		s.abort(err)
	}
	return actions
}

// query is ask for an input whose result can't fail the run, so that a failure must become an error.
func (s *supervisor) query(in wire.Input) []wire.Action {
	actions := s.ask(in)
	for _, a := range actions {
		if a.Kind == wire.Fail {
			s.abort(errors.New(a.Text))
			return nil
		}
	}
	return actions
}

// step passes an input to the machine, and handles the resulting actions.
func (s *supervisor) step(in wire.Input) {
	if s.failed {
		return
	}
	for _, a := range s.ask(in) {
		switch a.Kind {
		case wire.Output:
			s.output(a.Tag, a.Data)
		case wire.Exit:
			s.exited(a)
		case wire.Nudge: // a command shares no memory with other hosts
		case wire.Wake:
			s.timer = a.Tag
			s.queue(a)
		default:
			s.queue(a)
		}
	}
	if s.setup.succeeded {
		s.continueSetup()
	}
}

func (s *supervisor) boot(in wire.Input) {
	s.flush(killedStatus) // the lines that a power failure has cut off
	if !in.DiskKept {
		s.setup.pending = len(s.Setup) > 0
	}
	if in.Kind == wire.Boot && !s.done {
		s.start(in)
		return
	}
	in.Kind, in.Program = wire.BootIdle, new(s.Program(s.starts+1))
	s.step(in)
}

// start runs the program or its set-up, with a Boot or a RestartProgram.
func (s *supervisor) start(in wire.Input) {
	if s.setup.pending {
		s.startSetup(in, 0)
		return
	}
	in.Program = s.nextProgram()
	s.step(in)
}

func (s *supervisor) beginRun() {
	if s.Client == nil {
		s.forgetReports()
	}
	clear(s.cadences)
	s.cancelAlarm()
	s.running, s.stopping, s.current = true, false, invocation{counts: map[string]int{}}
}

// nextProgram records a start of the server or client, and describes it.
func (s *supervisor) nextProgram() *wire.Program {
	s.beginRun()
	s.starts++
	s.reports[reportRuns]++
	if s.Client != nil {
		s.clientStarts()
	} else {
		s.serving = &serverRun{s.Upgrade(), s.now()}
	}
	return new(s.Program(s.starts))
}

func (s *supervisor) kill() {
	if s.running {
		s.step(wire.Input{Kind: wire.KillProgram, View: s.view})
		s.flush(killedStatus)
		s.log("the command was killed")
	}
}

// interrupted records that the program is down, and stays down until its fault ends.
func (s *supervisor) interrupted() {
	s.cancelAlarm()
	if s.running {
		s.ended(killedStatus, false)
		s.serverEnded(false)
	}
}

// exited handles the program's own end. The action has a text if that was a panic.
func (s *supervisor) exited(exit wire.Action) {
	status, isClient := int(exit.Tag), s.Client != nil
	s.flush(status)
	s.cancelAlarm()
	switch {
	case exit.Text == "":
	case isClient || s.Restart == 0:
		s.fail(exit.Text, exit.Data)
	default:
		s.output(stderr, []byte(exit.Text+"\n"))
	}
	s.log(fmt.Sprint("the command exited with status ", status))
	switch {
	case s.stopping: // even with status 0, a client may not have done its work
		s.ended(status, false)
		s.warnOfFailedStop(status)
	case s.setup.pending:
		s.ended(status, false)
		s.setupExited(status)
	case isClient:
		s.ended(status, s.completeOperation(status))
		s.scheduleClient(status)
	case s.Restart > 0:
		s.ended(status, false)
		s.unaskedExits++
		s.lastUnasked = s.previous
		s.setAlarm(s.Restart)
	default:
		s.ended(status, false)
		cause := fmt.Sprintf("the server exited unasked with status %d; if it may exit, set the key client or restart", status)
		s.fail(s.previous.withLastLine(cause), nil)
	}
	s.serverEnded(!s.stopping)
}

// ended updates the reports after a run.
func (s *supervisor) ended(status int, succeeded bool) {
	s.running = false
	if !s.setup.pending {
		s.reports[reportStatus] = float64(status)
	}
	s.previous = ending{status, s.current.timedOut, s.current.lastLine}
	if s.Client != nil {
		s.reportClient(succeeded)
	}
}

func (s *supervisor) cancelAlarm() { s.alarm++ }

func (s *supervisor) setAlarm(after time.Duration) {
	s.cancelAlarm()
	s.queue(wire.Action{Kind: wire.Wake, Wait: after, Tag: s.alarm})
}

func (s *supervisor) ring() {
	if s.running {
		s.timeOut()
	} else {
		s.start(wire.Input{Kind: wire.RestartProgram, View: s.view})
	}
}

// queue adds actions to the result of the current input. The trace ends at the first failure.
func (s *supervisor) queue(actions ...wire.Action) {
	for _, a := range actions {
		if !s.failed {
			s.actions, s.failed = append(s.actions, a), a.Kind == wire.Fail
		}
	}
}

func (s *supervisor) fail(cause string, stack []byte) {
	s.queue(wire.Action{Kind: wire.Fail, Text: cause, Data: stack})
}

// abort ends the run with an error instead of a verdict.
func (s *supervisor) abort(err error) {
	if !s.failed {
		s.err = err
		s.queue(wire.Action{Kind: wire.Fail, Text: err.Error(), Tag: wire.Unlogged})
	}
}
