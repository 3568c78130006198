package isolate

import (
	"fmt"
	"hash/crc32"
	"math"
	"sync"
	"time"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/run"
)

// here keeps mirrors from overlapping with other hosts in this process, because hosts that expect a process of
// their own don't lock their variables. A mirror can't wait for a run, whose caller may interleave the two.
var here struct {
	sync.Mutex          // held during a mirror
	runs       int      // with localHosts
	postponed  []*child // to be mirrored after those runs
}

// localHosts are the hosts of a run that stays in this process.
type localHosts struct {
	programs
	release func()
}

// Release is called after the hosts have ended.
func (h localHosts) Release() { h.release() }

func (h *hosts) local() assemble.Hosts {
	here.Lock()
	defer here.Unlock()
	here.runs++
	return localHosts{h.programs, sync.OnceFunc(func() {
		here.Lock()
		here.runs--
		postponed := here.postponed
		here.postponed = nil
		here.Unlock()
		for _, c := range postponed {
			c.mirror()
		}
	})}
}

// mirror repeats the finished run in this process, for callers that read what their hosts wrote. Without
// Options.Processes, nothing tells whether they do.
func (c *child) mirror() {
	here.Lock()
	defer here.Unlock()
	if here.runs > 0 {
		here.postponed = append(here.postponed, c)
		return
	}
	h := c.owner
	if !h.mirrors.Load() || h.interrupted() {
		return
	}
	pristine := !hostrun.Started.Load()
	seen, err := c.repeatHere()
	if err == nil && seen.sum == c.seen.sum || h.interrupted() {
		return
	}
	differs := "the hosts of " + c.run + " act differently in this process than in a new one"
	mayPass := h.config.Fail != nil && !c.failed // go test hides the warnings of a test that passes
	switch {
	case mayPass && pristine: // no earlier run can be the cause
		h.mirrors.Store(false)
		h.config.Fail(differs + ", so they are not deterministic, or the new one lacks their set-up; " + Advice)
	case mayPass && (err != nil || seen.failed):
		h.mirrors.Store(false)
		h.config.Fail(differs + ": they fail only here, so the test may miss what they write; " + Advice)
	case !h.warned.Swap(true):
		h.config.Warn(differs + "; results come from new processes, but variables have what hosts wrote in this one; " + Advice)
	}
}

func (h *hosts) interrupted() bool { return h.config.Interrupted != nil && h.config.Interrupted() }

// repeatHere runs the hosts in this process, and returns their outputs.
func (c *child) repeatHere() (transcript, error) {
	var seen transcript
	var now time.Duration
	limit := c.seen.outputs // the original run may have been cut short
	if c.complete {
		limit = math.MaxInt
	}
	own := c.options
	own.NewChecks = nil // the checks have seen this run
	own.Hosts = tappedHosts{c.programs, func(s step) []wire.Action {
		now = s.Input.Now
		if seen.outputs < limit {
			seen.add(s)
		}
		return s.Actions
	}}
	own.Stop = func() bool { return seen.outputs >= limit && now >= c.seen.now || c.owner.interrupted() }
	s, o, err := c.request.load(own)
	if err == nil {
		_, err = run.Run(s, o)
	}
	return seen, err
}

// transcript is a checksum of what hosts output. It omits timers, since those of package initializers carry over between runs.
type transcript struct {
	outputs int
	sum     uint32
	now     time.Duration // of the latest step
	failed  bool          // a host has failed the run
}

func (t *transcript) add(s step) {
	if s.Input.Kind == wire.PowerOff { // also follows the end of a run
		return
	}
	t.now = s.Input.Now
	for _, a := range s.Actions {
		t.failed = t.failed || a.Kind == wire.Fail
		switch a.Kind {
		case wire.Send, wire.Event, wire.Log, wire.Report, wire.Fail:
			text := fmt.Appendln(nil, s.Input.Node, t.now, a.Kind, a.To, a.Name, a.Text, a.Value)
			if a.Kind == wire.Send {
				text = append(text, a.Data...)
			}
			t.outputs, t.sum = t.outputs+1, crc32.Update(t.sum, crc32.IEEETable, text)
		}
	}
}
