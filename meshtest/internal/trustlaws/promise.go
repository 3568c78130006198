package trustlaws

import (
	"fmt"
	"math/bits"
	"slices"

	"meshsim/clock"
	"meshsim/trust"
)

// Record is meshtest.TrustRecord.
type Record struct {
	Level trust.Level
	Votes bool
	Now   clock.Time

	Truths, Lies, Warnings int
	Evidence               []trust.Evidence

	Peers  int
	Ballot []Vote

	LieTimes  []int64
	LiePlaces []int64 // among all statements
}

func (r *Record) add(e trust.Evidence) {
	r.Evidence = append(r.Evidence, e)
	switch {
	case e.Kind == trust.Verified:
		r.Truths++
	case e.By == "warnings":
		r.Warnings++
	case e.Kind == trust.Conflict:
		r.Lies++
		r.LieTimes, r.LiePlaces = append(r.LieTimes, int64(e.Now)), append(r.LiePlaces, int64(r.Truths+r.Lies))
	}
}

// MostWithin returns the most numbers that lie less than a window apart.
func MostWithin(sorted []int64, window int64) (most int) {
	for i := range sorted {
		if sorted[i]-sorted[i-most] < window {
			most++
		}
	}
	return most
}

// checkPromise asks the promise about the subject. A promise may read the whole record, so a long burst asks it only
// now and then, and on both sides of each change.
func (n *node) checkPromise() {
	const everyTime = 32
	r := n.record
	r.Level, r.Votes, r.Now, r.Peers = n.subject.level, n.standing() == standsTrusted, clock.Time(n.now), len(n.peers)
	hasChanged := r.Level != n.postponed.Level || r.Votes != n.postponed.Votes
	if hasChanged {
		n.askPostponed()
	}
	isRound := n.repeats < everyTime || bits.OnesCount(uint(n.repeats)) <= 2
	n.postponed, n.isPostponed = r, !isRound && !hasChanged
	if !n.isPostponed {
		r.Ballot = n.ballot()
		n.ask(r)
	}
}

// askPostponed asks the promise about the latest record, if that has not been done. n may be nil.
func (n *node) askPostponed() {
	if n != nil && n.isPostponed {
		n.isPostponed = false
		n.ask(n.postponed)
	}
}

func (n *node) ask(r Record) {
	rejects := func(level trust.Level, votes bool) bool {
		other := r
		other.Level, other.Votes = level, votes
		return n.promise(other) != nil
	}
	if !n.promiseBinds {
		n.promiseBinds = rejects(trust.Blocked, false) || rejects(trust.Probing, false) || rejects(trust.Trusted, false) ||
			rejects(trust.Trusted, true) || n.promise(r.withOppositeBallot()) != nil
	}
	err := n.promise(r)
	isVoteUnknown := !n.polled && r.Votes
	if err == nil || isVoteUnknown && !rejects(r.Level, false) {
		return
	}
	state := r.Level.String()
	if r.Level == trust.Trusted && !r.Votes {
		state = standsVoteless.String()
	}
	record := fmt.Sprintf("Truths %d, Lies %d, Warnings %d", r.Truths, r.Lies, r.Warnings)
	if r.Ballot != nil {
		record += fmt.Sprintf(", Ballot %+v", r.Ballot)
	}
	n.fail(lawPromise, "the peer is %s, with %s, and the promise says: %v", state, record, err)
}

// promise keeps a panic in the promise from being blamed on the model.
func (n *node) promise(r Record) error {
	defer func() {
		if p := recover(); p != nil {
			panic(breach{law: lawPromise, text: "TrustRule.Promise panics: " + describePanic(p)})
		}
	}()
	return n.Promise(r)
}

func (r Record) withOppositeBallot() Record {
	r.Ballot = slices.Clone(r.Ballot)
	for i := range r.Ballot {
		r.Ballot[i].Counted = !r.Ballot[i].Counted
	}
	return r
}
