package machine

import (
	"slices"

	"meshsim/fuzz/oracle/record"
)

// Guesses is a depth-first search over the questions that a trace leaves open, such as the order of two
// steps in one instant. A model replays the run until no finding is left or no answers remain to try.
type Guesses struct {
	Replays  int             // so far
	Furthest *record.Finding // of the answers that explained the most

	answers []bool
	asked   int // in the current replay
	reached int
}

// Rewind prepares for a replay.
func (g *Guesses) Rewind() { g.asked = 0 }

// Guess answers the next question. The first answer to each is false.
func (g *Guesses) Guess() bool {
	if g.asked++; g.asked > len(g.answers) {
		g.answers = append(g.answers, false)
	}
	return g.answers[g.asked-1]
}

// Revise backtracks after a replay that ended with a finding when it had reached the given number of
// events. It reports whether other answers are left.
func (g *Guesses) Revise(f *record.Finding, reached int) bool {
	if reached >= g.reached {
		g.Furthest, g.reached = f, reached
	}
	for i, answer := range slices.Backward(g.answers[:g.asked]) {
		if !answer {
			g.answers, g.Replays = append(g.answers[:i], true), g.Replays+1
			return true
		}
	}
	return false
}
