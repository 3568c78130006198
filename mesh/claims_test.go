package mesh

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// requireMatchesSchema checks a payload against the JSON Schema of its protocol.
func requireMatchesSchema(t *testing.T, schema string, p SealedPayload) {
	t.Helper()
	checkSealed(t, p)
	compiled, err := jsonschema.NewCompiler().Compile("schema/" + schema + ".schema.json")
	require.NoError(t, err)
	var doc any
	text := p.AppendJSON(nil)
	require.NoError(t, json.Unmarshal(text, &doc))
	require.NoError(t, compiled.Validate(doc), "%s", text)
}

// TestLIPMessages checks every message against its JSON and schema, and that unknown
// ones are refused.
func TestLIPMessages(t *testing.T) {
	d := newClaimsHarness(t)
	f0 := statement{0, true}
	cited := cites(TierMedium, f0, "good")
	evidence := base64.StdEncoding.EncodeToString(cited.evidence)
	fingerprint := hex.EncodeToString(identity(harnessNodes, 1).public.fingerprint())
	const none = `"retrieved_at":"2025-01-01T00:00:00.000000000Z","trust_tier":"unknown","uri":""`
	message := func(typ, payload, source string) string {
		return `{"lip":"1.0","msg_id":"` + idOf(1).String() + `","payload":{` + payload + `},"receiver":{"agent_id":"n000","fingerprint":""},` +
			`"sender":{"agent_id":"n001","fingerprint":"` + fingerprint + `"},"source":{` + source + `},"timestamp":"2025-01-01T00:00:00.000000000Z","type":"` + typ + `"}`
	}
	const medium = `"retrieved_at":"2025-01-01T00:00:00.000000000Z","trust_tier":"high","uri":"https://medium"`
	said := map[lipExchange]string{
		lipClaim:         message("LIP_EVIDENCE", `"claims":["f0"],"evidence":["`+evidence+`"],"holds":true,"id":"c"`, medium),
		lipConfirms:      message("LIP_EVIDENCE", `"claims":["f0"],"evidence":["`+evidence+`"],"holds":true,"id":"c","in_reply_to":"LIP_FETCH"`, medium),
		lipQuery:         message("LIP_FETCH", `"holds":true,"id":"c","query":"f0"`, none),
		lipClaimPending:  `{"id":"c"}`,
		lipClaimAccepted: message("LIP_ACCEPT", `"decision":"accept","holds":true,"id":"c","in_reply_to":"LIP_EVIDENCE","statement":"f0"`, none),
		lipClaimRejected: message("LIP_REJECT", `"decision":"reject","holds":true,"id":"c","in_reply_to":"LIP_EVIDENCE","reason":"dropped","statement":"f0"`, none),
		lipContradicts:   message("LIP_CONFLICT", `"conflicts":["f0"],"holds":true,"id":"c","in_reply_to":"LIP_FETCH"`, none),
		lipUnknown:       message("LIP_REJECT", `"decision":"reject","holds":true,"id":"c","in_reply_to":"LIP_FETCH","reason":"dropped","statement":"f0"`, none),
	}
	for _, typ := range d.Types() {
		for _, inReplyTo := range []string{"", typeLIPEvidence, typeLIPFetch, typeLIPAccept} {
			what := lipExchange{typ, inReplyTo}
			m := lipMessage{lipExchange: what, reason: reasonDropped, claim: "c", statement: f0}
			if typ == typeLIPEvidence {
				m.cited = cited
			}
			d.deliver(1, m)
			if text, ok := said[what]; ok {
				assert.Empty(t, d.drops, what)
				p := d.newLIP(1, m)
				assert.Equal(t, text, string(p.AppendJSON(nil)))
				if typ != typeClaimPending {
					requireMatchesSchema(t, "lip", p)
				}
			} else {
				assert.Equal(t, []trace.Reason{trace.UnknownType}, d.drops, what)
			}
			d.takeEvents()
		}
	}
	requireMatchesSchema(t, "lip", d.newLIP(1, lipMessage{lipExchange: lipClaim, claim: "c", statement: f0}))

	for name, p := range map[string]Payload{"no LIP": RawPayload(`{}`), "another type": d.newLIP(1, lipMessage{lipExchange: lipQuery})} {
		d.made++
		e := &Envelope{ID: idOf(d.made), Type: typeLIPAccept, Origin: 1, Destination: 0, Hops: []sim.NodeID{0}, Payload: p}
		identity(harnessNodes, 1).Sign(e)
		d.step(Input{Kind: Arrive, Envelope: e, From: 1})
		assert.Equal(t, []trace.Reason{trace.UnknownType}, d.drops, name)
		d.takeEvents()
	}
}

// TestClaimPolling checks that up to twice the quorum of trusted peers are asked at a
// time, in key order, then the next ones, then again those that did not answer.
func TestClaimPolling(t *testing.T) {
	ask := func(peers ...string) string { return "LIP_FETCH to " + strings.Join(peers, ", LIP_FETCH to ") }
	d := newClaimsHarness(t)
	d.run("3 trusted; 4 trusted; 5 trusted; 6 trusted; 7 trusted; 8 trusted; 1 probing; claim 3")
	require.Equal(t, "CLAIM_PENDING to 3, "+ask("4", "5", "6", "7"), d.takeMessages(), "the sender is told that its claim came")
	d.run("none 4; none 6")
	require.Empty(t, d.takeMessages(), "the others still have time")
	require.Equal(t, verifyTime, d.fireTimer())
	require.Equal(t, ask("8", "5", "7"), d.takeMessages(), "the next one, and those again that did not answer")
	d.run("none 5; yes 8; wait")
	require.Equal(t, ask("7"), d.takeMessages())
	d.run("none 7; wait")
	require.Empty(t, d.takeMessages(), "all have answered")
	require.Equal(t, verifyTime, d.fireTimer())
	require.Equal(t, ask("4", "5", "6", "7"), d.takeMessages(), "a peer that knew nothing may have accepted it since")
	d.run("none 4; none 5; none 6; none 7; wait")
	require.Empty(t, d.takeMessages())
	require.Equal(t, 2*verifyTime, d.fireTimer(), "twice as long each time")
	d.run("none 4; none 5; none 6; none 7; wait")
	d.takeEvents()
	d.run("7 probing; 4 probing")
	require.Empty(t, d.takeMessages())
	d.run("1 trusted")
	require.Equal(t, ask("1", "5", "6"), d.takeMessages(), "except the peer that already sent its log")
	d.run("overloaded; wait")
	require.Empty(t, d.takeMessages(), "an overloaded node asks nobody")
	d.run("focused")
	require.Equal(t, ask("1", "5", "6"), d.takeMessages())
	d.run("claim 9 blocked good")
	require.Equal(t, "LIP_REJECT to 9", d.takeMessages(), "what is decided is asked nobody about")
}

// TestInterruptedPause checks that the timer of a pause does not end the round that a
// newly trusted peer began during the pause.
func TestInterruptedPause(t *testing.T) {
	d := newClaimsHarness(t)
	d.run("1 trusted; 2 trusted; claim 1; none 2; wait")
	require.Len(t, d.timers, 1, "the pause")
	d.timers[0].After = time.Second // what is left of it
	d.takeMessages()
	d.run("3 trusted")
	require.Equal(t, "LIP_FETCH to 2, LIP_FETCH to 3", d.takeMessages())
	require.Equal(t, time.Second, d.fireTimer())
	require.Empty(t, d.takeMessages(), "they still have time to answer")
	require.Equal(t, verifyTime-time.Second, d.fireTimer())
	require.Equal(t, "LIP_FETCH to 2, LIP_FETCH to 3", d.takeMessages())
	require.Len(t, d.timers, 1)
}

// TestOverrideEndsADispute checks that a claim is judged again as soon as an override
// takes away the only vote against it, although no trust level changes.
func TestOverrideEndsADispute(t *testing.T) {
	facts := &Facts{All: []Fact{factKnownBy("f", "d", ".rwrr")}}
	s := newTrustNetwork(t, 5, facts, func(id sim.NodeID, j *JudgementConfig) {
		if id == 0 {
			j.Anchors = []sim.NodeID{1, 2, 3, 4}
		}
	}, func(c *Config) {
		h := c.Protocols[0].(*Handshakes)
		config := newClaimsHarness(t).ClaimsConfig
		config.Identity, config.Codec, config.Facts, config.Trusts, config.Quorum = h.Identity, h.Codec, facts, h.judgement, 1
		c.Protocols = append(c.Protocols, NewClaims(config))
	})
	var states []string
	s.watch = func(_ sim.NodeID, e trace.Event) {
		if e.Kind == trace.ClaimResolved {
			states = append(states, e.State)
		}
	}
	s.command(1, Command{Kind: Claim, Peer: 0, Facts: []int{0}, Source: NoSource})
	s.run(linkTime + linkTime/2) // the questions are on their way
	s.command(0, Command{Kind: SetPresence, State: AgentState{Presence: Overloaded}})
	s.run(time.Second) // so that both sides have a quorum when the claim is judged
	s.command(0, Command{Kind: SetPresence, State: AgentState{Presence: Focused}})
	require.Equal(t, []string{"disputed"}, states)
	s.command(0, Command{Kind: Override, Peer: 2})
	require.Equal(t, trust.Trusted, s.level(0, 2))
	require.Equal(t, []string{"disputed", "accepted"}, states)
}

// TestClaimsSurviveACrash checks that undecided claims are resumed after a crash that
// lost nothing.
func TestClaimsSurviveACrash(t *testing.T) {
	d := newClaimsHarness(t)
	d.run("1 trusted; 2 trusted; 3 trusted; claim 1; yes 2")
	d.submitClaim(5, 0, NoSource, []int{0}) // it knows nothing
	require.Empty(t, d.own)
	d.accepted[0] = knownFact{belief: Right}
	d.submitClaim(5, 0, NoSource, []int{0})
	require.Len(t, d.own, 1)
	d.takeMessages()
	d.timers, d.now = nil, d.now.Add(time.Second)
	d.step(Input{Kind: Start, Tag: 2})
	require.Equal(t, "LIP_FETCH to 3, LIP_EVIDENCE to 5", d.takeMessages())
	require.Len(t, d.timers, 2)
	d.run("yes 3")
	require.Equal(t, "accepted/6[2 3] because 5 because 6", d.takeEvents())
}

func TestClaimsOverflow(t *testing.T) {
	for _, c := range []struct {
		policy                ClaimOverflow
		told, heard, repeated string
		oldest, newest        string
	}{
		{ClaimDropOldest, "received/unknown, dropped/0 because 3", "CLAIM_PENDING to 2", "CLAIM_PENDING to 2", "c1", "c2"},
		{ClaimDropNewest, "received/unknown, dropped/0", "", "", "c0", "c1"},
		{ClaimError, "received/unknown, dropped/0", "LIP_REJECT to 2", "LIP_REJECT to 2", "c0", "c1"},
		{ClaimBlock, "", "", "", "c0", "c1"},
	} {
		d := newClaimsHarness(t, func(config *ClaimsConfig) { config.Max, config.Overflow = 2, c.policy })
		d.run("1 probing; claim 1; claim 1")
		d.takeEvents()
		d.run("claim 2")
		assert.Equal(t, c.told, strings.Join(d.eventLog, ", "), c.policy)
		assert.Equal(t, c.heard, d.takeMessages(), c.policy)
		d.claimFrom(2, "c2", statement{0, true}, citation{})
		assert.Empty(t, d.eventLog, "%s: it comes again", c.policy)
		assert.Equal(t, c.repeated, d.takeMessages(), c.policy)
		require.Len(t, d.waiting, 2, c.policy)
		assert.Equal(t, []string{c.oldest, c.newest}, []string{d.waiting[0].id, d.waiting[1].id}, c.policy)
		d.run("claim 3 blocked good; 2 trusted; claim 2 high good")
		assert.Equal(t, "received/blocked, rejected/1, received/high, accepted/5", d.takeEvents(), "%s: what need not wait needs no room", c.policy)
		d.run("1 blocked")
		d.claimFrom(2, "c2", statement{0, true}, citation{})
		if c.policy == ClaimBlock {
			assert.Equal(t, "rejected/1 because 3, rejected/1 because 4, received/unknown", d.takeEvents(), "now there is room")
		} else {
			assert.NotContains(t, d.takeEvents(), "received", c.policy)
		}
	}
}

// TestClaimsAreFinal checks that a repeated claim is answered again, but not judged
// again.
func TestClaimsAreFinal(t *testing.T) {
	for _, c := range []struct{ script, answer string }{
		{"1 trusted; claim 1 high good", "LIP_ACCEPT to 1"},
		{"claim 1 blocked good", "LIP_REJECT to 1"},
		{"claim 1", "CLAIM_PENDING to 1"},
		{"1 trusted; 2 trusted; claim 1 medium good; no 2; 2 blocked", "LIP_ACCEPT to 1"},
		{"2 trusted; claim 1 medium good; no 2", "CLAIM_PENDING to 1"},
	} {
		d := newClaimsHarness(t)
		d.run(c.script)
		d.takeEvents()
		d.claimFrom(1, d.latest.id, statement{0, false}, citation{})
		assert.Empty(t, d.eventLog, c.script)
		assert.Equal(t, c.answer, d.takeMessages(), c.script)
		d.run("2 trusted; 3 trusted; no 2; no 3; 1 probing")
		if strings.HasPrefix(c.answer, "LIP_ACCEPT") {
			assert.Empty(t, d.takeEvents(), c.script)
			assert.Equal(t, Right, d.lookup(nil, 0, 0).belief)
		}
	}
	d := newClaimsHarness(t)
	d.run("1 trusted; claim 1 high good")
	id := d.latest.id
	d.takeEvents()
	d.claimFrom(2, id, statement{0, true}, citation{})
	assert.Equal(t, "received/unknown", d.takeEvents(), "the same id, of another sender")
	d.run("1 blocked; claim 2 blocked good")
	d.claimFrom(1, "x", statement{0, true}, citation{})
	assert.Equal(t, []trace.Reason{trace.Blocked}, d.drops)
}

// TestFirstAcceptedClaimIsKept checks that of two contradictory accepted claims, the
// node keeps the first.
func TestFirstAcceptedClaimIsKept(t *testing.T) {
	d := newClaimsHarness(t)
	d.run("1 trusted; 2 trusted; 3 trusted; denial 1; yes 2; yes 3")
	require.Equal(t, Mistaken, d.lookup(nil, 0, 0).belief)
	d.run("claim 1 high good")
	require.Contains(t, d.takeEvents(), "accepted/5")
	require.Equal(t, Mistaken, d.lookup(nil, 0, 0).belief)
}

// TestAnswersToClaimQueries checks that a node answers from first-hand knowledge,
// otherwise from accepted claims, whose evidence it includes.
func TestAnswersToClaimQueries(t *testing.T) {
	facts := *testFacts
	facts.All = nil
	for _, f := range testFacts.All {
		facts.All = append(facts.All, Fact{ID: f.ID, Domain: f.Domain, Known: make([]Belief, harnessNodes)})
	}
	facts.All[1].Known[0], facts.All[2].Known[0] = Mistaken, Right
	d := newClaimsHarness(t, func(c *ClaimsConfig) { c.Facts = &facts })
	asks := func(of statement) *lipMessage {
		d.takeEvents()
		d.deliver(5, lipMessage{lipExchange: lipQuery, claim: "q", statement: of})
		require.Len(t, d.sent, 1)
		require.EqualValues(t, 5, d.sent[0].Destination)
		m := d.sent[0].Payload.(*lipMessage)
		require.Equal(t, "q", m.claim)
		requireMatchesSchema(t, "lip", m)
		return m
	}
	require.Equal(t, lipUnknown, asks(statement{0, true}).lipExchange)
	require.Equal(t, reasonUnknown, asks(statement{0, true}).reason)
	require.Equal(t, lipContradicts, asks(statement{1, true}).lipExchange)
	require.Equal(t, statement{1, false}, asks(statement{1, true}).statement)
	require.Equal(t, lipConfirms, asks(statement{1, false}).lipExchange)
	require.Equal(t, lipConfirms, asks(statement{2, true}).lipExchange)
	require.Equal(t, lipContradicts, asks(statement{2, false}).lipExchange)

	d.run("1 trusted; claim 1 medium good; denial 1")
	require.Equal(t, lipContradicts, asks(statement{0, false}).lipExchange, "it has accepted the opposite")
	m := asks(statement{0, true})
	require.Equal(t, lipConfirms, m.lipExchange)
	require.True(t, facts.proves(&m.cited, m.statement))
	require.Equal(t, TierMedium, m.cited.tier, "the tier in this node's table, not in the message")
}

// TestOwnClaims checks that a node claims the facts that it knows in turn, with
// evidence if the source confirms them.
func TestOwnClaims(t *testing.T) {
	facts := *testFacts
	facts.All = []Fact{
		{ID: "f0", Known: []Belief{Ignorant}}, {ID: "f1", Known: []Belief{Right}}, {ID: "f2", Known: []Belief{Right}}, {ID: "f3", Known: []Belief{Mistaken}},
	}
	facts.Sources = []Source{{URI: "https://s", Tier: TierLow, Says: []int{2, 3}, Key: NewSourceKey(1, Ed25519, "https://s")}}
	d := newClaimsHarness(t, func(c *ClaimsConfig) { c.Facts = &facts })
	for n, want := range []struct {
		of    statement
		cites bool
	}{{statement{1, true}, false}, {statement{2, true}, true}, {statement{3, false}, false}, {statement{1, true}, false}} {
		d.submitClaim(5, uint64(n), 0, []int{0, 1, 2, 3})
		require.Len(t, d.sent, 1)
		require.EqualValues(t, 5, d.sent[0].Destination)
		m := d.sent[0].Payload.(*lipMessage)
		require.Equal(t, lipClaim, m.lipExchange)
		require.Equal(t, "n000/n005/"+string(rune('1'+n)), m.claim)
		require.Equal(t, want.of, m.statement)
		require.Equal(t, want.cites, facts.proves(&m.cited, m.statement))
		require.Equal(t, "https://s", m.cited.uri, "as commanded, even if the source does not confirm it")
		require.Equal(t, d.now, m.cited.retrieved)
		requireMatchesSchema(t, "lip", m)
		d.takeEvents()
	}
	d.submitClaim(6, 7, NoSource, []int{2})
	m := d.sent[0].Payload.(*lipMessage)
	require.Equal(t, "n000/n006/1", m.claim)
	require.Empty(t, m.cited.uri)
	d.takeEvents()
	d.submitClaim(6, 7, 0, []int{0})
	require.Empty(t, d.sent, "it does not know that")
	for range maxOwnClaims {
		d.submitClaim(6, 0, 0, []int{1})
	}
	require.Len(t, d.own, maxOwnClaims)
	require.Len(t, d.events, 5, "the earlier claims were evicted")
	require.Equal(t, trace.Event{Kind: trace.Evicted, Peer: 5, Payload: trace.Payload{Name: trace.EvictedClaims}}, d.events[0])
}

// TestClaimsAreRepeated checks the timers of an unanswered claim.
func TestClaimsAreRepeated(t *testing.T) {
	start := func() *claimsHarness {
		d := newClaimsHarness(t)
		d.accepted[0] = knownFact{belief: Right}
		d.submitClaim(5, 0, NoSource, []int{0})
		require.Equal(t, "LIP_EVIDENCE to 5", d.takeMessages())
		return d
	}
	d := start()
	var sent []time.Duration
	for at := time.Duration(0); len(sent) < 2*tries*rounds; {
		require.NotEmpty(t, d.timers, "the claim was given up")
		at += d.fireTimer()
		if d.takeMessages() != "" {
			sent = append(sent, at.Round(time.Second/2))
		}
	}
	for i, want := range []float64{1, 3, 17, 18, 20} { // seconds; the first pause is from 7 to 17
		assert.InDelta(t, want, sent[i].Seconds(), 0.1*want+0.5)
	}
	assert.Len(t, d.own, 1)

	for _, what := range []lipExchange{lipClaimPending, lipClaimAccepted, lipClaimRejected} {
		d = start()
		d.deliver(4, lipMessage{lipExchange: what, reason: reasonRejected, claim: "n000/n005/1"})
		require.Len(t, d.own, 1, "that was another one")
		d.deliver(5, lipMessage{lipExchange: what, reason: reasonRejected, claim: "n000/n005/2"})
		require.Len(t, d.own, 1, "that was about another one")
		d.deliver(5, lipMessage{lipExchange: what, reason: reasonRejected, claim: "n000/n005/1"})
		require.Empty(t, d.own)
		d.fireTimer()
		require.Empty(t, d.timers)
		require.Empty(t, d.takeMessages())
	}
	d = start()
	d.setLevel(5, trust.Blocked)
	d.fireTimer()
	assert.Empty(t, d.own)
	assert.Empty(t, d.drops)
}

func TestNewClaimsPanicsOnBadConfig(t *testing.T) {
	good := newClaimsHarness(t).ClaimsConfig
	for _, spoil := range []func(*ClaimsConfig){
		func(c *ClaimsConfig) { c.Quorum = 0 }, func(c *ClaimsConfig) { c.Max = 0 }, func(c *ClaimsConfig) { c.VerifyTimeout = 0 },
		func(c *ClaimsConfig) { c.Retry = 0 }, func(c *ClaimsConfig) { c.Tries = 0 }, func(c *ClaimsConfig) { c.Backoff = 0 }, func(c *ClaimsConfig) { c.Rounds = 0 },
	} {
		c := good
		spoil(&c)
		assert.Panics(t, func() { NewClaims(c) })
	}
}

// TestClaimsSpreadBetweenNodes checks that two nodes with first-hand knowledge make a
// third one accept a fact, which then helps a fourth one accept it.
func TestClaimsSpreadBetweenNodes(t *testing.T) {
	facts := *testFacts
	facts.All = []Fact{{ID: "f0", Known: []Belief{Right, Right, Ignorant, Ignorant, Right}}}
	var nodes []*claimsHarness
	for id := range sim.NodeID(5) {
		d := newClaimsHarness(t, func(c *ClaimsConfig) { c.Facts, c.Identity = &facts, identity(harnessNodes, id) })
		for other := range sim.NodeID(5) {
			d.trusts.set(other, trust.Trusted)
		}
		nodes = append(nodes, d)
	}
	talk := func() {
		for quiet := false; !quiet; {
			quiet = true
			for _, d := range nodes {
				sent := d.sent
				d.sent = nil
				for _, e := range sent {
					quiet = false
					e.Hops = []sim.NodeID{e.Destination}
					nodes[e.Destination].step(Input{Kind: Arrive, Envelope: e, From: e.Origin})
				}
			}
		}
	}
	nodes[0].submitClaim(2, 0, NoSource, []int{0})
	talk()
	require.Equal(t, "received/unknown", strings.Join(nodes[2].eventLog[:1], ""))
	require.Equal(t, "accepted/6[1 4] because 2 because 4", nodes[2].eventLog[1], "the claim, and what node 4 said; what node 1 said completed it")
	nodes[2].submitClaim(3, 0, NoSource, []int{0})
	talk()
	require.Equal(t, Right, nodes[3].lookup(nil, 0, 0).belief)
	for id, d := range nodes {
		require.Empty(t, d.own, id)
		require.Empty(t, d.waiting, id)
		require.Empty(t, d.drops, id)
	}
}
