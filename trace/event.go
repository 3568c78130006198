package trace

import (
	"slices"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// Event is one thing that happened. Sinks get a pointer that is valid during the call
// only, as are its slices.
type Event struct {
	Kind    Kind
	T       clock.Time
	Node    sim.NodeID // where it happened; NoNode for the whole mesh
	Peer    sim.NodeID // the other end; NoNode for none
	Seq     uint64     // number in the run, from 1; 0: not part of the record
	Cause   uint64     // the event that triggered this one; 0: none
	Because []uint64   // further causes

	// Hint is where the ledger keeps the envelope; it is not part of the event. Whoever
	// emits several events of an envelope copies the hint from the previous one. A
	// wrong hint only costs a search.
	Hint int32

	Payload
}

// Clone returns a copy that stays valid after the call that the event was passed to.
func (e *Event) Clone() Event {
	c := *e
	c.Because, c.Path, c.Voices = slices.Clone(e.Because), slices.Clone(e.Path), slices.Clone(e.Voices)
	return c
}

// Payload holds the payload fields of all kinds. The table of kinds says which of them
// an event has. Times are in ns of virtual time.
type Payload struct {
	ID          EnvelopeID
	Type        string // message type
	Control     bool   // counted apart from application traffic
	Origin      sim.NodeID
	Destination sim.NodeID
	Path        []sim.NodeID // origin, then the hops so far
	Size        int64        // bytes without header
	Flow        Flow
	N           int64 // message number of the flow's source, from 0
	Copy        int32 // 1: the duplicate that a link made
	Copies      int32 // neighbours that it is forwarded to
	Injected    bool  // sent by a node that did not hold the envelope
	Reason      Reason
	Layer       Layer
	Misdeed     AttackAction // of the adversary at Node
	Start       clock.Time
	Arrive      clock.Time
	Latency     time.Duration // from submission to this delivery
	Kept        time.Duration // delay by an adversary, by its own clock
	Skew        time.Duration // created_at, by the origin's clock, minus true time

	Incarnation int64     // of a node: 1 at its first start
	Lose        StateLoss // of a node that restarts
	Name        string    // of a fault or expectation
	What        string    // kind of a fault, form of an expectation
	Detail      string    // as text

	Next   sim.NodeID // next hop of a route; NoNode: retracted
	Metric int64      // of a route
	Seqno  int64      // of a route

	Session  uint64 // number of a handshake, or of a transport session in session_* events
	From, To Trust  // a peer's level before and after
	Evidence Evidence
	Record   string // id of a record in the shared memory

	By       string       // detail of the evidence, where its kind is ambiguous
	Voices   []sim.NodeID // distinct peers that were counted
	Subject  sim.NodeID   // of an introduction or warning
	HopsLeft int64        // of an introduction, this one included

	Claim     string // id
	Statement string // id of the fact
	Holds     bool   // whether the claim says that the fact holds
	Source    string // uri
	Tier      string // of the source, in the receiver's own table
	State     string // new state of the claim
	Rule      int64  // that decided, see docs/protocols.md, "Claims"; 0: none

	Reconnects  int64  // of a session, before it opened now
	Why         string // reason for closing a session or dropping its message
	Channel     string // of a session
	Policy      string // overflow policy of a full queue
	Index       int64  // of a message in its session channel, from 0
	SegmentHops int64  // links crossed by the segment that brought the message or made it deliverable
}

// Equal reports whether all fields are equal. TestPayloadEqualComparesEveryField finds one that
// is left out.
func (p *Payload) Equal(q *Payload) bool {
	return p.ID == q.ID && p.Type == q.Type && p.Control == q.Control && p.Origin == q.Origin && p.Destination == q.Destination &&
		slices.Equal(p.Path, q.Path) && p.Size == q.Size && p.Flow == q.Flow && p.N == q.N && p.Copy == q.Copy &&
		p.Copies == q.Copies && p.Injected == q.Injected && p.Reason == q.Reason && p.Layer == q.Layer && p.Misdeed == q.Misdeed &&
		p.Start == q.Start && p.Arrive == q.Arrive && p.Latency == q.Latency && p.Kept == q.Kept && p.Skew == q.Skew &&
		p.Incarnation == q.Incarnation && p.Lose == q.Lose && p.Name == q.Name && p.What == q.What && p.Detail == q.Detail &&
		p.Next == q.Next && p.Metric == q.Metric && p.Seqno == q.Seqno &&
		p.Session == q.Session && p.From == q.From && p.To == q.To && p.Evidence == q.Evidence && p.Record == q.Record &&
		p.By == q.By && slices.Equal(p.Voices, q.Voices) && p.Subject == q.Subject && p.HopsLeft == q.HopsLeft &&
		p.Claim == q.Claim && p.Statement == q.Statement && p.Holds == q.Holds && p.Source == q.Source && p.Tier == q.Tier &&
		p.State == q.State && p.Rule == q.Rule && p.Reconnects == q.Reconnects && p.Why == q.Why && p.Channel == q.Channel &&
		p.Policy == q.Policy && p.Index == q.Index && p.SegmentHops == q.SegmentHops
}

// EnvelopeID is the id of an envelope: a UUID in the version 4 layout.
type EnvelopeID [16]byte

// AppendText appends the usual 8-4-4-4-12 form in lower case.
func (id EnvelopeID) AppendText(b []byte) ([]byte, error) {
	const digits = "0123456789abcdef"
	n := len(b)
	b = append(b, "00000000-0000-0000-0000-000000000000"...)
	text := (*[36]byte)(b[n:])
	for i, at := range [...]uint8{0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34} {
		text[at], text[at+1] = digits[id[i]>>4], digits[id[i]&15]
	}
	return b, nil
}

func (id EnvelopeID) String() string {
	b, _ := id.AppendText(make([]byte, 0, 36))
	return string(b)
}

// Flow identifies the traffic that a message belongs to: the name of an entry, or the
// row of a flow file. The zero Flow is traffic that no entry asked for.
type Flow struct {
	Name  string // of the entry, or the row number in decimal
	IsRow bool
}

// Layer is the layer that dropped a copy.
type Layer uint8

const (
	NoLayer Layer = iota
	Wire
	Node
	layerCount
)

var layerNames = [layerCount]string{"", "wire", "node"}

func (l Layer) String() string { return layerNames[l] }

// StateLoss is what a node lost in the crash before its restart. Each value includes
// the previous ones.
type StateLoss uint8

const (
	NoLose       StateLoss = iota // there was no crash
	LoseNothing                   // only its timers
	LoseState                     // everything learnt since the start of the scenario
	LoseIdentity                  // also its key
	loseCount
)

var loseNames = [loseCount]string{"", "nothing", "state", "identity"}

func (l StateLoss) String() string { return loseNames[l] }

// AttackAction is what an adversary did to an envelope that it should have forwarded. A
// discarded unicast envelope is a drop instead.
type AttackAction uint8

const (
	NoMisdeed AttackAction = iota
	Altered                // forwarded with other content under the same id and signature
	Delayed                // forwarded late
	Withheld               // a broadcast that was delivered here and not forwarded
	misdeedCount
)

var misdeedNames = [misdeedCount]string{"", "altered", "delayed", "withheld"}

func (m AttackAction) String() string { return misdeedNames[m] }

// RowFlow returns the flow of row i of a flow file.
func RowFlow(i int) Flow { return Flow{Name: strconv.Itoa(i), IsRow: true} }

// Trust is a trust level.
type Trust uint8

// The levels, in the order of package trust.
const (
	unknown Trust = iota
	probing
	trusted
	blocked
	trustCount
)

var trustNames = [trustCount]string{"unknown", "probing", "trusted", "blocked"}

func (t Trust) String() string { return trustNames[t] }

// Trusts lists every level in order.
func Trusts() []Trust { return []Trust{unknown, probing, trusted, blocked} }

// Evidence is what changes a trust level.
type Evidence uint8

// The kinds of evidence, in the order of package trust.
const (
	byHandshake Evidence = iota
	byIntroduction
	byVerified
	byConflict
	byMalicious
	byOverride
	byDecay
	evidenceCount
)

var evidenceNames = [evidenceCount]string{"handshake", "introduction", "verified", "conflict", "malicious", "override", "decay"}

func (e Evidence) String() string { return evidenceNames[e] }
