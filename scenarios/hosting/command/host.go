package command

import (
	"fmt"
	"maps"
	"regexp"
	"runtime"
	"time"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
)

// Config describes the command of one node.
type Config struct {
	// Program describes the n-th start, counting from 1. Its path must be absolute, and the binary must have the overlay.
	Program func(n int) wire.Program
	// Setup likewise describes the commands that precede the n-th start of a server if its disk is new.
	Setup []func(n int) wire.Program
	// Upgrade names the fault whose command Program now uses. It returns "" for the node's own command.
	Upgrade func() string
	// FaultBegins reports whether any outage begins in an interval of true time, including its ends.
	FaultBegins func(from, to time.Duration) bool

	Restart time.Duration             // after a server exits unasked; if 0, that fails the run
	Never   *regexp.Regexp            // a line that matches fails the run
	Count   map[string]*regexp.Regexp // the numbers of matching lines are reported under these names
	Client  *Client                   // nil for a server
}

// Supported returns an error if commands can't run on this platform.
func Supported() error {
	if platform := runtime.GOOS + "/" + runtime.GOARCH; platform != "linux/amd64" {
		return fmt.Errorf("the key command needs linux/amd64, but this is %s; use a container or a virtual machine", platform)
	}
	return nil
}

// Host is the assemble.Host of a node that has a command.
type Host struct {
	*hostrun.Host
	supervisor *supervisor
	env        world.NodeEnv
}

// New returns the host of a node. Its process starts when the node does, and ends with Close.
func New(c Config, env world.NodeEnv, run assemble.HostRun) *Host {
	onNode := func(program func(int) wire.Program) func(int) wire.Program {
		return func(n int) wire.Program {
			p := program(n)
			p.Node, p.StuckSites = hostrun.NodeOf(p.Args[0], env, run), hostrun.Overruns.Sites()
			return p
		}
	}
	c.Program = onNode(c.Program)
	for i, program := range c.Setup {
		c.Setup[i] = onNode(program)
	}
	s := newSupervisor(c, &child{limit: replyLimit})
	s.node = env.Names[env.Self]
	s.now = func() time.Duration { return time.Duration(env.Now()) }
	return &Host{hostrun.New(s, env, run), s, env}
}

// LiveReports returns the numbers that expectations can read. They bypass the node's steps, because they also change
// while it is paused or down.
func (h *Host) LiveReports() map[string]float64 {
	reports := maps.Clone(h.supervisor.reports)
	if h.supervisor.Client != nil {
		reports[reportIdle] = (time.Duration(h.env.Now()) - h.supervisor.lastSuccess).Seconds()
	}
	return reports
}

// ReportHistory implements assemble.Reporter.
func (h *Host) ReportHistory(name string) (assemble.ReportHistory, bool) {
	cadence, ok := h.supervisor.cadences[name]
	return cadence.ReportHistory, ok
}

// ReporterRuns implements assemble.Reporter. A line of output doesn't tell which goroutine printed it.
func (h *Host) ReporterRuns(string) bool { return h.supervisor.running }

// Unexercised says why the node's client has tested nothing. It returns "" if it has succeeded, and for a server.
func (h *Host) Unexercised() string {
	switch s := h.supervisor; {
	case s.Client == nil || s.reports[reportOK] > 0:
		return ""
	case s.starts == 0:
		return "never ran"
	case s.reports[reportStatus] == noStatus:
		return "never finished its first run"
	default:
		return fmt.Sprintf("never succeeded; its last run %v", s.previous)
	}
}

// UnaskedExits counts the exits and panics that Restart has excused, and describes the last one.
func (h *Host) UnaskedExits() (count int, last string) {
	return h.supervisor.unaskedExits, h.supervisor.lastUnasked.String()
}

// Err returns the reason why the run has no valid verdict, or nil. Call it after the run.
func (h *Host) Err() error {
	if err := h.supervisor.finalError(); err != nil {
		return fmt.Errorf("the command of node %s: %w", h.env.Names[h.env.Self], err)
	}
	return nil
}
