package dtn

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

func TestOnSchedule(t *testing.T) {
	// Contacts last for 10 ticks, and transfers for 4.
	at := func(start, from clock.Time) booking {
		return booking{contact: PlannedContact{Start: start, End: start + 10, Sent: from + 4}, from: from}
	}
	waits := bookings{waiting: []booking{at(100, 100), at(100, 104), at(120, 120)}}
	sends := bookings{queue: []booking{at(100, 104)}, waiting: []booking{at(120, 120)}, queuedUntil: 108}
	hasSent := bookings{waiting: []booking{at(120, 120)}, queuedUntil: 108}
	for name, c := range map[string]struct {
		bookings  bookings
		now, free clock.Time
		want      bool
	}{
		"the contact begins":                   {waits, 100, 100, true},
		"the link comes up late":               {waits, 101, 101, false},
		"the contact is missed":                {waits, 110, 110, false},
		"a transfer is under way":              {sends, 100, 104, true},
		"that transfer ends early":             {sends, 100, 102, false},
		"all have left as booked":              {hasSent, 108, 108, true},
		"all have left early":                  {hasSent, 105, 105, false},
		"the uplink is busy until the contact": {hasSent, 108, 120, true},
		"the uplink is busy for longer":        {hasSent, 108, 121, false},
	} {
		assert.Equal(t, c.want, c.bookings.onSchedule(c.now, c.free), name)
	}
}
