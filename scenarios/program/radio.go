package program

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/mesh"
)

// inRange is the recipient that stands for all nodes in radio range and all wired neighbours.
const inRange = "*"

// air is a mesh.Air in a response. Times are in nanoseconds.
type air struct {
	Offset      int64 `json:"offset"`
	Window      int64 `json:"window"`
	Repeats     int64 `json:"repeats"`
	RepeatAfter int64 `json:"repeat_after"`
	Delay       int64 `json:"delay"`
}

// addSignal adds how the radio received an envelope. A request about a wire has no such fields.
func (h *Host) addSignal(s mesh.Signal) {
	if s.Radio {
		h.question = fmt.Appendf(h.question, `,"rssi_mdb":%d,"snr_mdb":%d`, s.RSSI, s.SNR)
	}
}

// resolveAir checks an entry that is sent to inRange.
func (s *sending) resolveAir(all []sending) error {
	again := func(other sending) bool { return other.ID == s.ID && other.To != s.To }
	if len(*s.To) > 1 || s.ID != "" && slices.ContainsFunc(all, again) {
		return errors.New(`sends one envelope to "*" and also to others; allowed: "*" alone, once`)
	}
	s.air = new(mesh.Air)
	if a := s.Air; a != nil {
		count := func(n int64) int { return int(max(math.MinInt32, min(n, math.MaxInt32))) } // int may have 32 bits
		*s.air = mesh.Air{
			Offset: count(a.Offset), Window: count(a.Window), Repeats: count(a.Repeats),
			RepeatAfter: time.Duration(a.RepeatAfter), Delay: time.Duration(a.Delay),
		}
	}
	if err := s.air.Validate(); err != nil {
		return fmt.Errorf("sends with air that has %w", err)
	}
	return nil
}

// resolveCancel parses the ids of the envelopes that a response cancels.
func (h *Host) resolveCancel(a *answer) error {
	if len(a.Cancel) > 0 && h.App {
		return errors.New("cancels an envelope; allowed: in mode node")
	}
	for _, text := range a.Cancel {
		id, err := mesh.ParseID(text)
		if err != nil {
			return fmt.Errorf("cancels the envelope %q: %w", text, err)
		}
		a.cancel = append(a.cancel, id)
	}
	return nil
}

// usesRadio reports whether a response radiates or cancels an envelope.
func (a *answer) usesRadio() bool {
	return len(a.cancel) > 0 || slices.ContainsFunc(a.Send, func(s sending) bool { return s.air != nil })
}

// send sends an envelope as the entry says.
func (s *sending) send(e *mesh.Envelope, out *mesh.Outbox) {
	if s.air != nil {
		out.Radiate(e, *s.air)
	} else {
		out.Send(e, s.to)
	}
}
