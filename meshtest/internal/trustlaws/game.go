package trustlaws

import (
	"cmp"
	"fmt"
	"reflect"
	"runtime/debug"
	"strings"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trust"
)

// mode says which nodes play a history.
type mode int

const (
	alone    mode = iota // only the ideal node, without the marked steps
	compared             // also a second node, which gets the marked steps too
	twins                // two such second nodes
)

// outcome is the result of playing a history.
type outcome struct {
	breach  *breach
	blocked bool // at the end, by the first node

	loop, round, step, time int // where that block happened
}

// game plays a history on the ideal node, and perhaps on a second one that gets the marked steps too.
type game struct {
	outcome
	plain, marked *node
	extra         law // lawLie or lawTruth, once the second node has had such a step
	areTwins      bool
	parted        bool // only one node has blocked the peer, and rightly so
}

func (c *Check) newNode(h history, id sim.NodeID, ideal bool, start time.Duration) *node {
	n := &node{Check: c, ideal: ideal, polled: h.polled > 0, now: start, peers: map[sim.NodeID]*peerView{}}
	n.subject = n.peer(id)
	if h.anchor > 0 {
		n.subject.level, n.unjudged = trust.Trusted, true
	}
	n.boot(start, new(mesh.Store))
	return n
}

func (c *Check) play(h history, how mode) (result outcome) {
	g := &game{areTwins: how == twins}
	defer func() {
		g.recover(recover())
		result = g.outcome
		for i, n := range []*node{g.plain, g.marked} {
			if n != nil {
				c.evidence[i] = n.record.Evidence[:0]
			}
		}
	}()
	newMarked := func() *node {
		n := c.newNode(h, c.subjects[h.peer], false, time.Duration(h.late)*lateStart)
		n.now += time.Duration(h.old) * longUptime
		return n
	}
	if how == twins {
		g.plain = newMarked()
	} else {
		g.plain = c.newNode(h, c.plainID(h), true, 0)
	}
	g.plain.record.Evidence = c.evidence[0]
	if how != alone {
		g.marked = newMarked()
		g.marked.record.Evidence = c.evidence[1]
	}
	for i, l := range h.loops {
		for round := range l.rounds {
			for j := range l.steps {
				g.take(&l.steps[j], outcome{blocked: true, loop: i, round: round, step: j})
				g.plain.askPostponed()
				g.marked.askPostponed()
			}
		}
	}
	return g.outcome
}

// recover turns a panic into a breach.
func (g *game) recover(p any) {
	switch p := p.(type) {
	case nil:
	case breach:
		g.breach = &p
	default:
		g.breach = &breach{law: lawContract, text: "it panics: " + describePanic(p)}
	}
}

// describePanic must be called by a deferred function. It omits the calls of this package and its callers.
func describePanic(p any) string {
	_, calls, _ := strings.Cut(string(debug.Stack()), "\npanic(")
	calls, _, _ = strings.Cut(calls, "\n"+reflect.TypeFor[game]().PkgPath()+".(*")
	lines := strings.Split(calls, "\n")
	return strings.Join(append([]string{fmt.Sprint(p)}, lines[min(2, len(lines)):]...), "\n")
}

// take performs a step as often as it says. here is the outcome if it blocks the peer.
func (g *game) take(s *step, here outcome) {
	pause := time.Duration(s.pause) * time.Millisecond
	for here.time = 0; here.time < s.times && !g.parted; here.time++ {
		g.plain.advance(pause, here.time)
		isFirstHandshake := s.law == lawReconnect && !g.plain.subject.authenticated
		if s.law == "" || isFirstHandshake || g.areTwins {
			g.plain.doAll(s)
		}
		if g.plain.subject.level != trust.Blocked {
			g.outcome = outcome{}
		} else if !g.blocked {
			g.outcome = here
		}
		if g.marked != nil {
			g.marked.advance(pause, here.time)
			g.marked.doAll(s)
			if !g.areTwins && (s.law == lawLie || s.law == lawTruth) {
				g.extra = s.law
			}
			g.compare()
		}
		if s.act == actLiesToEnd && (g.blocked || g.hasToldEnoughLies(here.time+1)) {
			return
		}
	}
}

func (g *game) hasToldEnoughLies(lies int) bool {
	if lies <= manyLies+10*g.plain.subject.facts[trust.Verified].count {
		return false
	}
	if g.plain.keeps(lawEnough) {
		g.plain.fail(lawEnough, "the peer has told %d lies in a row, and isn't blocked", lies)
	}
	return true
}

func (g *game) compare() {
	without, with := g.plain.standing(), g.marked.standing()
	order := cmp.Compare(with, without)
	if g.marked.skipped {
		order = cmp.Compare(min(with, standsUntrusted), min(without, standsUntrusted))
	}
	if order > 0 && g.extra != lawTruth || order < 0 && g.extra != lawLie {
		g.marked.fail("", "the peer is %v; it should be %v", with, without)
	}
	g.parted = order != 0 && min(with, without) == standsBlocked
}
