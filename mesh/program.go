package mesh

import (
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh/internal/payload"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/trace"
)

// Halt ends the run after this step, because the node can't go on. why says what went
// wrong, and makes the run fail; "" means that the user interrupted it.
func (o *Outbox) Halt(why string) {
	o.nextAct(ActHalt, nil).Tag = uint64(len(o.Facts))
	o.Facts = append(o.Facts, trace.Event{Payload: trace.Payload{Detail: why}})
}

// CatchAll is implemented by a protocol that handles every message that no other protocol
// of the node handles.
type CatchAll interface {
	Protocol
	CatchesAll()
}

// Outbox returns the outbox of the current step.
func (c *Context) Outbox() *Outbox { return c.out }

// SubmitMessage sends a message as the node's application does: through the session with
// its destination, if the node has sessions. The destination must not be the node itself.
func (c *Context) SubmitMessage(typ string, p SealedPayload, to sim.NodeID, flow trace.Flow, n int64) {
	e := c.out.newEnvelope()
	*e = Envelope{Type: typ, Destination: to, Payload: p, Size: p.Size(), Hops: e.Hops[:0], Key: c.router.author.nextKey(typ, to), Flow: flow, N: n}
	c.router.author.stamp(e, c.Now)
	if c.router.sessions == nil || e.Broadcast() || msgtype.Reserved(typ) && RequestTo(typ) != "HCP" {
		c.router.author.identity.Sign(e)
		c.submit(e)
		return
	}
	ch, carried := channelOf(typ)
	if !carried {
		ch = rtt.State
	}
	c.offer(ch, e)
}

// DeliverOwn delivers a message that the node's application sent to itself.
func (c *Context) DeliverOwn(typ string, p SealedPayload, flow trace.Flow, n int64) {
	self := c.router.self
	e := c.router.author.Write(c.Now, nil, typ, self, p)
	e.Flow, e.N = flow, n
	c.router.seen.add(e)
	c.router.protocols.deliver(c.Now, e, self, c.out)
}

// OpenPayload is the payload of a message from outside: any JSON object, including null
// and fractions. Its JSON is canonical, except that numbers stay as they were written.
type OpenPayload struct {
	seal
	json []byte
}

// AppendJSON implements Payload.
func (p *OpenPayload) AppendJSON(b []byte) []byte { return append(b, p.json...) }

// ParseOpenPayload reads a JSON object; no data and null mean {}. A size of 0 or more
// replaces the length of the JSON.
func ParseOpenPayload(data []byte, size int64) (*OpenPayload, error) {
	p := &OpenPayload{json: []byte(payload.Empty)}
	if len(data) > 0 && string(data) != "null" {
		members, err := parseMembers(data, true)
		if err != nil {
			return nil, err
		}
		p.json = appendMembers(nil, members)
	}
	payload.Finish(p, nil)
	if size >= 0 {
		payload.Resize(p, size)
	}
	return p, nil
}
