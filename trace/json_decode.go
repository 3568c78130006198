package trace

import (
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// decoder is the inverse of encoder. It reuses the event that it fills, which is valid
// until the next one is decoded.
type decoder struct {
	numbers map[string]sim.NodeID
	event   Event
	hops    int64 // as the line states it, to be checked against the path

	// unknown is called with keys that this version does not know.
	unknown func(key string)
}

// rawLine is a line split into its values, still as JSON.
type rawLine struct {
	t, seq, cause, because, eventType, node, peer, payload []byte
	checkpoint, end                                        []byte
}

// split splits a line. It reports unknown keys to d.unknown, except for an end line,
// which is decoded as a whole.
func (d *decoder) split(line []byte) (raw rawLine, err error) {
	var unknown []string
	err = members(line, func(key, value []byte) error {
		switch string(key) {
		case "t":
			raw.t = value
		case "seq":
			raw.seq = value
		case "cause":
			raw.cause = value
		case "because":
			raw.because = value
		case "event_type":
			raw.eventType = value
		case "node":
			raw.node = value
		case "peer":
			raw.peer = value
		case "payload":
			raw.payload = value
		case "occurred_at": // follows from t
		case "checkpoint":
			raw.checkpoint = value
		case "end":
			raw.end = value
		default:
			unknown = append(unknown, string(key))
		}
		return nil
	})
	if err == nil && raw.end == nil {
		for _, key := range unknown {
			d.unknown(key)
		}
	}
	return raw, err
}

// kindByName maps names to kinds.
var kindByName = func() map[string]Kind {
	byName := make(map[string]Kind, KindCount)
	for _, k := range Kinds() {
		byName[k.String()] = k
	}
	return byName
}()

// decode fills d.event from the line of an event of kind k.
func (d *decoder) decode(raw *rawLine, k Kind) error {
	e := &d.event
	*e = Event{Kind: k, Because: e.Because[:0], Payload: Payload{Path: e.Path[:0], Voices: e.Voices[:0]}}
	for _, part := range [...]struct {
		key   string
		value []byte
		set   func(value []byte) error
	}{
		{"t", raw.t, d.setTime},
		{"seq", raw.seq, func(v []byte) (err error) { e.Seq, err = countOf(v); return err }},
		{"cause", raw.cause, func(v []byte) (err error) { e.Cause, err = countOf(v); return err }},
		{"because", raw.because, d.setBecause},
		{"node", raw.node, func(v []byte) (err error) { e.Node, err = d.node(v); return err }},
		{"peer", raw.peer, func(v []byte) (err error) { e.Peer, err = d.node(v); return err }},
		{"payload", raw.payload, d.setPayload},
	} {
		if part.value == nil {
			return fmt.Errorf("%s is missing", part.key)
		}
		if err := part.set(part.value); err != nil {
			return fmt.Errorf("%s: %w", part.key, err)
		}
	}
	return nil
}

func (d *decoder) setTime(value []byte) error {
	t, err := integerOf(value, 64)
	if err == nil && t < 0 {
		return fmt.Errorf("%d is negative", t)
	}
	d.event.T = clock.Time(t)
	return err
}

func (d *decoder) setBecause(value []byte) error {
	return elements(value, func(value []byte) error {
		seq, err := countOf(value)
		d.event.Because = append(d.event.Because, seq)
		return err
	})
}

func (d *decoder) setPayload(value []byte) error {
	e := &d.event
	row := kinds[e.Kind].fields
	var seen uint64 // bit i is set if the payload has row[i]
	err := members(value, func(key, value []byte) error {
		i := slices.IndexFunc(row, func(f *field) bool { return f.name == string(key) })
		if i < 0 {
			d.unknown(e.Kind.String() + "." + string(key))
			return nil
		}
		seen |= 1 << i
		return d.setField(row[i], value)
	})
	if err != nil {
		return err
	}
	for i, f := range row {
		switch has := seen&(1<<i) != 0; {
		case f.present == nil && !has:
			return fmt.Errorf("%s is missing", f.name)
		case f.storage == ifPresent && has != f.present(&e.Payload):
			return errors.New(f.mismatch)
		}
	}
	if slices.Contains(row, fieldHops) && d.hops != HopsOf(e.Path) {
		return fmt.Errorf("hops is %d, but path has %d nodes", d.hops, len(e.Path))
	}
	return nil
}

// setField sets one payload field.
func (d *decoder) setField(f *field, v []byte) (err error) {
	p := &d.event.Payload
	switch f.form {
	case formInteger:
		var i int64
		if i, err = integerOf(v, f.bits); f == fieldHops {
			d.hops = i
		} else {
			f.set(p, i)
		}
	case formBoolean:
		*f.boolean(p), err = booleanOf(v)
	case formText:
		*f.text(p), err = stringOf(v)
	case formJSON:
		*f.text(p) = string(v)
	case formNode:
		*f.node(p), err = d.node(v)
	case formNodeList:
		list := f.nodes(p)
		*list, err = d.path((*list)[:0], v)
	case formEnum:
		if v, err = unquoted(v); err == nil {
			err = f.setEnum(p, string(v))
		}
	case formID:
		p.ID, err = idOf(v)
	case formFlow:
		p.Flow, err = flowOf(v)
	}
	return err
}

func (d *decoder) node(value []byte) (sim.NodeID, error) {
	name, err := unquoted(value)
	if err != nil {
		return 0, err
	}
	switch string(name) {
	case "":
		return sim.NoNode, nil
	case "*":
		return sim.Everyone, nil
	}
	id, ok := d.numbers[string(name)]
	if !ok {
		return 0, fmt.Errorf("node %.40q is not in the header", name)
	}
	return id, nil
}

// path appends the nodes of a list.
func (d *decoder) path(path []sim.NodeID, value []byte) ([]sim.NodeID, error) {
	err := elements(value, func(value []byte) error {
		id, err := d.node(value)
		path = append(path, id)
		return err
	})
	return path, err
}

// flowOf parses a flow: a row number, or the name of an entry, which is never empty.
func flowOf(value []byte) (Flow, error) {
	if value[0] != '"' {
		_, err := countOf(value)
		return Flow{Name: string(value), IsRow: true}, err
	}
	name, err := stringOf(value)
	if err == nil && name == "" {
		err = errors.New("is empty")
	}
	return Flow{Name: name}, err
}

func idOf(value []byte) (EnvelopeID, error) {
	text, err := stringOf(value)
	if err != nil {
		return EnvelopeID{}, err
	}
	id, ok := ParseEnvelopeID(text)
	if !ok {
		return id, fmt.Errorf("%.40q is not an id", text)
	}
	return id, nil
}

// ParseEnvelopeID parses exactly the form that EnvelopeID.String writes.
func ParseEnvelopeID(text string) (id EnvelopeID, ok bool) {
	const layout = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx"
	if len(text) != len(layout) {
		return EnvelopeID{}, false
	}
	digits := text[0:8] + text[9:13] + text[14:18] + text[19:23] + text[24:36]
	if _, err := hex.Decode(id[:], []byte(digits)); err != nil || id.String() != text {
		return EnvelopeID{}, false
	}
	return id, true
}
