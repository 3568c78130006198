package trustlaws

import (
	"slices"
	"time"

	"meshsim/sim"
	"meshsim/trust"
)

// history is what two nodes see. Loops keep it short, however long a bug takes to show.
type history struct {
	loops []loop
	peer  int // an index in subjects
	size  int // the most times that a step happens, over all rounds

	// These are 0 or 1, so that they shrink like other numbers.
	anchor  int // the peer is trusted from the start
	polled  int // both nodes ask Count about the peer after each step
	renamed int // the second node knows the peer by another id
	late    int // the second node's clock starts later
	old     int // so does the history, but not its model
}

type loop struct {
	rounds int
	steps  []step
}

// step happens several times, each after a pause. Only the second node sees a step that has a law.
type step struct {
	act   *act
	law   law
	times int
	pause int64 // in milliseconds

	first, others int // a range of roles.others, if the step is about other peers
	domain        int // an index in domains
}

type act struct {
	name     string
	evidence trust.Evidence
	jump     time.Duration
}

var (
	actTruth      = &act{name: "truth", evidence: trust.Evidence{Kind: trust.Verified, By: "local"}}
	actQuorum     = &act{name: "truth by quorum", evidence: trust.Evidence{Kind: trust.Verified, By: "quorum"}}
	actTruthAgain = &act{name: "repeated truth", evidence: trust.Evidence{Kind: trust.Verified, By: "local", Repeated: true}}
	actLie        = &act{name: "lie", evidence: trust.Evidence{Kind: trust.Conflict, By: "contradiction"}}
	actCitation   = &act{name: "false citation", evidence: trust.Evidence{Kind: trust.Conflict, By: "citation"}}
	actLiesToEnd  = &act{name: "lies without end", evidence: actLie.evidence}
	actLieAgain   = &act{name: "repeated lie", evidence: trust.Evidence{Kind: trust.Conflict, By: "contradiction", Repeated: true}}
	actWarning    = &act{name: "warning", evidence: trust.Evidence{Kind: trust.Conflict, By: "warnings"}}
	actProof      = &act{name: "proof", evidence: trust.Evidence{Kind: trust.Malicious, By: "proof"}}
	actEquivocate = &act{name: "equivocation", evidence: trust.Evidence{Kind: trust.Malicious, By: "equivocation"}}
	actIntroduce  = &act{name: "introduction", evidence: trust.Evidence{Kind: trust.Introduction}}
	actDecay      = &act{name: "decay", evidence: trust.Evidence{Kind: trust.Decay}}
	actBlock      = &act{name: "operator's block", evidence: trust.Evidence{Kind: trust.Block}}
	actOverride   = &act{name: "override", evidence: trust.Evidence{Kind: trust.Override}}
	actHandshake  = &act{name: "handshake", evidence: trust.Evidence{Kind: trust.Handshake}}
	actWait       = &act{name: "wait"}
	actRestart    = &act{name: "restart of the node"}
	actRead       = &act{name: "Count and Describe"}
	actJumpAhead  = &act{name: "clock jump by 1h", jump: time.Hour}
	actJumpBack   = &act{name: "clock jump by -1h", jump: -time.Hour}
)

var domains = []string{"general", "a", "b"}

const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute

	longestStep = 60 * 24 * hour // over all rounds; 32 bits of milliseconds end sooner
	manyLies    = 1000
	lateStart   = 520 * 7 * 24 * time.Hour // whole weeks keep a rule's periods aligned
	longUptime  = 10 * 7 * 24 * time.Hour
)

// bounded returns a copy whose steps are neither too long nor too costly.
func (h history) bounded() history {
	h = h.clone()
	for i := range h.loops {
		l := &h.loops[i]
		for _, s := range l.steps {
			l.rounds = min(l.rounds, max(h.size/max(s.others/fewPeers, 1), 1))
		}
		for j := range l.steps {
			s := &l.steps[j]
			if s.act == actRestart || s.act == actOverride {
				s.times = min(s.times, 2)
			}
			s.times = min(s.times, max(h.size/l.rounds/max(s.others/2, 1), 1))
			if n := int64(l.rounds * s.times); s.pause*n > longestStep {
				s.pause = longestStep / n / second * second
			}
		}
	}
	return h
}

func (h history) clone() history {
	h.loops = slices.Clone(h.loops)
	for i := range h.loops {
		h.loops[i].steps = slices.Clone(h.loops[i].steps)
	}
	return h
}

// plainID is the id by which the first node knows the peer.
func (r *roles) plainID(h history) sim.NodeID { return r.subjects[(h.peer+h.renamed)%len(r.subjects)] }

func (h history) has(matches func(step) bool) bool {
	return slices.ContainsFunc(h.loops, func(l loop) bool { return slices.ContainsFunc(l.steps, matches) })
}
