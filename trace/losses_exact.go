package trace

import (
	"bytes"
	"encoding/json"

	"meshsim/sim"
)

// The length of Losses is part of the API, so the reasons from BufferFull on have no index in
// it. Each is a specific cause, which Losses includes in a general one. A ClassSummary also
// counts the specific causes separately, and all output shows them by their own names.

const (
	specificCauses  = int(ReasonCount - BufferFull)
	exactCauseCount = causeCount + LossCause(specificCauses)
)

// ExactCause returns the key of traffic.lost_by for a message whose last copy was dropped for
// the reason. It may be outside the range of Losses; use it with ClassSummary.LostTo.
func (r Reason) ExactCause() LossCause {
	switch {
	case r >= BufferFull:
		return causeCount + LossCause(r-BufferFull)
	case r == RateLimited:
		return Overflow
	}
	return LossCause(r)
}

// CauseOfLoss is ExactCause for a message to a destination. r is NoReason if no drop explains the
// loss. Nor does a cancelled relay explain why a broadcast missed a node.
func (r Reason) CauseOfLoss(destination sim.NodeID) LossCause {
	switch {
	case destination == sim.Everyone && (r == NoReason || r == Cancelled):
		return Unreached
	case r == NoReason:
		return LossCause(Duplicate)
	}
	return r.ExactCause()
}

// Reason returns the drop reason that has the cause's name, or NoReason.
func (c LossCause) Reason() Reason {
	switch {
	case c >= causeCount:
		return BufferFull + Reason(c-causeCount)
	case c >= Unreached:
		return NoReason
	}
	return Reason(c)
}

// General returns the index in Losses that includes the cause.
func (c LossCause) General() LossCause {
	if c < causeCount {
		return c
	}
	return reasons[c.Reason()].general
}

// ExactCauses lists the keys of traffic.lost_by in order: LossCauses, then the specific causes.
func ExactCauses() []LossCause {
	all := LossCauses()
	for c := causeCount; c < exactCauseCount; c++ {
		all = append(all, c)
	}
	return all
}

// SpecificLosses counts the part of a Losses that has a specific cause.
type SpecificLosses [specificCauses]int64

// Add counts n losses in all, and in s too if their cause is specific.
func (s *SpecificLosses) Add(all *Losses, c LossCause, n int64) {
	all[c.General()] += n
	if c >= causeCount {
		s[c-causeCount] += n
	}
}

// CountLost adds n to the losses by one of ExactCauses. It does not change Lost.
func (s *ClassSummary) CountLost(c LossCause, n int64) { s.specific.Add(&s.LostBy, c, n) }

// SetSpecificLosses says which part of LostBy has a specific cause.
func (s *ClassSummary) SetSpecificLosses(l SpecificLosses) { s.specific = l }

// LostTo returns traffic.lost_by for one of ExactCauses. Their sum is Lost.
func (s *ClassSummary) LostTo(c LossCause) int64 {
	if c >= causeCount {
		return s.specific[c-causeCount]
	}
	n := s.LostBy[c]
	for i, part := range s.specific {
		if reasons[BufferFull+Reason(i)].general == c {
			n -= part
		}
	}
	return n
}

// withoutJSONMethods hides the JSON methods of a struct that is embedded beside it, so that
// package json handles that struct's fields. A field hides a method of the same name and depth.
type withoutJSONMethods struct {
	MarshalJSON, UnmarshalJSON struct{} `json:"-"`
}

type plainClass struct {
	*ClassSummary
	withoutJSONMethods
}

type plainTraffic struct {
	*TrafficSummary
	withoutJSONMethods
}

// MarshalJSON implements json.Marshaler. The keys of lost_by are the exact causes.
func (s ClassSummary) MarshalJSON() ([]byte, error) { return s.marshal(plainClass{ClassSummary: &s}) }

// MarshalJSON implements json.Marshaler.
func (s TrafficSummary) MarshalJSON() ([]byte, error) {
	return s.marshal(plainTraffic{TrafficSummary: &s})
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *ClassSummary) UnmarshalJSON(text []byte) error {
	return s.unmarshal(text, &plainClass{ClassSummary: s})
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *TrafficSummary) UnmarshalJSON(text []byte) error {
	return s.unmarshal(text, &plainTraffic{TrafficSummary: s})
}

// marshal encodes a struct that begins with s, and replaces the first lost_by in place, which
// keeps the order of the keys.
func (s *ClassSummary) marshal(plain any) ([]byte, error) {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false) // the caller's encoder decides
	if err := e.Encode(plain); err != nil {
		return nil, err
	}
	const key = `"lost_by":`
	general, exact := lossesJSON(causeCount, s.LostBy.Of), lossesJSON(exactCauseCount, s.LostTo)
	return bytes.Replace(text.Bytes(), append([]byte(key), general...), append([]byte(key), exact...), 1), nil
}

func (s *ClassSummary) unmarshal(text []byte, plain any) error {
	if err := json.Unmarshal(text, plain); err != nil {
		return err
	}
	var exact struct {
		LostBy map[string]int64 `json:"lost_by"`
	}
	if err := json.Unmarshal(text, &exact); err != nil || exact.LostBy == nil {
		return err
	}
	for i := range s.specific {
		s.specific[i] = exact.LostBy[(BufferFull + Reason(i)).String()]
	}
	return nil
}
