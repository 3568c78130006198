package consent

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
)

// hcpHarness runs the Gate of one node. The test plays its peers.
type hcpHarness struct {
	*testing.T
	*Gate
	router *mesh.Router
	gate   nodetest.Blocked
	made   uint64
	sent   []*mesh.Envelope // since the last takeLog
}

func newHCPHarness(t *testing.T) *hcpHarness {
	r := &hcpHarness{T: t, Gate: New(0)}
	c := nodetest.Config(t, 0, 4, 1, 2, 3)
	c.Protocols, c.Gate = []mesh.Protocol{r.Gate}, &r.gate
	c.Author = mesh.NewAuthor(c.Identity, sim.Seed(1).Stream("ids"), nodetest.Keys(4))
	r.router = nodetest.NewRouter(t, c)
	return r
}

func (r *hcpHarness) step(in mesh.Input) (reason trace.Reason) {
	var out mesh.Outbox
	r.router.Step(0, &in, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case mesh.ActSend:
			r.sent = append(r.sent, a.Envelope)
		case mesh.ActDrop:
			reason = a.Reason
		}
	}
	return reason
}

// receive delivers a message of a peer and returns the id of its envelope.
func (r *hcpHarness) receive(peer sim.NodeID, typ string, p mesh.Payload) trace.EnvelopeID {
	r.made++
	e := &mesh.Envelope{ID: nodetest.ID(r.made), Type: typ, Origin: peer, Destination: 0, Hops: []sim.NodeID{0}, Payload: p}
	if p != nil {
		e.Size = int64(len(p.AppendJSON(nil)))
	}
	nodetest.Identity(4, peer).Sign(e)
	require.Equal(r, trace.NoReason, r.step(mesh.Input{Kind: mesh.Arrive, Envelope: e, From: peer}))
	return e.ID
}

func (r *hcpHarness) setHumanState(h mesh.HumanState) {
	r.step(mesh.Input{Kind: mesh.Do, From: sim.NoNode, Command: &mesh.Command{Kind: mesh.SetHuman, Human: h}})
}

// takeLog returns the messages and decisions since the last call.
func (r *hcpHarness) takeLog() string {
	var words []string
	for _, e := range r.sent {
		m := e.Payload.(*mesh.HCPMessage)
		requireMatchesSchema(r.T, m)
		word := strings.TrimPrefix(e.Type, "HCP_") + " to " + nodetest.Keys(4)[e.Destination]
		if m.Decision != nil {
			word = m.Decision.Outcome + " to " + nodetest.Keys(4)[e.Destination]
		}
		words = append(words, word)
	}
	r.sent = nil
	return strings.Join(words, ", ")
}

// humanWith returns the state of a human at ease, altered by with.
func humanWith(with func(*mesh.HumanState)) mesh.HumanState {
	h := mesh.CalmHuman
	with(&h)
	return h
}

// TestGate checks the rules of docs/spec/protocols.md, "Consent": each rule at its limits,
// and their order.
func TestGate(t *testing.T) {
	for _, c := range []struct {
		rule          string
		human         mesh.HumanState
		first, second string // decisions before and after a check-in; "": none
	}{
		{"at ease", mesh.CalmHuman, "accepted", ""},
		{"calm", humanWith(func(h *mesh.HumanState) { h.Affect = "calm" }), "accepted", ""},
		{"energized", humanWith(func(h *mesh.HumanState) { h.Affect = "energized" }), "accepted", ""},
		{"limited consent", humanWith(func(h *mesh.HumanState) { h.Consent = "limited" }), "accepted", ""},
		{"overloaded", humanWith(func(h *mesh.HumanState) { h.Presence = mesh.Overloaded }), "accepted", ""},
		{"revoked", humanWith(func(h *mesh.HumanState) { h.Consent = "revoked" }), "refused", ""},
		{"revoked before all else", mesh.HumanState{Presence: mesh.Focused, Affect: "tense", Clarity: 0, Pressure: 100, Consent: "revoked"}, "refused", ""},
		{"pressure 80", humanWith(func(h *mesh.HumanState) { h.Pressure = 80 }), "deferred", ""},
		{"pressure 79", humanWith(func(h *mesh.HumanState) { h.Pressure = 79 }), "accepted", ""},
		{"clarity 30", humanWith(func(h *mesh.HumanState) { h.Clarity = 30 }), "deferred", ""},
		{"clarity 31", humanWith(func(h *mesh.HumanState) { h.Clarity = 31 }), "accepted", ""},
		{"deferred before a check-in", mesh.HumanState{Presence: mesh.Focused, Affect: "anxious", Clarity: 100, Pressure: 80, Consent: "granted"}, "deferred", ""},
		{"anxious", humanWith(func(h *mesh.HumanState) { h.Affect = "anxious" }), "check_in", "accepted"},
		{"tense", humanWith(func(h *mesh.HumanState) { h.Affect = "tense" }), "check_in", "accepted"},
	} {
		r := newHCPHarness(t)
		r.setHumanState(c.human)
		id := r.receive(2, mesh.TypeHCPIntent, nil)
		require.Len(t, r.sent, 1, c.rule)
		m := r.sent[0].Payload.(*mesh.HCPMessage)
		assert.Equal(t, id, m.InReplyTo)
		assert.NotEmpty(t, m.Decision.Rationale)
		assert.Equal(t, c.first == "accepted", len(m.Decision.Alternatives) == 0, "%s: what else can be done", c.rule)
		assert.Equal(t, c.first+" to n002", r.takeLog(), c.rule)
		r.receive(2, mesh.TypeHCPFeedback, nil)
		if c.second == "" {
			assert.Empty(t, r.takeLog(), "%s: it was not asked to check in", c.rule)
			continue
		}
		assert.Equal(t, id, r.sent[0].Payload.(*mesh.HCPMessage).InReplyTo)
		assert.Equal(t, c.second+" to n002", r.takeLog(), c.rule)
		r.receive(2, mesh.TypeHCPFeedback, nil)
		assert.Empty(t, r.takeLog(), "%s: once", c.rule)
	}
}

// TestCheckIn checks that after a check-in the gate uses the human's current state.
func TestCheckIn(t *testing.T) {
	r := newHCPHarness(t)
	tense := humanWith(func(h *mesh.HumanState) { h.Affect = "tense" })
	r.setHumanState(tense)
	r.receive(1, mesh.TypeHCPHello, mesh.RawPayload(`{"hcp":"1.0","type":"HCP_HELLO"}`))
	r.receive(2, mesh.TypeHCPIntent, nil)
	latest := r.receive(2, mesh.TypeHCPIntent, nil)
	require.Equal(t, "check_in to n001, check_in to n002, check_in to n002", r.takeLog())
	r.receive(3, mesh.TypeHCPFeedback, nil)
	require.Empty(t, r.takeLog(), "a peer that was not asked")
	r.receive(2, mesh.TypeHCPFeedback, nil)
	require.Equal(t, latest, r.sent[0].Payload.(*mesh.HCPMessage).InReplyTo)
	require.Equal(t, "accepted to n002", r.takeLog())
	tense.Pressure = 90
	r.setHumanState(tense)
	r.receive(1, mesh.TypeHCPFeedback, nil)
	require.Equal(t, "deferred to n001", r.takeLog())

	asker := newHCPHarness(t)
	ask := asker.receive(3, mesh.TypeHCPDecision, written(t, mesh.HCPMessage{Type: mesh.TypeHCPDecision, InReplyTo: latest, Decision: &gate(&mesh.HumanState{Clarity: 100, Affect: "anxious"}, false).Decision}))
	require.NotEqual(t, ask, latest)
	require.Equal(t, latest, asker.sent[0].Payload.(*mesh.HCPMessage).InReplyTo)
	require.Equal(t, "FEEDBACK to n003", asker.takeLog())
	for _, r := range gateRules {
		if r.Outcome != decisionCheckIn {
			asker.receive(3, mesh.TypeHCPDecision, written(t, mesh.HCPMessage{Type: mesh.TypeHCPDecision, InReplyTo: latest, Decision: &r.Decision}))
		}
	}
	asker.receive(3, mesh.TypeHCPDecision, mesh.RawPayload(`{}`))
	asker.receive(3, mesh.TypeHCPContext, mesh.RawPayload(`{}`))
	asker.receive(3, mesh.TypeHCPStateUpdate, nil)
	require.Empty(t, asker.takeLog())
}

// written returns a message as node 3 sends it to node 0.
func written(t *testing.T, m mesh.HCPMessage) *mesh.HCPMessage {
	m.Human = mesh.CalmHuman
	sender := nodetest.NewRouter(t, nodetest.Config(t, 3, 4, 0))
	sender.ContextOf(nil, 0, new(mesh.Outbox)).Send(m.Type, &m, 0)
	return &m
}

// requireMatchesSchema checks that a message is canonical, sealed and valid.
func requireMatchesSchema(t *testing.T, p mesh.SealedPayload) {
	t.Helper()
	nodetest.CheckSealed(t, p)
	schema, err := jsonschema.NewCompiler().Compile("../schema/hcp.schema.json")
	require.NoError(t, err)
	var doc any
	text := p.AppendJSON(nil)
	require.NoError(t, json.Unmarshal(text, &doc))
	require.NoError(t, schema.Validate(doc), "%s", text)
}

// TestHumanStateIsShared checks that accepted peers get the human's state, as far as
// the consent allows.
func TestHumanStateIsShared(t *testing.T) {
	r := newHCPHarness(t)
	shared := func() string {
		var states []string
		for _, e := range r.sent {
			m := payload.ReadObject(mesh.RawPayload(e.Payload.AppendJSON(nil)))
			state, err := json.Marshal(m.Object("state")["human"])
			require.NoError(t, err)
			states = append(states, e.Type+" "+string(state))
			payload := m.Object("payload")
			payload["intent"] = ""
			require.Equal(t, m.Object("state").Object("human"), payload, "the payload repeats it")
		}
		r.takeLog()
		return strings.Join(states, "\n")
	}
	r.receive(1, mesh.TypeHCPHello, nil)
	require.Equal(t, "accepted to n001, CONTEXT to n001", r.takeLog())
	r.receive(2, mesh.TypeHCPIntent, nil)
	require.Equal(t, "accepted to n002", r.takeLog(), "only subscribers are updated")
	r.setHumanState(mesh.HumanState{Presence: mesh.Diffuse, Affect: "energized", Clarity: 90, Pressure: 10, Consent: "granted"})
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"energized","clarity":90,"consent":"granted","intent":"","presence":"diffuse","pressure":10}`, shared())
	r.setHumanState(mesh.HumanState{Presence: mesh.Diffuse, Affect: "energized", Clarity: 90, Pressure: 10, Consent: "granted"})
	require.Empty(t, r.takeLog(), "nothing is new")
	r.setHumanState(mesh.HumanState{Presence: mesh.Diffuse, Affect: "energized", Clarity: 90, Pressure: 10, Consent: "limited"})
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"neutral","clarity":100,"consent":"limited","intent":"","presence":"diffuse","pressure":0}`, shared())
	r.receive(2, mesh.TypeHCPHello, nil)
	require.Equal(t, "accepted to n002", r.takeLog(), "there is nothing to tell without full consent")
	r.requesters = r.requesters[:1]
	r.gate = nodetest.Blocked{1}
	r.setHumanState(mesh.CalmHuman)
	require.Empty(t, r.takeLog(), "a blocked sender gets no answer")
	r.gate = nil
	r.receive(3, mesh.TypeHCPHello, nil)
	r.takeLog()
	r.setHumanState(mesh.HumanState{Presence: mesh.Diffuse, Affect: "energized", Clarity: 90, Pressure: 10, Consent: "revoked"})
	require.Len(t, r.sent, 2)
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"neutral","clarity":100,"consent":"revoked","intent":"","presence":"focused","pressure":0}`, strings.Split(shared(), "\n")[0])
	r.setHumanState(mesh.CalmHuman)
	require.Empty(t, r.takeLog(), "revoked consent must be asked for again")
	r.setHumanState(mesh.HumanState{Presence: mesh.Diffuse, Affect: "energized", Clarity: 90, Pressure: 80, Consent: "granted"})
	r.receive(1, mesh.TypeHCPHello, nil)
	r.setHumanState(mesh.CalmHuman)
	require.Equal(t, "deferred to n001", r.takeLog())
}

// TestGateRefusesBroadcasts checks that a broadcast can't ask for consent.
func TestGateRefusesBroadcasts(t *testing.T) {
	r := newHCPHarness(t)
	e := &mesh.Envelope{ID: nodetest.ID(7), Type: mesh.TypeHCPHello, Origin: 1, Destination: sim.Everyone, Hops: []sim.NodeID{0}}
	nodetest.Identity(4, 1).Sign(e)
	require.Equal(t, trace.UnknownType, r.step(mesh.Input{Kind: mesh.Arrive, Envelope: e, From: 1}))
	require.Empty(t, r.requesters)
}

// TestApplicationsAskHumans checks that what an application submits becomes a whole HCP
// message, and that one from outside is answered.
func TestApplicationsAskHumans(t *testing.T) {
	for _, c := range []struct{ typ, submitted, want string }{
		{mesh.TypeHCPHello, ``, `{"consent_scope":["state"]}`},
		{mesh.TypeHCPIntent, ``, `{"goal":"request","priority":"normal","topic":""}`},
		{mesh.TypeHCPIntent, `{"goal":"decide"}`, `{"goal":"decide"}`},
	} {
		r := newHCPHarness(t)
		r.setHumanState(humanWith(func(h *mesh.HumanState) { h.Affect = "calm" }))
		e := &mesh.Envelope{ID: nodetest.ID(5), Type: c.typ, Origin: 0, Destination: 2, Size: 10, Created: 1_000_000_000}
		if c.submitted != "" {
			e.Payload = mesh.RawPayload(c.submitted)
		}
		r.step(mesh.Input{Kind: mesh.Submit, Envelope: e, From: sim.NoNode})
		require.Len(t, r.sent, 1)
		requireMatchesSchema(t, e.Payload.(*mesh.HCPMessage))
		text := mesh.RawPayload(e.Payload.AppendJSON(nil))
		assert.EqualValues(t, len(text), e.Size)
		o := payload.ReadObject(text)
		payload, err := json.Marshal(o["payload"])
		require.NoError(t, err)
		assert.Equal(t, c.want, string(payload))
		assert.Equal(t, []string{nodetest.ID(5).String(), "2025-01-01T00:00:01.000000000Z", "calm"}, []string{o.Text("msg_id"), o.Text("timestamp"), o.Object("state").Object("human").Text("affect")})

		whole := newHCPHarness(t)
		again := *e
		again.Payload, again.Size = text, 0
		whole.step(mesh.Input{Kind: mesh.Submit, Envelope: &again, From: sim.NoNode})
		assert.EqualValues(t, len(text), again.Size)
		assert.Equal(t, text, again.Payload, "a whole message stays as it is")
		whole.sent = nil
		whole.receive(2, c.typ, text)
		assert.Contains(t, whole.takeLog(), "accepted to n002")
	}
	r := newHCPHarness(t)
	r.receive(3, mesh.TypeHCPDecision, mesh.RawPayload(`{"hcp":"1.0","payload":{"decision":"check_in","in_reply_to":"`+nodetest.ID(9).String()+`"}}`))
	require.Equal(t, "FEEDBACK to n003", r.takeLog())
}
