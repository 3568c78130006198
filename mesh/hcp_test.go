package mesh

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/trace"
)

// hcpHarness runs the HCP of one node. The test plays its peers.
type hcpHarness struct {
	*testing.T
	*HCP
	router *Router
	gate   blocked
	made   uint64
	sent   []*Envelope // since the last takeLog
}

func newHCPHarness(t *testing.T) *hcpHarness {
	r := &hcpHarness{T: t, HCP: NewHCP(0)}
	c := config(t, 0, 4, 1, 2, 3)
	c.Protocols, c.Gate = []Protocol{r.HCP}, &r.gate
	c.Author = NewAuthor(c.Identity, sim.Seed(1).Stream("ids"), keysOf(4))
	r.router = newRouter(t, c)
	return r
}

func (r *hcpHarness) step(in Input) (reason trace.Reason) {
	var out Outbox
	r.router.Step(0, &in, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case ActSend:
			r.sent = append(r.sent, a.Envelope)
		case ActDrop:
			reason = a.Reason
		}
	}
	return reason
}

// receive delivers a message of a peer and returns the id of its envelope.
func (r *hcpHarness) receive(peer sim.NodeID, typ string, p Payload) trace.EnvelopeID {
	r.made++
	e := &Envelope{ID: idOf(r.made), Type: typ, Origin: peer, Destination: 0, Hops: []sim.NodeID{0}, Payload: p}
	if p != nil {
		e.Size = int64(len(p.AppendJSON(nil)))
	}
	identity(4, peer).Sign(e)
	require.Equal(r, trace.NoReason, r.step(Input{Kind: Arrive, Envelope: e, From: peer}))
	return e.ID
}

func (r *hcpHarness) setHumanState(h HumanState) {
	r.step(Input{Kind: Do, From: sim.NoNode, Command: &Command{Kind: SetHuman, Human: h}})
}

// takeLog returns the messages and decisions since the last call.
func (r *hcpHarness) takeLog() string {
	var words []string
	for _, e := range r.sent {
		m := e.Payload.(*hcpMessage)
		requireMatchesSchema(r.T, "hcp", m)
		word := strings.TrimPrefix(e.Type, "HCP_") + " to " + keysOf(4)[e.Destination]
		if m.rule != nil {
			word = m.rule.decision + " to " + keysOf(4)[e.Destination]
		}
		words = append(words, word)
	}
	r.sent = nil
	return strings.Join(words, ", ")
}

// humanWith returns the state of a human at ease, altered by with.
func humanWith(with func(*HumanState)) HumanState {
	h := calmHuman
	with(&h)
	return h
}

// TestGate checks the rules of docs/spec/protocols.md, "Consent": each rule at its limits,
// and their order.
func TestGate(t *testing.T) {
	for _, c := range []struct {
		rule          string
		human         HumanState
		first, second string // decisions before and after a check-in; "": none
	}{
		{"at ease", calmHuman, "accepted", ""},
		{"calm", humanWith(func(h *HumanState) { h.Affect = "calm" }), "accepted", ""},
		{"energized", humanWith(func(h *HumanState) { h.Affect = "energized" }), "accepted", ""},
		{"limited consent", humanWith(func(h *HumanState) { h.Consent = "limited" }), "accepted", ""},
		{"overloaded", humanWith(func(h *HumanState) { h.Presence = Overloaded }), "accepted", ""},
		{"revoked", humanWith(func(h *HumanState) { h.Consent = "revoked" }), "refused", ""},
		{"revoked before all else", HumanState{Focused, "tense", 0, 100, "revoked"}, "refused", ""},
		{"pressure 80", humanWith(func(h *HumanState) { h.Pressure = 80 }), "deferred", ""},
		{"pressure 79", humanWith(func(h *HumanState) { h.Pressure = 79 }), "accepted", ""},
		{"clarity 30", humanWith(func(h *HumanState) { h.Clarity = 30 }), "deferred", ""},
		{"clarity 31", humanWith(func(h *HumanState) { h.Clarity = 31 }), "accepted", ""},
		{"deferred before a check-in", HumanState{Focused, "anxious", 100, 80, "granted"}, "deferred", ""},
		{"anxious", humanWith(func(h *HumanState) { h.Affect = "anxious" }), "check_in", "accepted"},
		{"tense", humanWith(func(h *HumanState) { h.Affect = "tense" }), "check_in", "accepted"},
	} {
		r := newHCPHarness(t)
		r.setHumanState(c.human)
		id := r.receive(2, typeHCPIntent, nil)
		require.Len(t, r.sent, 1, c.rule)
		m := r.sent[0].Payload.(*hcpMessage)
		assert.Equal(t, id, m.inReplyTo)
		assert.NotEmpty(t, m.rule.rationale)
		assert.Equal(t, c.first == "accepted", len(m.rule.alternatives) == 0, "%s: what else can be done", c.rule)
		assert.Equal(t, c.first+" to n002", r.takeLog(), c.rule)
		r.receive(2, typeHCPFeedback, nil)
		if c.second == "" {
			assert.Empty(t, r.takeLog(), "%s: it was not asked to check in", c.rule)
			continue
		}
		assert.Equal(t, id, r.sent[0].Payload.(*hcpMessage).inReplyTo)
		assert.Equal(t, c.second+" to n002", r.takeLog(), c.rule)
		r.receive(2, typeHCPFeedback, nil)
		assert.Empty(t, r.takeLog(), "%s: once", c.rule)
	}
}

// TestCheckIn checks that after a check-in the gate uses the human's current state.
func TestCheckIn(t *testing.T) {
	r := newHCPHarness(t)
	tense := humanWith(func(h *HumanState) { h.Affect = "tense" })
	r.setHumanState(tense)
	r.receive(1, typeHCPHello, RawPayload(`{"hcp":"1.0","type":"HCP_HELLO"}`))
	r.receive(2, typeHCPIntent, nil)
	latest := r.receive(2, typeHCPIntent, nil)
	require.Equal(t, "check_in to n001, check_in to n002, check_in to n002", r.takeLog())
	r.receive(3, typeHCPFeedback, nil)
	require.Empty(t, r.takeLog(), "a peer that was not asked")
	r.receive(2, typeHCPFeedback, nil)
	require.Equal(t, latest, r.sent[0].Payload.(*hcpMessage).inReplyTo)
	require.Equal(t, "accepted to n002", r.takeLog())
	tense.Pressure = 90
	r.setHumanState(tense)
	r.receive(1, typeHCPFeedback, nil)
	require.Equal(t, "deferred to n001", r.takeLog())

	asker := newHCPHarness(t)
	ask := asker.receive(3, typeHCPDecision, newHCP(hcpMessage{typ: typeHCPDecision, inReplyTo: latest, rule: gate(&HumanState{Clarity: 100, Affect: "anxious"}, false)}))
	require.NotEqual(t, ask, latest)
	require.Equal(t, latest, asker.sent[0].Payload.(*hcpMessage).inReplyTo)
	require.Equal(t, "FEEDBACK to n003", asker.takeLog())
	for _, r := range gateRules {
		if r.decision != decisionCheckIn {
			asker.receive(3, typeHCPDecision, newHCP(hcpMessage{typ: typeHCPDecision, inReplyTo: latest, rule: &r}))
		}
	}
	asker.receive(3, typeHCPDecision, RawPayload(`{}`))
	asker.receive(3, typeHCPContext, RawPayload(`{}`))
	asker.receive(3, typeHCPStateUpdate, nil)
	require.Empty(t, asker.takeLog())
}

func newHCP(m hcpMessage) *hcpMessage {
	m.human = calmHuman
	m.setHead(messageHead{codec: NewCodec(keysOf(4), epoch), id: idOf(1), sender: 3, receiver: 0, senderKey: identity(4, 3).public}, nil)
	return &m
}

// TestHumanStateIsShared checks that accepted peers get the human's state, as far as
// the consent allows.
func TestHumanStateIsShared(t *testing.T) {
	r := newHCPHarness(t)
	shared := func() string {
		var states []string
		for _, e := range r.sent {
			m := readObject(RawPayload(e.Payload.AppendJSON(nil)))
			state, err := json.Marshal(m.object("state")["human"])
			require.NoError(t, err)
			states = append(states, e.Type+" "+string(state))
			payload := m.object("payload")
			payload["intent"] = ""
			require.Equal(t, m.object("state").object("human"), payload, "the payload repeats it")
		}
		r.takeLog()
		return strings.Join(states, "\n")
	}
	r.receive(1, typeHCPHello, nil)
	require.Equal(t, "accepted to n001, CONTEXT to n001", r.takeLog())
	r.receive(2, typeHCPIntent, nil)
	require.Equal(t, "accepted to n002", r.takeLog(), "only subscribers are updated")
	r.setHumanState(HumanState{Diffuse, "energized", 90, 10, "granted"})
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"energized","clarity":90,"consent":"granted","intent":"","presence":"diffuse","pressure":10}`, shared())
	r.setHumanState(HumanState{Diffuse, "energized", 90, 10, "granted"})
	require.Empty(t, r.takeLog(), "nothing is new")
	r.setHumanState(HumanState{Diffuse, "energized", 90, 10, "limited"})
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"neutral","clarity":100,"consent":"limited","intent":"","presence":"diffuse","pressure":0}`, shared())
	r.receive(2, typeHCPHello, nil)
	require.Equal(t, "accepted to n002", r.takeLog(), "there is nothing to tell without full consent")
	r.requesters = r.requesters[:1]
	r.gate = blocked{1}
	r.setHumanState(calmHuman)
	require.Empty(t, r.takeLog(), "a blocked sender gets no answer")
	r.gate = nil
	r.receive(3, typeHCPHello, nil)
	r.takeLog()
	r.setHumanState(HumanState{Diffuse, "energized", 90, 10, "revoked"})
	require.Len(t, r.sent, 2)
	require.Equal(t, `HCP_STATE_UPDATE {"affect":"neutral","clarity":100,"consent":"revoked","intent":"","presence":"focused","pressure":0}`, strings.Split(shared(), "\n")[0])
	r.setHumanState(calmHuman)
	require.Empty(t, r.takeLog(), "revoked consent must be asked for again")
	r.setHumanState(HumanState{Diffuse, "energized", 90, 80, "granted"})
	r.receive(1, typeHCPHello, nil)
	r.setHumanState(calmHuman)
	require.Equal(t, "deferred to n001", r.takeLog())
}

// TestGateRefusesBroadcasts checks that a broadcast can't ask for consent.
func TestGateRefusesBroadcasts(t *testing.T) {
	r := newHCPHarness(t)
	e := &Envelope{ID: idOf(7), Type: typeHCPHello, Origin: 1, Destination: sim.Everyone, Hops: []sim.NodeID{0}}
	identity(4, 1).Sign(e)
	require.Equal(t, trace.UnknownType, r.step(Input{Kind: Arrive, Envelope: e, From: 1}))
	require.Empty(t, r.requesters)
}
