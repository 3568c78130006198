package mesh

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trust"
)

// court is a network in which n1 warns n0 about n2. n0 knows the facts a and b, but not c.
type court struct {
	*trustNetwork
	facts  *Facts
	signed byte
}

func newCourt(t *testing.T, configure func(*JudgementConfig)) *court {
	facts := &Facts{All: []Fact{factKnownBy("a", "d", "rrr"), factKnownBy("b", "d", "rrr"), factKnownBy("c", "d", ".rr")}}
	s := newTrustNetwork(t, 3, facts, func(_ sim.NodeID, c *JudgementConfig) {
		c.Warnings = WarnProof
		if configure != nil {
			configure(c)
		}
	})
	s.meet([2]sim.NodeID{0, 1}, [2]sim.NodeID{0, 2})
	s.propose(2, 0, 0)
	return &court{trustNetwork: s, facts: facts}
}

// sign returns a new message to n0.
func (s *court) sign(author sim.NodeID, typ string, payload cipPayload, edits ...func(*cipMessage)) *cipMessage {
	s.signed++
	m := &cipMessage{
		codec: s.hs[0].Codec, id: token{s.signed}.asID(), typ: typ, timestamp: s.engine.Now(), sender: author, key: s.hs[author].key, cipPayload: payload,
	}
	for _, edit := range edits {
		edit(m)
	}
	m.signAndSeal(nil)
	return m
}

// states returns a new proposal.
func (s *court) states(author sim.NodeID, fact int, holds bool, edits ...func(*cipMessage)) *cipMessage {
	f := &factPayload{fact: fact, about: &s.facts.All[fact], holds: holds, version: 1, proposal: token{s.signed}}
	return s.sign(author, typeFactPropose, cipPayload{incarnation: 1, fact: f}, edits...)
}

// altered returns an edited copy of a statement, with the old signature.
func altered(m *cipMessage, edit func(*cipMessage)) *cipMessage {
	m = new(*m)
	m.fact = new(*m.fact)
	edit(m)
	return m
}

// present delivers a warning, as a program's text or a built-in message, and returns n0's record of n2.
func (s *court) present(asText bool, statements ...*cipMessage) PeerRecord {
	m := s.sign(1, typeIntent, cipPayload{goal: goalWarn, recommendation: &recommendationPayload{subject: 2, statements: statements}})
	text := m.AppendJSON(nil)
	require.EqualValues(s, len(text), m.Size())
	if asText {
		m = s.hs[0].read(&Context{router: s.nodes[0]}, RawPayload(text), true)
	}
	e := s.nodes[1].author.Write(s.engine.Now(), nil, typeIntent, 0, m)
	e.Hops = []sim.NodeID{0}
	s.step(0, Input{Kind: Arrive, From: 1}, e)
	return s.hs[0].judgement.peerRecord(2)
}

// worthless returns statements that add nothing to one lie by n2 about a, by their flaws.
func (s *court) worthless(lie *cipMessage) map[ProofOutcome][]*cipMessage {
	byOther := s.states(1, 0, false)
	return map[ProofOutcome][]*cipMessage{
		ProofBadSignature: {
			altered(lie, func(m *cipMessage) { m.fact.holds = true }),
			altered(lie, func(m *cipMessage) { m.fact.proposal[1]++ }),
			altered(s.states(2, 1, true), func(m *cipMessage) { m.fact.holds = false }),
			altered(byOther, func(m *cipMessage) { m.sender, m.key = 2, lie.key }),
			altered(s.states(2, 0, false), func(m *cipMessage) { m.signature = nil }),
		},
		ProofWrongAuthor: {byOther, s.states(1, 0, true), s.states(2, 0, false, func(m *cipMessage) { m.sender = 1 })},
		ProofWrongKey:    {s.states(1, 0, false, func(m *cipMessage) { m.sender = 2 })},
		ProofRepeated:    {lie, s.sign(2, typeFactPropose, lie.cipPayload)},
		ProofUnknownFact: {s.states(2, 2, false)},
		ProofAgrees: {
			s.states(2, 1, true),
			s.states(2, 0, true, func(m *cipMessage) { m.fact.version++ }),
			s.states(2, 0, true, func(m *cipMessage) { m.incarnation++ }),
		},
		ProofNoProposal: {
			s.states(2, 0, false, func(m *cipMessage) { m.fact.relay = byOther }),
			s.states(2, 0, false, func(m *cipMessage) { m.typ = typeFactConfirm }),
			s.states(2, 0, true, func(m *cipMessage) { m.typ = typeFactReject }),
			s.sign(2, typeIntent, cipPayload{}),
		},
	}
}

func TestAlteredRepeatedOrMisattributedStatementsConvictNobody(t *testing.T) {
	t.Parallel()
	flaws := []ProofOutcome{
		ProofBadSignature, ProofWrongAuthor, ProofWrongKey, ProofRepeated, ProofUnknownFact, ProofAgrees, ProofNoProposal,
	}
	rapid.Check(t, func(r *rapid.T) {
		s := newCourt(t, nil)
		lie := s.states(2, 0, false)
		worthless := s.worthless(lie)
		asText := rapid.Bool().Draw(r, "as text")
		proof := []*cipMessage{lie}
		for _, flaw := range rapid.SliceOfN(rapid.SampledFrom(flaws), 1, 8).Draw(r, "flaws") {
			m := worthless[flaw][rapid.IntRange(0, len(worthless[flaw])-1).Draw(r, "variant")]
			proof = slices.Insert(proof, rapid.IntRange(0, len(proof)).Draw(r, "position"), m)
			require.Equal(r, "trusted", s.present(asText, proof...).Trust)
		}
		record := s.present(asText, append(proof, s.states(2, 0, false))...)
		require.Equal(r, "blocked", record.Trust, "with a second genuine lie")
		require.Len(r, record.Conviction.Statements, 2)
	})
}

func TestFailedProofsKeepTheirReasons(t *testing.T) {
	t.Parallel()
	s := newCourt(t, nil)
	outcome := func(statements ...*cipMessage) ProofOutcome {
		failed := s.present(false, statements...).FailedProofs
		require.NotEmpty(t, failed)
		return failed[len(failed)-1].Outcome
	}
	lie, second := s.states(2, 0, false), s.states(2, 0, false)
	for flaw, statements := range s.worthless(lie) {
		for _, m := range statements {
			assert.Equal(t, flaw, outcome(lie, m))
		}
	}
	assert.Equal(t, ProofTooFew, outcome(lie))
	assert.Equal(t, ProofEmpty, outcome())
	assert.Len(t, s.present(false).FailedProofs, 9, "one for each outcome")
	s.command(0, Command{Kind: Override, Peer: 2})
	s.run(time.Second)
	assert.Equal(t, ProofForgiven, outcome(lie, second))
	assert.Equal(t, ProofEquivocation, s.present(false, s.states(2, 2, true), s.states(2, 2, false)).Conviction.Outcome)
}

func TestStrikesInAProofExpire(t *testing.T) {
	t.Parallel()
	s := newCourt(t, func(c *JudgementConfig) {
		c.Strikes, c.StrikeExpire = 2, time.Second
		c.BlankModel = func() trust.Model { return &trust.Beta{Tolerance: 4} }
	})
	lieAt := func(at time.Duration) *cipMessage {
		return s.states(2, 0, false, func(m *cipMessage) { m.timestamp = clock.Time(at) })
	}
	assert.Equal(t, "trusted", s.present(false, lieAt(time.Second), lieAt(0)).Trust)
	assert.Equal(t, "blocked", s.present(false, lieAt(time.Second), lieAt(2*time.Second), lieAt(1)).Trust)
}

func TestDelayedLiesStrikeOutOnlyWithAProof(t *testing.T) {
	t.Parallel()
	s := newCourt(t, func(c *JudgementConfig) {
		c.Strikes, c.StrikeExpire = 2, time.Second
		c.BlankModel = func() trust.Model { return &trust.Beta{Tolerance: 4} }
		c.Model = c.BlankModel()
	})
	deliver := func(lie *cipMessage) PeerRecord {
		e := s.nodes[2].author.Write(s.engine.Now(), nil, typeFactPropose, 0, lie)
		e.Hops = []sim.NodeID{0}
		s.step(0, Input{Kind: Arrive, From: 2}, e)
		return s.hs[0].judgement.peerRecord(2)
	}
	deliver(s.states(2, 1, false, func(m *cipMessage) { m.timestamp = m.timestamp.Add(-time.Second) }))
	assert.NotEqual(t, "blocked", deliver(s.states(2, 1, false)).Trust)
	record := deliver(s.states(2, 1, false))
	assert.Equal(t, "blocked", record.Trust)
	assert.NotNil(t, record.Conviction)
}

func TestPendingWarningsOutlastOtherRequests(t *testing.T) {
	t.Parallel()
	for warnings, kept := range map[Warnings]bool{WarnProof: true, WarnFirstHand: false} {
		s := newCourt(t, func(c *JudgementConfig) { c.Warnings = warnings })
		s.command(0, Command{Kind: Warn, Peer: 1, Subject: 2})
		for range maxPending {
			s.command(0, Command{Kind: Propose, Peer: 1, Facts: []int{0}})
		}
		pending := s.hs[0].judgement.states[1].pending
		assert.Len(t, pending, maxPending)
		assert.Equal(t, kept, pending[0].payload.goal == goalWarn, warnings)
	}
}
