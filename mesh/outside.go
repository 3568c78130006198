package mesh

import (
	"time"

	"meshsim/clock"
)

// outsideReader is a protocol that understands messages from outside: of programs, or
// submitted as JSON.
type outsideReader interface {
	// ReadOutside returns the payload as the protocol's own type, or nil if it makes no
	// sense. Members that are missing get the meaning that the Web4 protocols give them.
	ReadOutside(c *Context, e *Envelope, p RawPayload) Payload
}

// parseInstant parses any RFC 3339 time as an instant of a run. It returns false if that
// is more than 292 years from the epoch.
func parseInstant(s string, epoch time.Time) (clock.Time, bool) {
	t, err := time.Parse(time.RFC3339Nano, s)
	if err != nil {
		return 0, false
	}
	at := clock.Time(t.Sub(epoch))
	return at, epoch.Add(time.Duration(at)).Equal(t)
}
