package routemodel

import (
	"encoding/hex"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"meshsim/sim"
	"meshsim/trace"
)

// routingText is a ROUTE_HELLO, LINK_STATE, DISTANCE_VECTOR or SEQNO_REQUEST.
type routingText struct {
	node     sim.NodeID // an advert's origin or a request's destination
	seqno    uint64
	age      time.Duration
	entries  []routingEntry // the neighbours heard, links or routes
	total    int            // in a part of an advert, the number of links in all parts
	checksum string         // in a hello
}

type routingEntry struct {
	node  sim.NodeID
	cost  time.Duration // noCost for a retraction, and in a hello
	seqno uint64
}

const noCost = -1

// routingTextOf returns the parsed message of an event. The caller must not modify it.
func (r *replay) routingTextOf(e *trace.Event) *routingText {
	p := r.PayloadOf(e)
	if t, ok := p.Parsed.(*routingText); ok {
		return t
	}
	t := new(routingText)
	for key, value := range gjson.Parse(p.Text).ForEach {
		switch key.Str {
		case "origin", "destination":
			t.node, _ = r.Mesh.Lookup(value.Str)
		case "seqno":
			t.seqno = value.Uint()
		case "sum":
			t.checksum = value.Str
		case "total":
			t.total = int(value.Int())
		case "age_ns":
			t.age = time.Duration(value.Int())
		case "heard", "links", "routes":
			for _, entry := range value.ForEach {
				t.entries = append(t.entries, r.parseEntry(entry))
			}
		}
	}
	p.Parsed = t
	return t
}

// parseEntry parses a link, a route or a neighbour's id.
func (r *replay) parseEntry(json gjson.Result) routingEntry {
	entry, name := routingEntry{cost: noCost}, json.Str
	for key, value := range json.ForEach {
		switch key.Str {
		case "to", "destination":
			name = value.Str
		case "cost_ns", "metric_ns":
			entry.cost = time.Duration(value.Int())
		case "seqno":
			entry.seqno = value.Uint()
		}
	}
	entry.node, _ = r.Mesh.Lookup(name)
	return entry
}

// acknowledged returns the id in a ROUTE_ACK, or zero if it has none.
func (r *replay) acknowledged(e *trace.Event) (id trace.EnvelopeID) {
	bytes, _ := hex.DecodeString(strings.ReplaceAll(gjson.Get(r.PayloadOf(e).Text, "id").Str, "-", ""))
	copy(id[:], bytes)
	return id
}
