package storemodel

import (
	"strconv"

	"github.com/tidwall/gjson"

	"meshsim/sim"
	"meshsim/trace"
)

// The types of control messages.
const offer, want, gone, table = "STORE_OFFER", "STORE_WANT", "STORE_GONE", "STORE_TABLE"

// control is a control message.
type control struct {
	header
	entries []entry
}

type header struct {
	typ, id, held    string
	seqno            uint64
	first, restarted bool
	epoch
}

// epoch tells a neighbour whether the sender may have lost messages.
type epoch struct{ incarnation, losses int64 }

// entry is a message in an offer or a want, or a destination in a table.
type entry struct {
	id          string
	destination sim.NodeID
	bytes, ppb  int64
}

func (s *setting) parse(typ, text string) *control {
	c := &control{header: header{typ: typ}}
	for key, value := range gjson.Parse(text).ForEach {
		switch key.Str {
		case "id":
			c.id = value.Str
		case "seqno":
			c.seqno = value.Uint()
		case "held":
			c.held = value.Str
		case "incarnation":
			c.incarnation = value.Int()
		case "losses":
			c.losses = value.Int()
		case "first":
			c.first = value.Bool()
		case "restarted":
			c.restarted = value.Bool()
		default:
			for _, element := range value.ForEach {
				c.entries = append(c.entries, s.parseEntry(element))
			}
		}
	}
	return c
}

func (s *setting) parseEntry(object gjson.Result) entry {
	e := entry{id: object.Str, destination: sim.Everyone} // a want lists bare ids
	for key, value := range object.ForEach {
		switch key.Str {
		case "id":
			e.id = value.Str
		case "bytes":
			e.bytes = value.Int()
		case "ppb":
			e.ppb = value.Int()
		case "destination":
			if id, ok := s.Mesh.Lookup(value.Str); ok {
				e.destination = id
			}
		}
	}
	return e
}

func (s *setting) address(destination sim.NodeID) string {
	if destination == sim.Everyone {
		return "*"
	}
	return s.Name(destination)
}

const quotedID = 38 // bytes

func digits(n int64) int { return len(strconv.FormatInt(n, 10)) }

func (s *setting) destinationSize(destination sim.NodeID) int {
	return len(`"destination":`) + len(trace.AppendJSONString(nil, s.address(destination)))
}

// summarySize returns the bytes of a message in an offer, without its predictability and closing brace.
func (s *setting) summarySize(destination sim.NodeID, bytes int64) int {
	return len(`{"bytes":,,"id":`) + digits(bytes) + s.destinationSize(destination) + quotedID
}

// sizeOf returns the length of a control message's JSON.
func (s *setting) sizeOf(c *control) int64 {
	size := len("{")
	member := func(present bool, key string, value int) {
		if present {
			size += len(key) + len(`"":,`) + value // the last comma stands for the closing brace
		}
	}
	list := len("[]") + max(len(c.entries)-1, 0)
	for _, e := range c.entries {
		switch c.typ {
		case want:
			list += quotedID
		case offer:
			list += s.summarySize(e.destination, e.bytes) + len("}")
		default:
			list += len("{}") + s.destinationSize(e.destination)
		}
		if c.typ != want && s.strategy == "prophet" {
			list += len(`,"ppb":`) + digits(e.ppb)
		}
	}
	member(c.first, "first", len("true"))
	member(c.restarted, "restarted", len("true"))
	member(c.incarnation != 0, "incarnation", digits(c.incarnation))
	member(c.losses != 0, "losses", digits(c.losses))
	member(c.seqno != 0, "seqno", digits(int64(c.seqno)))
	member(c.held != "", "held", len(c.held)+len(`""`))
	member(c.typ == gone, "id", quotedID)
	member(c.typ == want && len(c.entries) > 0, "ids", list)
	member(c.typ == offer, "messages", list)
	member(c.typ == table, "predictabilities", list)
	return int64(size)
}
