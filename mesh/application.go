package mesh

import (
	"meshsim/mesh/internal/recent"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/trace"
)

// AgentLoop is an application: a function from a message to an optional answer. The
// message is valid during the call only.
type AgentLoop func(m *Envelope) (a Answer, ok bool)

// Answer is an application's answer to a message.
type Answer struct {
	Type string
	Size int64 // payload bytes; the simulation does not generate the content
}

// Application is the Protocol that runs an AgentLoop. It answers each message once,
// however often it arrives: it remembers the ids of the last 4096 answered messages.
type Application struct {
	loop        AgentLoop
	types       []string
	answered    recent.Set
	incarnation uint64
}

// NewApplication returns the application that handles messages of these types.
func NewApplication(loop AgentLoop, types ...string) *Application {
	return &Application{loop: loop, types: types}
}

// Types implements Protocol.
func (a *Application) Types() []string { return a.types }

// Tell implements Protocol.
func (a *Application) Tell(_ *Context, in *Input) {
	if in.Kind == Start {
		a.incarnation = in.Tag
	}
}

// Take implements Protocol. It ignores the node's own broadcasts.
func (a *Application) Take(c *Context, e *Envelope, from sim.NodeID) trace.Reason {
	id := token(e.ID)
	if ownBroadcast := e.Broadcast() && from == sim.NoNode; ownBroadcast || a.answered.Has(id) {
		return trace.NoReason
	}
	if answer, ok := a.loop(e); ok {
		a.answered.Add(id)
		c.answer(e, answer, a.incarnation)
	}
	return trace.NoReason
}

// answer sends an application's answer to a message. The answer has the message's flow
// and number. Its key is derived from the message's key, so that random draws for it
// don't depend on which other messages were answered before.
func (c *Context) answer(m *Envelope, a Answer, incarnation uint64) {
	author := c.router.author
	e := c.out.newEnvelope()
	*e = Envelope{Type: a.Type, Destination: m.Origin, Size: a.Size, Flow: m.Flow, N: m.N, Hops: e.Hops[:0]}
	name := author.identity.ring.keys[author.identity.ID].name
	e.Key = sim.Key{Source: mum(m.Key.Source^salts[0], name^incarnation^salts[1]), N: m.Key.N}
	author.stamp(e, c.Now)
	if c.router.sessions != nil && e.Destination != c.router.self {
		c.offer(rtt.State, e)
		return
	}
	if c.router.listener != nil {
		c.router.askPolicy(m, func(m *Envelope) { e.Payload = c.router.listener.Reply(m) })
	}
	author.identity.Sign(e)
	c.router.seen.add(e) // its id may be known: a request that was forgotten is answered again
	c.submit(e)
}
