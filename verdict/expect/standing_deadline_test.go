package expect

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

// Two failures come at 10 and 12, and their harm shows by 15 and 17. A third fault then leaves one deadline for both.
func TestAMergedDeadlineWaitsForTheHarmOfBothFailures(t *testing.T) {
	for name, c := range map[string]struct {
		holdsAt clock.Time
		isMet   bool
	}{
		"before the second harm shows": {16, false},
		"when it would have shown":     {17, true},
	} {
		s := standingDeadlines{
			earlier: standingDeadline{fault: "first", from: 10, harmShows: 15, by: 19},
			latest:  standingDeadline{fault: "second", from: 12, harmShows: 17, by: 21},
		}
		s.retire(false)
		s.observe(c.holdsAt, c.holdsAt, holds)
		s.beginInstant(c.holdsAt + 1)
		s.observe(18, 18, fails)
		s.finish(50)
		assert.Equal(t, c.isMet, s.unmet == "", "%s: %s", name, s.unmet)
	}
}
