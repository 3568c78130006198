package mesh

import (
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/clock"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
)

// Parse parses the JSON of an envelope, or a frame of the Web4 mesh node, whose names for
// some members are different. Members may be in any order, and further ones are ignored.
// All but mesh and sign are required. The payload may be any object that
// ParsePayload accepts; {} becomes nil. Size is set to the length of the payload's
// canonical JSON; what is not part of the JSON stays zero. The error lists all problems,
// each with its key.
func (c *Codec) Parse(data []byte) (*Envelope, error) {
	members, err := parseObject(data)
	if err != nil {
		return nil, fmt.Errorf("envelope: %w", err)
	}
	e := new(Envelope)
	var errs []error
	for _, f := range envelopeFields {
		i := slices.IndexFunc(members, func(m member) bool { return m.key == f.key })
		if i < 0 && f.inFrame != "" {
			i = slices.IndexFunc(members, func(m member) bool { return m.key == f.inFrame })
		}
		switch {
		case i >= 0:
			if err := f.set(c, e, members[i].value); err != nil {
				errs = append(errs, fmt.Errorf("envelope: %s: %w", members[i].key, err))
			}
		case !f.optional:
			errs = append(errs, fmt.Errorf("envelope: %s: missing", f.key))
		}
	}
	if errs != nil {
		return nil, errors.Join(errs...)
	}
	e.Type = TypeOf(e.Type, e.Payload)
	return e, nil
}

// envelopeFields are the members of an envelope's JSON and their parsers, which get
// canonical JSON.
var envelopeFields = [...]struct {
	key      string
	inFrame  string // its name in a frame, if that is another
	set      func(*Codec, *Envelope, []byte) error
	optional bool
}{
	{key: "created_at", set: (*Codec).setCreated},
	{key: "destination", set: (*Codec).setDestination},
	{key: "hops", set: (*Codec).setHops},
	{key: "id", inFrame: "envelope_id", set: (*Codec).setID},
	{key: "mesh", set: (*Codec).checkVersion, optional: true},
	{key: "origin", set: (*Codec).setOrigin},
	{key: "payload", set: (*Codec).setPayload},
	{key: "sign", set: (*Codec).setSign, optional: true},
	{key: "type", inFrame: "message_type", set: (*Codec).setType},
}

func (c *Codec) setCreated(e *Envelope, value []byte) error {
	s, err := text(value)
	if err != nil {
		return err
	}
	at, ok := parseInstant(s, c.epoch)
	if !ok {
		return fmt.Errorf("%q is not an instant of this run; allowed: RFC 3339, such as %s, within 292 years of the epoch", s, clock.Time(0).AppendRFC3339(nil, c.epoch))
	}
	e.Created = at
	return nil
}

func (c *Codec) setDestination(e *Envelope, value []byte) error {
	s, err := text(value)
	if err != nil {
		return err
	}
	if s == everyone {
		e.Destination = sim.Everyone
		return nil
	}
	e.Destination, err = c.node(s)
	return err
}

func (c *Codec) setHops(e *Envelope, value []byte) error {
	var names []string
	if json.Unmarshal(value, &names) != nil {
		return fmt.Errorf("%s is not a list of node ids", excerpt(value))
	}
	for _, name := range names {
		hop, err := c.node(name)
		if err != nil {
			return err
		}
		e.Hops = append(e.Hops, hop)
	}
	return nil
}

func (c *Codec) setID(e *Envelope, value []byte) error {
	s, err := text(value)
	if err != nil {
		return err
	}
	e.ID, err = ParseID(strings.ToLower(s))
	return err
}

func (c *Codec) checkVersion(_ *Envelope, value []byte) error {
	s, err := text(value)
	if err == nil && s != Version {
		return fmt.Errorf("version %q is not known; allowed: %q", s, Version)
	}
	return err
}

func (c *Codec) setOrigin(e *Envelope, value []byte) error {
	s, err := text(value)
	if err != nil {
		return err
	}
	e.Origin, err = c.node(s)
	return err
}

func (c *Codec) setPayload(e *Envelope, value []byte) error {
	if value[0] != '{' {
		return fmt.Errorf("%s is not an object", excerpt(value))
	}
	e.Size = int64(len(value))
	if string(value) != payload.Empty {
		e.Payload = RawPayload(value)
	}
	return nil
}

func (c *Codec) setSign(e *Envelope, value []byte) error {
	members, err := parseObject(value)
	if err != nil {
		return err
	}
	if len(members) != 2 || members[0].key != "algo" || members[1].key != "signature" {
		return fmt.Errorf("%s is not a signature; allowed: {\"algo\":…,\"signature\":…}", excerpt(value))
	}
	algo, err := text(members[0].value)
	if err != nil || algo != string(Modelled) && algo != string(Ed25519) {
		return fmt.Errorf("algo: %s is not known; allowed: %q, %q", excerpt(members[0].value), Modelled, Ed25519)
	}
	if algo == string(Ed25519) {
		e.Sign.Ed25519 = new([ed25519.SignatureSize]byte)
	}
	digits, err := text(members[1].value)
	if err == nil {
		err = e.Sign.setHex(digits)
	}
	if err != nil || string(e.Sign.appendHex(nil)) != digits {
		return fmt.Errorf("signature: %s is not %d digits of lower-case hex", excerpt(members[1].value), len(e.Sign.appendHex(nil)))
	}
	return nil
}

// setHex parses what appendHex writes, for the same algorithm.
func (s *Signature) setHex(digits string) (err error) {
	if s.Ed25519 == nil {
		s.Token, err = strconv.ParseUint(digits, 16, 64)
		return err
	}
	raw, err := hex.DecodeString(digits)
	copy(s.Ed25519[:], raw)
	return err
}

func (c *Codec) setType(e *Envelope, value []byte) (err error) {
	e.Type, err = text(value)
	return err
}

func (c *Codec) node(name string) (sim.NodeID, error) {
	id, ok := c.numbers[name]
	if !ok {
		return sim.NoNode, fmt.Errorf("no node has the id %q", name)
	}
	return id, nil
}

// text parses a JSON string.
func text(value []byte) (string, error) {
	var s string
	if value[0] != '"' || json.Unmarshal(value, &s) != nil {
		return "", fmt.Errorf("%s is not a string", excerpt(value))
	}
	return s, nil
}

// TypeOf returns the type of a message from outside, given its name on the wire and its
// payload.
func TypeOf(wire string, p Payload) string {
	if wire != typeCIPHello && wire != typeHelloAck {
		return wire
	}
	if raw, ok := p.(RawPayload); ok && isHelloAck(payload.ReadObject(raw).Object("payload")) {
		return typeHelloAck
	}
	return typeCIPHello
}
