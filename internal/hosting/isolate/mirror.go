package isolate

import (
	"fmt"
	"hash/crc32"
	"sync"

	"meshsim/internal/hosting/hostrun"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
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

func (h *hosts) local() build.Hosts {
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
	pristine := !hostrun.Started.Load()
	if !h.mirrors.Load() || c.repeatsHere() || h.interrupted() {
		return
	}
	h.mirrors.Store(false)
	differs := "the hosts of " + c.run + " act differently in this process than in a new one"
	if pristine && !c.failed && h.config.Fail != nil { // no earlier run can be the cause
		h.config.Fail(differs + ", so they are not deterministic, or the new one lacks their set-up; " + Advice)
		return
	}
	h.config.Warn(differs + "; results come from new processes, and this one no longer sees what hosts write; " + Advice)
}

func (h *hosts) interrupted() bool { return h.config.Interrupted != nil && h.config.Interrupted() }

// repeatsHere runs the hosts in this process, and reports whether they take the same steps.
func (c *child) repeatsHere() bool {
	m := &mirrorHosts{programs: c.programs, limit: c.seen.steps}
	own := c.options
	own.Hosts, own.NewChecks = m, nil // the checks have seen this run
	own.Stop = func() bool { return m.seen.steps == m.limit || c.owner.interrupted() }
	s, o, err := c.request.load(own)
	if err == nil {
		_, err = s.Run(o)
	}
	return err == nil && m.seen == c.seen
}

// transcript is a checksum of steps.
type transcript struct {
	steps int
	sum   uint32
}

func (t *transcript) add(s step) {
	text := fmt.Append(nil, s.Input)
	for _, a := range s.Actions {
		if a.Kind != hostrun.Fail { // a stack has addresses
			text = append(text, a.Data...)
		}
		a.Data = nil
		text = fmt.Append(text, a)
	}
	t.steps, t.sum = t.steps+1, crc32.Update(t.sum, crc32.IEEETable, text)
}

// mirrorHosts are the real hosts, with a transcript of their first steps.
type mirrorHosts struct {
	programs
	limit int // the original run may have been cut short
	seen  transcript
}

// NewHost implements build.Hosts.
func (m *mirrorHosts) NewHost(program string, env world.NodeEnv, run build.HostRun) build.Host {
	h := m.programs.NewHost(program, env, run).(*hostrun.Host)
	h.Machine = mirrored{h.Machine, m, env.Self}
	return h
}

type mirrored struct {
	hostrun.Machine
	hosts *mirrorHosts
	node  sim.NodeID
}

func (m mirrored) Handle(in hostrun.Input) []hostrun.Action {
	actions := m.Machine.Handle(in)
	if m.hosts.seen.steps < m.hosts.limit {
		m.hosts.seen.add(step{summarize(m.node, in), actions})
	}
	return actions
}
