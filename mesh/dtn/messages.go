package dtn

import (
	"strconv"

	"github.com/zeebo/xxh3"

	"meshsim/internal/usercode"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	typeOffer = "STORE_OFFER"
	typeWant  = "STORE_WANT"
	typeGone  = "STORE_GONE"
	typeTable = "STORE_TABLE"
)

// payload is the payload of any control message of the exchange. See mesh/schema/store.schema.json.
type payload struct {
	typ   string
	seqno uint64 // of an advert; in a want, of the advert that it answers, or 0
	first bool   // the advert is the first one of its contact

	restarted bool  // the first advert after the sender started
	epoch     epoch // in a first advert

	ids  []trace.EnvelopeID // in a want
	held []byte             // in a want: '1' for each entry of the offer that the sender has, else '0'
	id   trace.EnvelopeID   // in STORE_GONE

	offered   []*item     // only their summaries, ids, sizes and destinations may be read, which never change
	predicted []sim.Ratio // under prophet, the holder's predictability for each offered message

	table []prediction
	names []string // node ids by number, for table

	size int64
	code uint64
}

// The bytes that an advert or want reserves besides its entries, and that an entry needs besides a
// message's summary or a node's name. An id in a want needs idOverhead more, with its mark in held.
const (
	advertOverhead = len(`{"first":true,"incarnation":99999,"losses":9999999999,"predictabilities":[],"restarted":true,"seqno":999999999999}`)
	entryOverhead  = len(`{"destination":"","ppb":1000000000},`)
	idOverhead     = 4
)

// room is the space for entries in a control message.
type room struct {
	bytes            int64
	limited, started bool
}

func roomIn(mtu int64) room { return room{bytes: mtu - int64(advertOverhead), limited: mtu > 0} }

// take reports whether a further entry fits. The first one always does.
func (r *room) take(size int) bool {
	if !r.limited {
		return true
	}
	r.bytes -= int64(size + entryOverhead)
	fits := !r.started || r.bytes >= 0
	r.started = true
	return fits
}

// fitting returns how many of the entries fit into one control message.
func fitting[E any](mtu int64, entries []E, size func(E) int) int {
	room := roomIn(mtu)
	for i, e := range entries {
		if !room.take(size(e)) {
			return i
		}
	}
	return len(entries)
}

// summarize returns a message's JSON in an offer, without the closing brace. Most messages are offered
// many times, so it is rendered once.
func (x *exchange) summarize(it *item) []byte {
	if it.summary == nil {
		e, destination := &it.envelope, "*"
		if !e.Broadcast() {
			destination = x.config.Names[e.Destination]
		}
		b := strconv.AppendInt(append(make([]byte, 0, 96), `{"bytes":`...), e.Size, 10)
		b = trace.AppendJSONString(append(b, `,"destination":`...), destination)
		it.summary = appendID(append(b, ','), e.ID)
	}
	return it.summary
}

func appendID(b []byte, id trace.EnvelopeID) []byte {
	b, _ = id.AppendText(append(b, `"id":"`...))
	return append(b, '"')
}

// AppendJSON implements mesh.Payload.
func (p *payload) AppendJSON(b []byte) []byte {
	b = append(b, '{')
	if p.first {
		b = append(b, `"first":true,`...)
	}
	b = appendCount(b, `"incarnation":`, p.epoch.incarnation)
	b = appendCount(b, `"losses":`, p.epoch.losses)
	switch p.typ {
	case typeGone:
		b = appendID(b, p.id)
	case typeWant:
		b = p.appendWant(b)
	case typeOffer:
		b = append(b, `"messages":[`...)
		for i := range p.offered {
			if b = append(b, p.offered[i].summary...); p.predicted != nil {
				b = appendPPB(b, p.predicted[i])
			}
			b = append(b, '}', ',')
		}
		b = append(closeWith(b, ']'), ',')
	case typeTable:
		b = append(b, `"predictabilities":[`...)
		for _, e := range p.table {
			b = trace.AppendJSONString(append(b, `{"destination":`...), p.names[e.destination])
			b = append(appendPPB(b, ratio(e.value)), '}', ',')
		}
		b = append(closeWith(b, ']'), ',')
	}
	if p.restarted {
		b = append(b, `"restarted":true,`...)
	}
	return closeWith(appendCount(b, `"seqno":`, p.seqno), '}')
}

func (p *payload) appendWant(b []byte) []byte {
	if len(p.held) > 0 {
		b = append(append(append(b, `"held":"`...), p.held...), '"', ',')
	}
	if len(p.ids) == 0 {
		return b
	}
	b = append(b, `"ids":[`...)
	for _, id := range p.ids {
		b, _ = id.AppendText(append(b, '"'))
		b = append(b, '"', ',')
	}
	return append(closeWith(b, ']'), ',')
}

// appendCount appends a member and a comma, unless its value is 0.
func appendCount(b []byte, key string, n uint64) []byte {
	if n == 0 {
		return b
	}
	return append(strconv.AppendUint(append(b, key...), n, 10), ',')
}

func appendPPB(b []byte, r sim.Ratio) []byte {
	return strconv.AppendInt(append(b, `,"ppb":`...), int64(r), 10)
}

// closeWith ends a list or an object, in place of a trailing comma.
func closeWith(b []byte, bracket byte) []byte {
	if b[len(b)-1] == ',' {
		b = b[:len(b)-1]
	}
	return append(b, bracket)
}

// seal computes the size and hash of a complete payload. It renders into buf and returns it for reuse.
func (p *payload) seal(buf []byte) []byte {
	buf = p.AppendJSON(buf[:0])
	p.size, p.code = int64(len(buf)), xxh3.Hash(buf)
	return buf
}

// Size implements mesh.SealedPayload.
func (p *payload) Size() int64 { return p.size }

// Code implements mesh.SealedPayload.
func (p *payload) Code() uint64 { return p.code }

func init() { usercode.MarkBuiltIn(new(payload)) }
