package trace

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
)

// LossCause is why a message did not arrive: the Reason for which its last copy was
// dropped, or one of those below.
type LossCause uint8

const (
	Unreached  = LossCause(Program) + 1 + iota // no node chose a link towards the receiver, or there is none
	Overflow                                   // a full session queue or an exceeded rate limit; in Losses, also a full store or channel
	SessionEnd                                 // held by a session that ended for good
	causeCount

	NoCause = LossCause(NoReason)
)

// LossCause returns the index in Losses of a message whose last copy was dropped for the reason.
// It is the General cause of ExactCause.
func (r Reason) LossCause() LossCause { return r.ExactCause().General() }

var causeNames = [...]string{"unreached", "overflow", "session_end"}

func (c LossCause) String() string {
	if r := c.Reason(); r != NoReason || c == NoCause {
		return r.String()
	}
	return causeNames[c-Unreached]
}

// LossCauses lists the indexes of Losses in order. ExactCauses lists the keys of traffic.lost_by.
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
func (l Losses) MarshalJSON() ([]byte, error) { return lossesJSON(causeCount, l.Of), nil }

// lossesJSON returns an object with the counts of the causes before end, without zeros.
func lossesJSON(end LossCause, count func(LossCause) int64) []byte {
	text := []byte{'{'}
	for c := range end {
		n := count(c)
		if n == 0 {
			continue
		}
		if len(text) > 1 {
			text = append(text, ',')
		}
		text = append(strconv.AppendQuote(text, c.String()), ':')
		text = strconv.AppendInt(text, n, 10)
	}
	return append(text, '}')
}

// UnmarshalJSON implements json.Unmarshaler.
func (l *Losses) UnmarshalJSON(text []byte) error {
	var byName map[string]int64
	if err := json.Unmarshal(text, &byName); err != nil {
		return err
	}
	*l = Losses{}
	for _, c := range ExactCauses() {
		l[c.General()] += byName[c.String()]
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
