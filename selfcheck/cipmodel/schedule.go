package cipmodel

import (
	"time"

	"meshsim/scenarios/schema"
)

// Pause returns the backoff after a round, counted from 0.
func Pause(h *schema.Handshake, round int64) time.Duration {
	if round < h.Rounds {
		return h.Backoff << round
	}
	lastDoubled := h.Backoff << (h.Rounds - 1)
	return lastDoubled + time.Duration(round-h.Rounds+1)*lastDoubled
}

// triesBeforeHurry is the number of tries after which a sign of life first starts the retries over.
const triesBeforeHurry = 4

// Schedule counts the tries of a request.
type Schedule struct {
	Endless bool
	Last    bool  // the latest try was the last
	tries   int64 // since the retries started, or started over
	hurries int
}

// Try counts a try. It returns its timeout, and the backoff that follows, or 0.
func (s *Schedule) Try(h *schema.Handshake) (wait, pause time.Duration) {
	wait = h.Retry << (s.tries % h.Tries)
	s.tries++
	endsRound := s.tries%h.Tries == 0
	s.Last = endsRound && !s.Endless && s.tries >= h.Tries*h.Rounds
	if endsRound && !s.Last {
		pause = Pause(h, s.tries/h.Tries-1)
	}
	return wait, pause
}

// Hurry applies a sign of life, and reports whether the retries start over.
func (s *Schedule) Hurry() bool {
	if !s.Endless || s.tries < triesBeforeHurry<<s.hurries {
		return false
	}
	s.tries = 0
	s.hurries++
	return true
}
