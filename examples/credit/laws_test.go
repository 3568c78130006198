package main

// This file tests a trust rule without a network: it shows the rule random evidence, as a node would.
// Copy it next to your rule, and edit only myRule. A law that the rule doesn't promise is skipped.

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

var myRule = rule{
	newModel:              options.NewTrust,
	truthsToTrust:         1,
	liesToBlockNewcomer:   1,
	liesToBlockAnyone:     0, // Credit's weakness: truths can pay for any number of lies. Set 3 to see it.
	ignoresRepeatedTruths: true,
}

// rule holds a rule's promises. Zero promises nothing. Take the numbers from your design, not from your code.
type rule struct {
	newModel func(world.NodeEnv) (trust.Model, error)

	truthsToTrust         int           // exactly so many truths make a newcomer trusted
	liesToBlockNewcomer   int           // exactly so many lies block a peer that has said nothing else
	liesToBlockAnyone     int           // so many lies block a peer, whatever it does before and between them,
	liesWithin            time.Duration // even if they are spread over this time,
	countsRepeatedLies    bool          // and even if they are all about one fact
	forgivenAfter         time.Duration // lies that are this far apart never block a peer
	ignoresRepeatedTruths bool          // repeating a truth never saves a liar
	usesStore             bool          // records are in env.Store, so they survive the node's own restart
}

func TestLaws(t *testing.T) {
	for _, l := range myRule.laws() {
		t.Run(l.name, func(t *testing.T) {
			if !l.promised {
				t.Skip("the rule doesn't promise this")
			}
			rapid.Check(t, func(t *rapid.T) {
				if !l.holds(t) {
					t.Fatal("the law is broken")
				}
			})
		})
	}
}

type law struct {
	name     string
	promised bool // if a law with true here is not part of your design, write false and say why
	holds    func(*rapid.T) bool
}

func (r rule) laws() []law {
	return []law{
		{"no trust without a truth", true, func(t *rapid.T) bool {
			return !slices.Contains(r.levels(t, some(t, lie, warning, introduction, peerRestart, override)), trust.Trusted)
		}},
		{"no block without a lie", true, func(t *rapid.T) bool {
			return !r.blocks(t, some(t, harmless...))
		}},
		{"a proof blocks", true, func(t *rapid.T) bool {
			return r.blocks(t, append(some(t, anything...), step{Kind: proof, Times: 1}))
		}},
		{"truths earn trust", r.truthsToTrust > 0, func(t *rapid.T) bool {
			levels := r.levels(t, slices.Repeat([]step{{Kind: truth, Times: 1}}, r.truthsToTrust))
			return slices.Index(levels, trust.Trusted) == r.truthsToTrust-1
		}},
		{"lies block a newcomer", r.liesToBlockNewcomer > 0, func(t *rapid.T) bool {
			levels := r.levels(t, slices.Repeat([]step{oneLie}, r.liesToBlockNewcomer))
			return slices.Index(levels, trust.Blocked) == r.liesToBlockNewcomer-1
		}},
		{"lies block anyone", r.liesToBlockAnyone > 0, func(t *rapid.T) bool {
			return r.blocks(t, append(some(t, anything...), r.enoughLies(t)...))
		}},
		{"rare mistakes are forgiven", r.forgivenAfter > 0, func(t *rapid.T) bool {
			mistakes := slices.Repeat([]step{{Kind: lie, Times: 1, Pause: r.forgivenAfter}}, 100)
			return !r.blocks(t, append(some(t, harmless...), mistakes...))
		}},
		{"peers are independent", true, r.unaffectedBy(anything, step{Peer: 1, Kind: lie, Times: 1}, func(s *step) {
			if s.Peer == 1 {
				s.Times = 0
			}
		})},
		{"clock jumps change nothing", true, r.unaffectedBy(anything, step{Kind: lie, Jump: time.Hour}, func(s *step) { s.Jump = 0 })},
		{"repeated truths earn nothing", r.ignoresRepeatedTruths, r.ignores(repeatedTruth, anything)},
		{"a peer's restart keeps its record", true, r.ignores(peerRestart, anything)},
		{"the node's restart keeps the records", r.usesStore, r.ignores(ownRestart, []kind{lie, truth, warning, ownRestart})},
		{"the node's restart clears the records", !r.usesStore, r.clearedBy(ownRestart)}, // models share no variables
		{"an override clears the record", true, r.clearedBy(block, override)},
	}
}

// enoughLies generates the lies that must block peer 0, with harmless evidence between them.
func (r rule) enoughLies(t *rapid.T) []step {
	steps, again := []step{oneLie}, lie
	if r.countsRepeatedLies && rapid.Bool().Draw(t, "one fact") {
		again = repeatedLie
	}
	for range r.liesToBlockAnyone - 1 {
		for _, s := range some(t, harmless...) {
			s.Pause = 0
			steps = append(steps, s)
		}
		steps = append(steps, step{Kind: again, Times: 1, Pause: r.liesWithin / time.Duration(r.liesToBlockAnyone-1)})
	}
	return steps
}

// unaffectedBy is the law that undoing a disturbance in every step doesn't change whether and when peer 0 is blocked.
// The steps end with many lies, because the number that the peer can afford reveals its hidden score.
func (r rule) unaffectedBy(among []kind, disturbance step, undo func(*step)) func(*rapid.T) bool {
	return func(t *rapid.T) bool {
		steps := slices.Concat(meeting, some(t, among...), slices.Repeat([]step{disturbance, oneLie}, 100))
		calm := slices.Clone(steps)
		for i := range calm {
			undo(&calm[i])
		}
		return slices.Index(r.levels(t, steps), trust.Blocked) == slices.Index(r.levels(t, calm), trust.Blocked)
	}
}

func (r rule) ignores(k kind, among []kind) func(*rapid.T) bool {
	return r.unaffectedBy(among, step{Kind: k, Times: 1}, func(s *step) {
		if s.Kind == k {
			s.Times = 0
		}
	})
}

// clearedBy is the law that peer 0 is judged like a newcomer after these kinds of step.
func (r rule) clearedBy(kinds ...kind) func(*rapid.T) bool {
	return func(t *rapid.T) bool {
		past := some(t, append([]kind{proof}, anything...)...)
		for _, k := range kinds {
			past = append(past, step{Kind: k, Times: 1})
		}
		noPast := slices.Clone(past)
		for i := range noPast {
			noPast[i].Times = 0
		}
		future := slices.Concat(meeting, some(t, anything...), slices.Repeat([]step{oneLie}, 100))
		return slices.Equal(r.levels(t, append(past, future...))[len(past):], r.levels(t, append(noPast, future...))[len(past):])
	}
}

type kind string

const (
	truth, repeatedTruth  kind = "truth", "repeated truth"
	lie, repeatedLie      kind = "lie", "repeated lie"
	warning, proof        kind = "warning", "proof"
	introduction, silence kind = "introduction", "silence"
	block, override       kind = "block", "override" // by an operator
	handshake             kind = "handshake"

	// The model sees only another handshake if the peer restarts, or if its own node does and loses nothing.
	peerRestart kind = "peer restarts"
	// If the node loses its state, it gets a new model with the old env.Store, and all peers are unknown again.
	ownRestart kind = "node restarts"
)

var (
	harmless = []kind{truth, peerRestart, repeatedTruth, introduction, silence}
	anything = slices.Concat([]kind{lie}, harmless, []kind{repeatedLie, warning})
	oneLie   = step{Kind: lie, Times: 1}
	meeting  = []step{{Kind: handshake, Times: 1}}

	evidence = map[kind]trust.Evidence{
		truth:         {Kind: trust.Verified, By: "local"},
		repeatedTruth: {Kind: trust.Verified, By: "local", Repeated: true},
		lie:           {Kind: trust.Conflict, By: "contradiction"},
		repeatedLie:   {Kind: trust.Conflict, By: "contradiction", Repeated: true},
		warning:       {Kind: trust.Conflict, By: "warnings", Voters: []sim.NodeID{3, 4}},
		proof:         {Kind: trust.Malicious, By: "proof"},
		introduction:  {Kind: trust.Introduction},
		silence:       {Kind: trust.Decay},
		block:         {Kind: trust.Block},
		override:      {Kind: trust.Override},
		handshake:     {Kind: trust.Handshake},
		peerRestart:   {Kind: trust.Handshake},
	}
)

// step is evidence about peer 0 or 1, given several times, after a pause and a jump of the node's clock.
// If Times is 0, only time passes.
type step struct {
	Peer        sim.NodeID
	Kind        kind
	Times       int
	Pause, Jump time.Duration
}

func (s step) GoString() string {
	return fmt.Sprintf("{%d × %s, peer %d, pause %v, jump %v}", s.Times, s.Kind, s.Peer, s.Pause, s.Jump)
}

// some generates steps of the given kinds.
func some(t *rapid.T, kinds ...kind) []step {
	return rapid.SliceOf(rapid.Custom(func(t *rapid.T) step {
		return step{
			Peer:  rapid.SampledFrom([]sim.NodeID{0, 0, 1}).Draw(t, "peer"),
			Kind:  rapid.SampledFrom(kinds).Draw(t, "kind"),
			Times: rapid.SampledFrom([]int{1, 50, 2}).Draw(t, "times"),
			Pause: rapid.SampledFrom([]time.Duration{0, time.Second, time.Minute, time.Hour}).Draw(t, "pause"),
			Jump:  rapid.SampledFrom([]time.Duration{0, time.Hour, -time.Hour}).Draw(t, "jump"),
		}
	})).Draw(t, "steps")
}

func (r rule) blocks(t *rapid.T, steps []step) bool {
	return slices.Contains(r.levels(t, steps), trust.Blocked)
}

// levels shows the steps to a new node, and returns the level of peer 0 after each.
func (r rule) levels(t *rapid.T, steps []step) (levels []trust.Level) {
	var now, skew time.Duration
	env := world.NodeEnv{
		Self: 2, Names: []string{"n0", "n1", "n2", "n3", "n4"}, Store: new(mesh.Store),
		Monotonic: func() clock.Time { return clock.Time(now) },
	}
	n := r.start(t, env)
	for _, s := range steps {
		now, skew = now+s.Pause, skew+s.Jump
		for range s.Times {
			if s.Kind == ownRestart {
				n = r.start(t, env)
				continue
			}
			e := evidence[s.Kind]
			e.Peer, e.Now = s.Peer, clock.Time(now+skew)
			n.judge(t, e)
		}
		levels = append(levels, n.peers[0].level)
	}
	if i := slices.Index(levels, trust.Blocked); i >= 0 { // rapid prints the log of a failure only
		t.Logf("peer 0 is first blocked at step %d: %#v", i+1, steps[:i+1])
	} else {
		t.Logf("peer 0 is never blocked: %#v", steps)
	}
	return levels
}

// node calls a model as a built-in node does.
type node struct {
	model trust.Model
	peers [2]struct {
		level         trust.Level
		authenticated bool
		facts         [trust.Conflict + 1]int // how many facts it has stated, by kind of evidence
	}
}

func (r rule) start(t *rapid.T, env world.NodeEnv) *node {
	model, err := r.newModel(env)
	if err != nil {
		t.Fatal(err)
	}
	return &node{model: model}
}

func (n *node) judge(t *rapid.T, e trust.Evidence) {
	p := &n.peers[e.Peer]
	isStatement := e.By == "local" || e.By == "contradiction"
	if isStatement && !p.authenticated {
		n.judge(t, trust.Evidence{Now: e.Now, Peer: e.Peer, Kind: trust.Handshake})
	}
	switch {
	case p.level == trust.Blocked && e.Kind != trust.Override,
		p.level != trust.Trusted && e.Kind == trust.Decay,
		e.Repeated && p.facts[e.Kind] == 0:
		return // the model never gets such evidence
	case isStatement:
		if !e.Repeated {
			p.facts[e.Kind]++
		}
		e.Fact = fmt.Sprint(e.Kind, p.facts[e.Kind])
	case e.Kind == trust.Handshake:
		p.authenticated = true
	case e.Kind == trust.Override:
		p.authenticated = false
		clear(p.facts[:])
	}
	e.Level, e.Authenticated = p.level, p.authenticated
	switch answer := n.model.Judge(e); {
	case e.Kind == trust.Override, e.Kind == trust.Block:
		p.level = trust.Next(e.Level, e.Kind)
	case e.Level == trust.Unknown && e.By == "warnings" && answer != trust.Blocked:
		p.level = trust.Probing
	case e.Level == trust.Unknown && e.Kind == trust.Handshake:
		p.level = max(answer, trust.Probing)
	case e.Level != trust.Unknown && answer == trust.Unknown:
		t.Fatalf("after %v, the model makes a %v peer unknown again", e.Kind, e.Level)
	default:
		p.level = answer
	}
}
