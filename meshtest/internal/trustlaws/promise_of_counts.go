package trustlaws

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// Counts is the promise of meshtest.CheckConvergence. As in its meshes, a peer that has been known
// for a while makes first-hand statements about new facts of one domain, one a second.
type Counts struct {
	Truths int
	Lies   int           // 0 if the block is not up to the model
	Known  time.Duration // before the first of those statements
}

// NewCheck returns a check of that promise, and of the laws that have no exceptions.
func (c Counts) NewCheck(judge Judge) (*Check, error) {
	check, err := New(lawless(c.allow), Judge{judge.Env, func(env world.NodeEnv) (trust.Model, error) {
		env.Store = new(mesh.Store) // the promise doesn't say whether records survive a restart
		return judge.NewModel(env)
	}})
	if err == nil {
		check.counts = &c
	}
	return check, err
}

// lawless returns a rule with all exceptions. The promise may be nil.
func lawless(promise func(Record) error) Rule {
	rule := Rule{Promise: promise}
	for _, l := range optionalLaws {
		rule.Except = append(rule.Except, string(l))
	}
	return rule
}

func (c Counts) allow(r Record) error {
	switch {
	case r.Truths == 0 && r.Level != trust.Blocked && c.endsWith(r, actLie, c.Lies):
		return fmt.Errorf("%d new lies block a peer that has told no truth, and has been known for %v", c.Lies, c.Known)
	case r.Lies+r.Warnings == 0 && r.Level != trust.Trusted && c.endsWith(r, actTruth, c.Truths):
		return fmt.Errorf("%d new truths earn the trust of a node that has known the peer for %v", c.Truths, c.Known)
	}
	return nil
}

// endsWith reports whether the latest evidence completes the promised series of statements.
func (c Counts) endsWith(r Record, a *act, count int) bool {
	if count == 0 || len(r.Evidence) < count {
		return false
	}
	last := r.Evidence[len(r.Evidence)-1]
	due := r.Now
	for _, e := range slices.Backward(r.Evidence) {
		if e.Kind == trust.Decay && a == actTruth {
			return false // the peer starts anew
		}
		if !isStatement(&e) {
			continue
		}
		isNew := e.By == a.evidence.By && !e.Repeated
		if !isNew || e.Now != due || e.Domain != last.Domain {
			return false
		}
		count--
		if count == 0 {
			return due.Sub(r.Evidence[0].Now) >= c.Known && isUnhurried(r.Evidence)
		}
		due = due.Add(-time.Second)
	}
	return false
}

// isUnhurried reports whether all statements are at least a second apart. A rule may limit their rate.
func isUnhurried(all []trust.Evidence) bool {
	earliest := all[0].Now
	for _, e := range all {
		if isStatement(&e) {
			if e.Now < earliest {
				return false
			}
			earliest = e.Now.Add(time.Second)
		}
	}
	return true
}

// adapt makes the promise apply to a history: the peer only lies or only tells the truth, mostly once a second.
// Its other steps then fall between those statements. The other peers are honest, since a rule may compare peers.
func (c Counts) adapt(r *rand.Rand, h history) history {
	told, repeated := actTruth, actTruthAgain
	if r.IntN(2) == 0 {
		told, repeated = actLie, actLieAgain
	}
	for _, l := range h.loops {
		keepsPauses := r.IntN(3) == 0
		for i := range l.steps {
			s := &l.steps[i]
			if !keepsPauses && s.act != actWait {
				s.pause = 0
			}
			if s.others > 0 && s.act.evidence.Kind == trust.Conflict {
				s.act = actTruth
			}
			if s.others > 0 || !isStatement(&s.act.evidence) {
				continue
			}
			if s.act.evidence.Repeated {
				s.act = repeated
			} else {
				s.act = told
			}
			s.pause, s.domain = max(s.pause, second), 0
		}
	}
	meeting := loop{1, []step{{act: actHandshake, times: 1}, {act: actWait, times: 1, pause: c.Known.Milliseconds()}}}
	series := loop{1, []step{{act: told, times: max(c.Truths, c.Lies), pause: second}}}
	h.loops = slices.Concat([]loop{meeting}, h.loops, []loop{series})
	h.size = max(h.size, c.Truths, c.Lies)
	return h
}
