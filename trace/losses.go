package trace

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"meshsim/sim"
)

// LossCause is why a message did not arrive: the Reason for which its last copy was
// dropped, or one of those below.
type LossCause uint8

// The reasons up to Program are causes with the same number. The later ones follow SessionEnd.
const (
	Unreached  = LossCause(Program) + 1 + iota // no node chose a link towards the receiver, or there is none
	Overflow                                   // a full session queue or an exceeded rate limit
	SessionEnd                                 // held by a session that ended for good
	firstLaterCause

	causeCount = firstLaterCause + LossCause(ReasonCount-BufferFull)

	NoCause = LossCause(NoReason)
)

// LossCause returns the cause of losing a message whose last copy was dropped for the reason.
func (r Reason) LossCause() LossCause {
	switch {
	case r >= BufferFull:
		return firstLaterCause + LossCause(r-BufferFull)
	case r == RateLimited:
		return Overflow
	}
	return LossCause(r)
}

// CauseOfLoss is LossCause for a message to a destination. r is NoReason if no drop explains the
// loss. Nor does a cancelled relay explain why a broadcast missed a node.
func (r Reason) CauseOfLoss(destination sim.NodeID) LossCause {
	switch {
	case destination == sim.Everyone && (r == NoReason || r == Cancelled):
		return Unreached
	case r == NoReason:
		return LossCause(Duplicate)
	}
	return r.LossCause()
}

// Reason returns the drop reason that has the cause's name, or NoReason.
func (c LossCause) Reason() Reason {
	switch {
	case c >= firstLaterCause:
		return BufferFull + Reason(c-firstLaterCause)
	case c >= Unreached:
		return NoReason
	}
	return Reason(c)
}

var causeNames = [...]string{"unreached", "overflow", "session_end"}

func (c LossCause) String() string {
	if r := c.Reason(); r != NoReason || c == NoCause {
		return r.String()
	}
	return causeNames[c-Unreached]
}

// LossCauses lists the indexes of Losses in order. Their names are the keys of traffic.lost_by.
func LossCauses() []LossCause {
	all := make([]LossCause, 0, causeCount-1)
	for c := NoCause + 1; c < causeCount; c++ {
		all = append(all, c)
	}
	return all
}

// Losses counts lost messages by cause. In JSON it has the causes that occurred.
type Losses [causeCount]int64

// Of returns the number for one of LossCauses.
func (l *Losses) Of(c LossCause) int64 { return l[c] }

// MarshalJSON implements json.Marshaler.
func (l Losses) MarshalJSON() ([]byte, error) {
	text := []byte{'{'}
	for c := range causeCount {
		n := l[c]
		if n == 0 {
			continue
		}
		if len(text) > 1 {
			text = append(text, ',')
		}
		text = append(strconv.AppendQuote(text, c.String()), ':')
		text = strconv.AppendInt(text, n, 10)
	}
	return append(text, '}'), nil
}

// UnmarshalJSON implements json.Unmarshaler.
func (l *Losses) UnmarshalJSON(text []byte) error {
	var byName map[string]int64
	if err := json.Unmarshal(text, &byName); err != nil {
		return err
	}
	*l = Losses{}
	for _, c := range LossCauses() {
		l[c] = byName[c.String()]
		delete(byName, c.String())
	}
	if len(byName) > 0 {
		return fmt.Errorf("unknown causes of loss: %v", byName)
	}
	return nil
}

// LostIn returns the cause for the reason of a SessionDrop event.
func LostIn(why string) LossCause {
	switch why {
	case "drop_oldest", "drop_newest", "error", "block", "timeout", "disconnected":
		return Overflow
	}
	if r := slices.Index(reasonNames[:], why); r > 0 {
		return Reason(r).LossCause()
	}
	return SessionEnd
}
