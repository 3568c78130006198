package program

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// resolve checks an answer against the mesh, and fills in what its names stand for. After
// it nothing in the answer can be wrong. holds reports whether the program may send an
// envelope on, by its id.
func (h *Host) resolve(a *answer, holds func(id string) bool) error {
	if a.Types != nil && h.asking != "start" {
		return errors.New("names types; allowed: in the answer to start")
	}
	if err := h.resolveFate(a); err != nil {
		return err
	}
	if err := a.Store.check(h.env.Store); err != nil {
		return err
	}
	if err := h.resolveCancel(a); err != nil {
		return err
	}
	for i := range a.Send {
		s := &a.Send[i]
		var err error
		switch {
		case (s.ID == "") == (s.Envelope == nil):
			err = errors.New("sends something without id or envelope; allowed: one of them")
		case s.Air != nil && (s.To == nil || !slices.Contains(*s.To, inRange)):
			err = errors.New(`sends with air; allowed: in mode node, with "to": "*"`)
		case h.App:
			err = h.resolveApp(s)
		default:
			err = h.resolveNode(s, a.Send, holds)
		}
		if err == nil && s.Envelope != nil {
			err = h.resolveLetter(s.Envelope)
		}
		if err != nil {
			return err
		}
	}
	for i := range a.Timers {
		if err := a.Timers[i].resolve(i); err != nil {
			return err
		}
	}
	for i, e := range a.Events {
		if e.Type == "" {
			return fmt.Errorf("events[%d] has no event_type", i)
		}
	}
	return checkHistory(a.History)
}

// resolveFate checks what an answer says of the envelope in the question.
func (h *Host) resolveFate(a *answer) error {
	if (a.Drop != "" || a.Keep) && h.asking != "deliver" && h.asking != "submit" {
		return errors.New("drops or keeps an envelope, but the question has none; allowed: in the answer to deliver or submit")
	}
	if a.Drop != "" {
		i := slices.IndexFunc(trace.Reasons(), func(r trace.Reason) bool { return r.String() == a.Drop })
		if i < 0 {
			return fmt.Errorf("drops an envelope with the reason %q; allowed: a key of drops, such as duplicate", a.Drop)
		}
		a.reason = trace.Reasons()[i]
	}
	if a.Keep && (h.App || a.Drop != "") {
		return errors.New("keeps an envelope; allowed: in mode node, and without drop")
	}
	return nil
}

// resolve checks the i-th timer of an answer. One without after is refused, not cancelled:
// encoders that leave out zeros write that for "at once".
func (t *timer) resolve(i int) error {
	switch {
	case len(t.Tag) == 0:
		return fmt.Errorf("timers[%d] has no tag", i)
	case len(t.After) == 0:
		return fmt.Errorf("timer %s has no after; allowed: ns, or null to cancel it", excerpt(t.Tag))
	}
	if err := json.Unmarshal(t.After, &t.after); err != nil {
		return inPlainWords(err, "timers.after")
	}
	if t.after != nil && *t.after < 0 {
		return fmt.Errorf("timer %s is to fire %v ago", excerpt(t.Tag), -*t.after)
	}
	return nil
}

func (h *Host) resolveApp(s *sending) error {
	if s.ID != "" || s.To != nil || s.Envelope.ID != "" {
		return errors.New("sends with to or id; allowed in mode app: envelopes of its own, which the node below routes")
	}
	return nil
}

// resolveNode looks up the neighbours that an envelope is sent to. all is the list that s is in.
func (h *Host) resolveNode(s *sending, all []sending, holds func(id string) bool) error {
	if s.To == nil {
		return errors.New("sends without to; allowed in mode node: a neighbour or a list of them")
	}
	if s.ID != "" && !holds(s.ID) {
		return fmt.Errorf("sends on the envelope %q, which it does not hold", s.ID)
	}
	if slices.Contains(*s.To, inRange) {
		return s.resolveAir(all)
	}
	for _, name := range *s.To {
		id, known := h.set.numbers[name]
		if !known || !slices.Contains(h.env.Neighbours, id) {
			return fmt.Errorf("sends to %q, which is no neighbour; allowed: %s", name, h.set.list(h.env.Neighbours))
		}
		if slices.Contains(s.to, id) {
			return fmt.Errorf("sends one envelope to %s twice", name)
		}
		s.to = append(s.to, id)
	}
	return nil
}

// maxSize is the largest size of a message, as in scenarios.
const maxSize = 1 << 30

func (h *Host) resolveLetter(l *letter) (err error) {
	known := true
	if l.destination = sim.Everyone; l.Destination != "*" {
		l.destination, known = h.set.numbers[l.Destination]
	}
	size := int64(-1)
	if l.Size != nil {
		size = *l.Size
	}
	switch {
	case !known:
		return fmt.Errorf("sends to %q; there is no such node", l.Destination)
	case l.Type == "":
		return errors.New("sends an envelope without a type")
	case l.Size != nil && (size < 0 || size > maxSize):
		return fmt.Errorf("sends an envelope of %d bytes; allowed: 0 … %d", size, maxSize)
	}
	if l.payload, err = mesh.ParseOpenPayload(l.Payload, size); err != nil {
		return fmt.Errorf("sends the payload %s: %w", excerpt(l.Payload), err)
	}
	if l.ID != "" {
		id, err := mesh.ParseID(l.ID)
		if err != nil {
			return fmt.Errorf("sends an envelope with the id %q: %w", l.ID, err)
		}
		l.id = &id
	}
	return nil
}
