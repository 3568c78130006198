package cipmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// Message is what the models need of a CIP message.
type Message struct {
	ID               string
	Sender, Receiver sim.NodeID // NoNode if it isn't a node of this run
	Fingerprint      string     // of the sender
	Timestamp        clock.Time

	ReceiverKey, View string // the fingerprint and trust level that the sender has for the receiver
	Presence          string
	LRI, Incarnation  int64

	Nonce, Challenge, InReplyTo, Answer, Goal, Choice string
	RetryAfter                                        time.Duration

	Request string     // identifies a proposal or recommendation across retries
	About   string     // the fact of a proposal, or the subject of a recommendation
	Relays  bool       // it is a proposal that relays another
	Expires clock.Time // of an introduction
	Hops    int64      // likewise

	// An external message has a fingerprint only if it carries its own key. It is opaque if its effect
	// depends on a relayed text or on a request that it doesn't name.
	Type   string // of an external message: how nodes read it
	Opaque bool
}

// Predictable reports whether the models can predict the effects of delivering a message.
func (m *Message) Predictable(e *trace.Event) bool {
	return !m.Opaque && (m.Type == "" || m.Type == e.Type)
}

// Reader returns the CIP message that an event is about, or nil.
type Reader func(*trace.Event) *Message

// replay is a run and the machine that replays it for one model.
type replay struct {
	*record.Run
	*machine.Machine
	cip Reader
}

func newReplay(run *record.Run, read Reader) *replay { return &replay{run, machine.New(run), read} }

type finding = record.Finding
