package cipmodel

import (
	"cmp"
	"slices"
	"sync"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/trust"
)

// peerTable tracks what each node knows about its peers until it loses its state. It judges nothing.
// A model passes it every event in peerTopics, at any node, after judging that event.
//
// A node's keys are numbered from 1, in the order in which it has them. 0 stands for no key.
type peerTable struct {
	*replay
	*machine.Table[sim.NodeID, peerRecord]
	lives      []life         // by node
	keyNumbers map[string]int // by fingerprint

	// introduced, if not nil, is called when an introduction takes effect, or may do so.
	introduced func(e *trace.Event, subject sim.NodeID, certain bool)
}

var peerTopics = record.SaidCIP | record.HeardCIP |
	record.Kinds(trace.NodeUp, trace.Action, trace.HandshakeStarted, trace.TrustUpdated, trace.Introduced)

// life is what a node is at the moment.
type life struct {
	incarnation int64
	key         int
	agent       schema.SetPresence // see agentAt
	delayed     []delayedPresence
}

// delayedPresence is an action that a paused node obeys when it resumes.
type delayedPresence struct {
	schema.SetPresence
	from uint64 // the number of the first event after that
}

// agentAt returns the presence and LRI of an event's node.
func (c *peerTable) agentAt(e *trace.Event) schema.SetPresence {
	l := &c.lives[e.Node]
	for ; len(l.delayed) > 0 && l.delayed[0].from <= e.Seq; l.delayed = l.delayed[1:] {
		l.agent = l.delayed[0].SetPresence
	}
	return l.agent
}

type peerRecord struct {
	machine.State
	level       trust.Level
	changed     clock.Time // when the level last did
	pinned      int
	proven      bool // the peer has answered a challenge, which an anchor need not do
	released    int  // the key that was pinned before an override
	envelopeKey int  // verifies the peer's envelopes, even while no key is pinned
	keys        []*keyRecord
	waiting     []introduction // until the peer is trusted
	external    bool           // the node accepted an unpredictable message or a foreign key in its name, so the other fields may be wrong
}

// keyRecord is what a node has accepted under one of a peer's keys.
type keyRecord struct {
	number      int
	incarnation int64
	inSession   int64          // the newest incarnation that a session saw; it counts only in some handshake states
	seen        map[string]int // ids and nonces, with the value of count after each
	count       int
}

type introduction struct {
	subject sim.NodeID
	key     int
	expires clock.Time
	doubted bool // it may have taken effect already
}

// Bounds of docs/spec/protocols.md, "Bounds".
const (
	maxKeys          = 4
	maxSeen          = 4096
	maxAnswerable    = 64
	maxIntroductions = 1024
)

func newPeerTable(r *replay) *peerTable {
	anchors := sync.OnceValue(func() observe.Anchors { return assemble.Anchors(r.Scenario, r.Mesh) })
	c := &peerTable{replay: r, lives: make([]life, len(r.Mesh.Nodes)), keyNumbers: map[string]int{}}
	c.Table = machine.NewTable(r.Machine, "record of", machine.UntilStateLost, func(p *peerRecord, peer sim.NodeID) {
		if p.envelopeKey = 1; anchors().Has(p.Node(), peer) {
			p.level, p.pinned = trust.Trusted, 1
		}
	})
	return c
}

// key returns what the node has accepted under a key, or nil.
func (p *peerRecord) key(number int) *keyRecord {
	if i := slices.IndexFunc(p.keys, func(k *keyRecord) bool { return k.number == number }); i >= 0 {
		return p.keys[i]
	}
	return nil
}

// keyOf returns the number of the key under which a node takes a message.
func (c *peerTable) keyOf(node sim.NodeID, said *Message) int {
	if said.Fingerprint == "" {
		return c.Peek(node, said.Sender).envelopeKey
	}
	return c.keyNumbers[said.Fingerprint]
}

// follows reports whether the table stays exact when a node accepts a message.
func (c *peerTable) follows(e *trace.Event, said *Message) bool {
	return c.PayloadOf(e).BuiltIn || said.Predictable(e) && said.Fingerprint == ""
}

// latest returns the last entries of a list with x appended. The list itself stays unchanged.
func latest[T any](list []T, x T, most int) []T {
	return append(slices.Clip(list[max(0, len(list)+1-most):]), x)
}

// accepted returns the CIP message that a node accepts in an event, or nil.
func (c *peerTable) accepted(e *trace.Event) *Message {
	if _, ok := record.Heard(e); ok && c.cip(e) != nil && c.cip(e).Sender >= 0 {
		return c.cip(e)
	}
	return nil
}

// written returns the CIP message that a node writes and sends in an event, or nil.
func (c *peerTable) written(e *trace.Event) *Message {
	if _, ok := record.Says(e); ok && c.PayloadOf(e).BuiltIn && c.cip(e) != nil && c.cip(e).Sender == e.Node {
		return c.cip(e)
	}
	return nil
}

// authenticates reports whether a node takes the message of an event as the answer to its challenge.
func (c *peerTable) authenticates(e *trace.Event) bool {
	said := c.accepted(e)
	return said != nil && said.Answer != "" && c.Confirms(e, said.Sender)
}

// startsOverride reports whether an event shows a node carrying out an override. A paused node does
// that later than the action's own event.
func (r *replay) startsOverride(e *trace.Event) bool {
	return e.Kind == trace.HandshakeStarted && e.Cause > 0 && r.Overrides(&r.Events[e.Cause-1])
}

// sessionIncarnation returns the peer's incarnation in a session that opens, or 0.
func (c *peerTable) sessionIncarnation(open *trace.Event) int64 {
	for i := int(open.Seq) - 2; i >= 0 && c.Events[i].Node == open.Node; i-- {
		if e := &c.Events[i]; e.Origin == open.Peer && record.IsSegment(e) && c.PayloadOf(e).Text != "" {
			return gjson.Get(c.PayloadOf(e).Text, "from.incarnation").Int()
		}
	}
	return 0
}

func (c *peerTable) update(e *trace.Event) {
	switch e.Kind {
	case trace.NodeUp:
		life := &c.lives[e.Node]
		life.agent = c.agentAt(e)
		if life.incarnation++; life.incarnation == 1 || e.Lose >= trace.LoseState {
			life.agent = schema.SetPresence{Presence: "focused", LRI: 50}
		}
		if life.incarnation == 1 {
			life.key = 1
		}
		if e.Lose == trace.LoseIdentity {
			life.key++
		}
	case trace.Action:
		if set, ok := c.Obeyed(e).(schema.SetPresence); ok {
			c.setPresence(e, set)
		}
	case trace.HandshakeStarted:
		if c.startsOverride(e) {
			p := c.At(e.Node, e.Peer)
			p.released, p.pinned, p.keys = cmp.Or(p.pinned, p.released), 0, nil
		}
	case trace.TrustUpdated:
		p := c.At(e.Node, e.Peer)
		p.level, p.changed = trust.Level(e.To), e.T
		c.applyIntroductions(e)
	case trace.Introduced:
		if prompt := c.Prompt(e); prompt != nil && c.cip(prompt) != nil {
			p, said := c.At(e.Node, e.Peer), c.cip(prompt)
			most := cmp.Or(int(c.Scenario.Trust.IntroductionsMax), maxIntroductions)
			p.waiting = latest(p.waiting, introduction{subject: e.Subject, key: c.keyOf(e.Node, said), expires: said.Expires}, most)
			c.applyIntroductions(e)
		}
	case trace.EnvelopeSent, trace.SessionOffer:
		if said := c.written(e); said != nil && c.keyNumbers[said.Fingerprint] == 0 {
			c.keyNumbers[said.Fingerprint] = c.lives[e.Node].key
		}
	case trace.EnvelopeDelivered, trace.SessionDeliver:
		if said := c.accepted(e); said != nil {
			c.accept(e, said, c.At(e.Node, said.Sender))
		}
	}
}

func (c *peerTable) setPresence(action *trace.Event, set schema.SetPresence) {
	l := &c.lives[action.Node]
	if !c.Clock(action.Node, action).Paused {
		l.delayed = append(l.delayed, delayedPresence{set, action.Seq})
	} else if step := c.HandledIn(action); step != nil {
		l.delayed = append(l.delayed, delayedPresence{set, step.First})
	}
}

func (c *peerTable) accept(e *trace.Event, said *Message, p *peerRecord) {
	number := c.keyOf(e.Node, said)
	p.external = p.external || !c.follows(e, said)
	k := p.key(number)
	if k == nil {
		k = &keyRecord{number: number, seen: map[string]int{}}
		p.keys = latest(p.keys, k, maxKeys)
	}
	for _, token := range [...]string{said.ID, said.Nonce} {
		if token != "" {
			k.count++
			k.seen[token] = k.count
		}
	}
	proven := c.authenticates(e)
	if proven || e.Type == "HELLO" {
		k.incarnation = max(k.incarnation, said.Incarnation)
	}
	if proven {
		p.proven = true
		if p.released != 0 && p.released != number {
			p.level = trust.Unknown
		}
		p.pinned, p.envelopeKey, p.released, p.keys = number, number, 0, []*keyRecord{k}
	}
}

// applyIntroductions applies the waiting introductions of an event's peer, if that is trusted.
func (c *peerTable) applyIntroductions(e *trace.Event) {
	p := c.Peek(e.Node, e.Peer)
	if p.level != trust.Trusted || len(p.waiting) == 0 || c.introduced == nil {
		return
	}
	unclear := c.losesTrust(e)
	for i, w := range p.waiting {
		if p.external || w.key == p.pinned && c.LocalTime(e) <= w.expires {
			c.introduced(e, w.subject, !unclear && !w.doubted && !p.external)
		}
		p.waiting[i].doubted = true
	}
	if !unclear {
		p.waiting = nil
	}
}

// losesTrust reports whether a node lowers any trust level later in the instant of e. The trace
// doesn't show whether it applies introductions before or after that.
func (c *peerTable) losesTrust(e *trace.Event) bool {
	for i := int(e.Seq); i < len(c.Events) && c.Index.Briefs[i].T == e.T; i++ {
		if b := &c.Index.Briefs[i]; b.Kind == trace.TrustUpdated && b.Node == e.Node {
			if u := &c.Events[i]; trust.Level(u.From) == trust.Trusted || trust.Level(u.To) == trust.Blocked {
				return true
			}
		}
	}
	return false
}
