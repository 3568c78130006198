package mesh

import (
	"strconv"

	"meshsim/trace"
)

// HumanState is the state of the human behind a node.
type HumanState struct {
	Presence Presence
	Affect   string // calm tense anxious energized neutral
	Clarity  int64  // 0–100
	Pressure int64  // 0–100
	Consent  string // granted limited revoked
}

// CalmHuman is the default state.
var CalmHuman = HumanState{Presence: Focused, Affect: "neutral", Clarity: 100, Consent: ConsentGranted}

// Values of HumanState.Consent that decide something.
const (
	ConsentGranted = "granted"
	ConsentRevoked = "revoked"
)

// appendShared appends what others may know: with limited consent not how the human
// feels, and with revoked consent nothing but the consent itself. HCP requires all values
// in every message, so those that are withheld are those of a human at ease. The block
// state.human also has an intent.
func (h *HumanState) appendShared(b []byte, withIntent bool) []byte {
	shown := CalmHuman
	if h.Consent != ConsentRevoked {
		shown.Presence = h.Presence
	}
	if h.Consent == ConsentGranted {
		shown = *h
	}
	b = append(b, `{"affect":`...)
	b = trace.AppendJSONString(b, shown.Affect)
	b = append(b, `,"clarity":`...)
	b = strconv.AppendInt(b, shown.Clarity, 10)
	b = append(b, `,"consent":`...)
	b = trace.AppendJSONString(b, h.Consent)
	if withIntent {
		b = append(b, `,"intent":""`...)
	}
	b = append(b, `,"presence":`...)
	b = trace.AppendJSONString(b, string(shown.Presence))
	b = append(b, `,"pressure":`...)
	b = strconv.AppendInt(b, shown.Pressure, 10)
	return append(b, '}')
}
