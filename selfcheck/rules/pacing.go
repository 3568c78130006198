package rules

import (
	"cmp"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// turns checks that a node pauses after each request, and is not idle while a statement, warning or
// introduction waits. The models of handshakes, retries and claims apply that bound to their own requests.
// See docs/spec/protocols.md, "Pacing".
func turns(r *replay) *finding {
	if !r.Paces() {
		return nil
	}
	m := &turnsModel{
		replay: r,
		nodes:  machine.NewTable[struct{}, pacedNode](r.Machine, "pacer", machine.UntilCrash, nil),
		peers:  machine.NewTable[sim.NodeID, pacedPeer](r.Machine, "requests to", machine.UntilCrash, nil),
	}
	about := record.Kinds(trace.RequestQueued, trace.TrustUpdated, trace.Evicted)
	return r.followHonest(about|record.SaidCIP|record.HeardCIP|record.LIPMessages, m.take)
}

type turnsModel struct {
	*replay
	nodes *machine.Table[struct{}, pacedNode]
	peers *machine.Table[sim.NodeID, pacedPeer]
}

type pacedNode struct {
	machine.State
	request *trace.Event // the latest one
	peer    sim.NodeID   // whose answer may end the pause
	freeAt  clock.Time   // the earliest end of its pause
}

type pacedPeer struct {
	machine.State
	waiting map[pacedTopic]*machine.Timer
	dropped *trace.Event // the latest block or eviction
}

// pacedTopic is the kind of a request, and its fact or subject.
type pacedTopic struct{ kind, about string }

const pacingSettings = "trust.pacing trust.pacing_rate link.bandwidth"

func (m *turnsModel) take(e *trace.Event) *finding {
	from, heard := record.Heard(e)
	to, says := record.Says(e)
	switch n := m.nodes.Peek(e.Node, struct{}{}); {
	case e.Kind == trace.RequestQueued:
		m.queues(e)
	case e.Kind == trace.TrustUpdated && trust.Level(e.To) == trust.Blocked, e.Kind == trace.Evicted && e.Name == trace.EvictedRequests:
		p := m.peers.At(e.Node, e.Peer)
		p.dropped = e
		for _, deadline := range p.waiting {
			deadline.Cancel()
		}
	case heard && from == n.peer && m.Mesh.Radio == nil && !m.takesTurn(e): // it may be the answer
		n.freeAt = 0
	case says && m.Mesh.Radio == nil && m.ContinuesHandshake(e) && !m.isDroppedAtOnce(e): // its answer ends the whole pause
		n.peer = to
	case says && m.takesTurn(e):
		return m.sends(e, to)
	}
	return nil
}

// takesTurn reports whether a message is certainly a request. The later steps of a handshake are requests
// only when they are retried.
func (m *turnsModel) takesTurn(e *trace.Event) bool {
	switch p := m.PayloadOf(e); {
	case !p.BuiltIn:
		return false
	case p.IsCIP:
		return e.Type == "HELLO" || m.cip(e).isRequest()
	}
	return (e.Type == "LIP_FETCH" || e.Type == "LIP_EVIDENCE") && textOf[bodyText](m.replay, e).InReplyTo == ""
}

func (m *turnsModel) queues(e *trace.Event) {
	p, topic := m.peers.At(e.Node, e.Peer), pacedTopic{e.What, cmp.Or(e.Statement, m.Name(e.Subject))}
	if e.What == record.QueuedQuestion || e.What == record.QueuedClaim || p.dropped != nil && p.dropped.T == e.T {
		return
	}
	latest := m.LatestTurn(e.Node, e.T)
	switch earlier := p.waiting[topic]; {
	case earlier != nil && earlier.Pending():
		return
	case e.What == record.QueuedStatement && (earlier != nil || p.dropped != nil):
		latest = m.LatestRetry(e.Node, e.Peer, e.T)
	}
	put(&p.waiting, topic, new(machine.Timer))
	p.Expect(p.waiting[topic], machine.Deadline{
		Rule: "T30", Action: "send its waiting " + e.What + " to " + m.Name(e.Peer), Settings: pacingSettings, Latest: latest, Adjusted: true,
	})
}

func (m *turnsModel) sends(e *trace.Event, to sim.NodeID) *finding {
	if said := m.cip(e); said != nil && said.isRequest() {
		if deadline := m.peers.At(e.Node, to).waiting[pacedTopic{said.requestKind(), said.About}]; deadline != nil {
			deadline.Cancel()
		}
	}
	n := m.nodes.At(e.Node, struct{}{})
	if e.T < n.freeAt {
		return n.Violation("T30", e, "%s sends %s to %s at %v, although its %s pauses its requests until at least %v",
			m.Name(e.Node), e.Type, m.Name(to), e.T, n.request.Type, n.freeAt).Given(pacingSettings).Since(n.request)
	}
	if !m.isDroppedAtOnce(e) {
		n.request, n.peer = e, to
		n.freeAt = e.T.Add(m.ShortestPause(e))
	}
	return nil
}

// isDroppedAtOnce reports whether a node drops its own message, which then costs nothing.
func (m *turnsModel) isDroppedAtOnce(e *trace.Event) bool {
	if int(e.Seq) == len(m.Events) {
		return false
	}
	next := &m.Events[e.Seq]
	return next.Kind == trace.EnvelopeDropped && next.ID == e.ID && next.Layer == trace.Node
}

// isRequest reports whether a message is a statement, question, warning or introduction.
func (t *cipText) isRequest() bool { return t.requestKind() != "" }

// requestKind returns the kind that a message has in request_queued, or "".
func (t *cipText) requestKind() string {
	switch {
	case t.Relays:
		return record.QueuedQuestion
	case t.wireType == "FACT_PROPOSE":
		return record.QueuedStatement
	case t.Goal == "warn":
		return record.QueuedWarning
	case t.Goal == "introduce":
		return record.QueuedIntroduction
	}
	return ""
}
