package mesh

import (
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// program is n002, a program that writes Web4 messages by itself, with a key of its own.
// It talks to n000.
type program struct {
	*trustNetwork
	key  ed25519.PrivateKey
	said uint64
}

func newProgram(t *testing.T) *program {
	facts := &Facts{All: []Fact{factKnownBy("air", "physics", "r.."), factKnownBy("sea", "physics", "r..")}}
	return &program{trustNetwork: newTrustNetwork(t, 3, facts, nil), key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))}
}

// message returns a CIP message as JSON with arbitrary order and white space.
func (p *program) message(typ, payload string, signed bool) string {
	p.said++
	text := fmt.Sprintf(`{"type": %q, "cip": "1.0", "msg_id": %q, "timestamp": "2025-01-01T02:00:00.250000+02:00", "trust": null,
		"sender": {"agent_id": "n002", "fingerprint": "abc", "pubkey": %q}, "receiver": {"fingerprint": "", "agent_id": "n000"}, "payload": %s}`,
		typ, strings.ToUpper(idOf(p.said).String()), base64.StdEncoding.EncodeToString(p.key.Public().(ed25519.PublicKey)), payload)
	if signed {
		canonical, err := ParsePayload([]byte(text))
		require.NoError(p, err)
		text = strings.TrimSuffix(text, "}") + `, "sign": {"algo": "ed25519", "signature": "` + p.sign(string(canonical)) + `"}}`
	}
	return text
}

func (p *program) sign(text string) string {
	return base64.StdEncoding.EncodeToString(ed25519.Sign(p.key, []byte(text)))
}

// say sends a message from a node, and returns the answers and why it was refused, if it
// was.
func (p *program) say(from sim.NodeID, typ, text string) (answers []payload.Object, refused trace.Reason) {
	raw, err := ParsePayload([]byte(text))
	require.NoError(p, err)
	p.said++
	e := &Envelope{ID: idOf(1000 + p.said), Type: typ, Origin: from, Destination: 0, Payload: raw, Size: int64(len(raw)), Hops: []sim.NodeID{0}}
	identity(3, from).Sign(e)
	var out Outbox
	p.nodes[0].Step(p.engine.Now(), &Input{Kind: Arrive, Envelope: e, From: from}, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case ActSend:
			answers = append(answers, payload.ReadObject(RawPayload(a.Envelope.Payload.AppendJSON(nil))))
		case ActDrop:
			refused = a.Reason
		case ActNote:
			a.Mark.Set(p.said)
		}
	}
	return answers, refused
}

// TestProgramsShakeHands checks that a program with a key of its own is authenticated,
// understood and trusted.
func TestProgramsShakeHands(t *testing.T) {
	p := newProgram(t)
	nonce, challenge := base64.StdEncoding.EncodeToString(make([]byte, 32)), base64.StdEncoding.EncodeToString([]byte("of any length"))
	answers, _ := p.say(2, "HELLO", p.message("HELLO", `{"session_nonce": "`+nonce+`", "challenge": "`+challenge+`", "features": {"supports_mesh": true}}`, true))
	require.Len(t, answers, 1)
	hello := answers[0].Object("payload")
	assert.Equal(t, "HELLO", answers[0].Text("type"))
	assert.Equal(t, nonce, hello.Text("in_reply_to"), "as it was written")
	assert.Equal(t, identity(3, 0).signText([]byte(challenge+"|n000|n002")), hello.Base64("answer"))

	proof := `{"presence": "focused", "lri": 50, "in_reply_to": "` + hello.Text("session_nonce") + `", "answer": "` + p.sign(hello.Text("challenge")+"|n002|n000") + `"}`
	answers, _ = p.say(2, "STATE_UPDATE", p.message("STATE_UPDATE", proof, true))
	require.Len(t, answers, 1)
	assert.Equal(t, "STATE_UPDATE", answers[0].Text("type"))
	require.Equal(t, trust.Probing, p.level(0, 2))
	require.True(t, p.hs[0].Trust.Authenticated(2))

	proposal := p.message("FACT_PROPOSE", `{"fact": {"statement": "air", "domain": "physics", "confidence": 0.8, "sources": []}, "dmp_trace": null}`, true)
	answers, _ = p.say(2, "FACT_PROPOSE", proposal)
	require.NotEmpty(t, answers)
	assert.Equal(t, "FACT_CONFIRM", answers[0].Text("type"))
	asked, err := ParsePayload([]byte(proposal))
	require.NoError(t, err)
	assert.Equal(t, strings.ToLower(payload.ReadObject(asked).Text("msg_id")), answers[0].Object("payload").Text("fact_ref"))
	assert.Equal(t, trust.Trusted, p.level(0, 2))

	for domain, reason := range map[string]string{"physics": reasonInsufficient, "law": reasonCannot} {
		answers, _ = p.say(2, "FACT_PROPOSE", p.message("FACT_PROPOSE", `{"fact": {"statement": "new", "domain": "`+domain+`"}}`, true))
		require.Len(t, answers, 1, "a statement that is no fact of the run")
		assert.Equal(t, reason, answers[0].Object("payload").Text("reason"))
	}
	answers, _ = p.say(2, "INTENT", p.message("INTENT", `{"goal": "verify_knowledge", "topic": "x", "priority": "high"}`, false))
	require.Len(t, answers, 1)
	assert.Equal(t, "accepted", answers[0].Object("payload").Object("decision").Text("choice"))
	_, refused := p.say(2, "INTENT", strings.Replace(p.message("INTENT", `{"goal": "ask"}`, true), "ask", "learn", 1))
	assert.Equal(t, trace.BadSignature, refused)
}

// TestProgramsAnswer checks that short answers without our own members are understood.
func TestProgramsAnswer(t *testing.T) {
	p := newProgram(t)
	ask := func() string {
		var out Outbox
		p.nodes[0].Step(p.engine.Now(), &Input{Kind: Do, Command: &Command{Kind: Propose, Peer: 2, Facts: []int{0}}}, &out)
		for _, a := range out.Acts {
			if a.Kind == ActSend {
				return payload.ReadObject(RawPayload(a.Envelope.Payload.AppendJSON(nil))).Text("msg_id")
			}
		}
		return ""
	}
	for typ, payload := range map[string]string{
		"FACT_CONFIRM": `"decision": "confirm", "confidence": 0.9`, "FACT_CHALLENGE": `"reason": "conflict"`, "FACT_REJECT": `"decision": "reject", "notes": null`,
	} {
		id := ask()
		require.Len(t, p.hs[0].judgement.states[2].pending, 1)
		_, refused := p.say(2, typ, p.message(typ, `{"fact_ref": "`+id+`", `+payload+`}`, false))
		assert.Equal(t, trace.NoReason, refused, typ)
		assert.Empty(t, p.hs[0].judgement.states[2].pending, "%s: it need not be repeated", typ)
	}
}

// TestUnsignedMessages checks that a message without a signature is taken from its sender
// and from nobody else.
func TestUnsignedMessages(t *testing.T) {
	p := newProgram(t)
	answers, refused := p.say(2, "HELLO", p.message("HELLO", `{"handshake": "hello"}`, false))
	require.Len(t, answers, 1)
	assert.Equal(t, trace.NoReason, refused)
	_, refused = p.say(2, "HELLO", p.message("HELLO", `{"handshake": "hello"}`, false))
	assert.Equal(t, trace.NoReason, refused, "a missing nonce is no replay")
	_, refused = p.say(2, "HELLO", p.message("HELLO", `{"handshake": "ack"}`, false))
	assert.Equal(t, trace.NoReason, refused)
	_, refused = p.say(1, "HELLO", p.message("HELLO", `{"handshake": "hello"}`, false))
	assert.Equal(t, trace.UnknownType, refused, "in another name")
	assert.Equal(t, trust.Unknown, p.level(0, 2))

	good := p.message("HELLO", `{}`, false)
	for _, change := range [][2]string{
		{`"cip": "1.0"`, `"cip": "2.0"`}, {`"msg_id": "`, `"msg_id": "x`}, {`T02:00`, ` 02-00`}, {`n002`, `stranger`}, {`n000`, `stranger`}, {`"pubkey": "`, `"pubkey": "AAAA`},
		{`"type": "HELLO"`, `"type": "GOODBYE"`},
	} {
		_, refused = p.say(2, "HELLO", strings.Replace(good, change[0], change[1], 1))
		assert.Equal(t, trace.UnknownType, refused, change[1])
	}
}

// TestOutsideKeysAreTheSame checks that one key of two programs is recognised.
func TestOutsideKeysAreTheSame(t *testing.T) {
	_, ring := NewIdentities(1, keysOf(2), nil)
	a, b := make([]byte, 32), make([]byte, 32)
	require.Same(t, ring.outsideKey(a), ring.outsideKey(b))
	b[0]++
	require.NotSame(t, ring.outsideKey(a), ring.outsideKey(b))
	require.Nil(t, ring.outsideKey(a[1:]))
}

// lipFrom returns a LIP message as a program writes it.
func lipFrom(typ, payload string) RawPayload {
	text := `{"lip": "1.0", "msg_id": "` + idOf(77).String() + `", "type": "` + typ + `", "timestamp": "2025-01-01T00:00:00+00:00",
		"sender": {"agent_id": "n001", "fingerprint": "x"}, "receiver": {"agent_id": "n000", "fingerprint": "x"},
		"source": {"uri": "https://medium", "trust_tier": "high", "retrieved_at": "2024-12-31T23:00:00Z"}, "payload": ` + payload + `}`
	p, err := ParsePayload([]byte(text))
	if err != nil {
		panic(err)
	}
	return p
}

// TestProgramsClaim checks that claims, questions and answers of programs are understood.
func TestProgramsClaim(t *testing.T) {
	deliver := func(d *claimsHarness, peer sim.NodeID, typ, payload string) {
		d.made++
		p := lipFrom(typ, payload)
		e := &Envelope{ID: idOf(d.made), Type: typ, Origin: peer, Destination: 0, Hops: []sim.NodeID{0}, Payload: p, Size: int64(len(p))}
		identity(harnessNodes, peer).Sign(e)
		d.step(Input{Kind: Arrive, Envelope: e, From: peer})
	}
	d := newClaimsHarness(t)
	d.run("1 trusted")
	evidence := base64.StdEncoding.EncodeToString(cites(TierMedium, statement{0, true}, "good").evidence)
	deliver(d, 1, "LIP_EVIDENCE", `{"claims": ["f0"], "evidence": ["`+evidence+`"], "confidence": 0.75}`)
	assert.Equal(t, "received/medium, accepted/5", d.takeEvents())
	deliver(d, 2, "LIP_FETCH", `{"query": "f0"}`)
	assert.Equal(t, "LIP_EVIDENCE to 2", d.takeMessages())
	deliver(d, 2, "LIP_FETCH", `{"query": "what is love"}`)
	assert.Equal(t, "LIP_REJECT to 2", d.takeMessages())
	deliver(d, 2, "LIP_EVIDENCE", `{"claims": ["the moon is made of cheese"]}`)
	assert.Equal(t, "LIP_REJECT to 2", d.takeMessages())

	for _, c := range []struct{ typ, payload, want string }{
		{"LIP_EVIDENCE", `{"claims": ["f0"]}`, "accepted/6[2 3] because 7 because 8"},
		{"LIP_CONFLICT", `{"conflicts": ["f0"]}`, "disputed/3[3]"},
		{"LIP_REJECT", `{"decision": "reject", "reason": null}`, ""},
	} {
		d = newClaimsHarness(t)
		d.run("2 trusted; 3 trusted; 1 trusted; claim 1")
		deliver(d, 2, "LIP_EVIDENCE", `{"claims": ["f0"]}`)
		d.takeEvents()
		deliver(d, 3, c.typ, c.payload)
		got := d.takeEvents()
		assert.Equal(t, strings.Split(c.want, " because")[0], strings.Split(got, " because")[0], c.typ)
		assert.True(t, len(d.waiting) == 0 || d.waiting[0].votes[1].answered, c.typ)
	}

	d = newClaimsHarness(t, func(c *ClaimsConfig) { c.Facts = factsKnownBySelf() })
	d.submitClaim(4, 0, NoSource, []int{0})
	require.Len(t, d.own, 1)
	deliver(d, 4, "LIP_ACCEPT", `{"decision": "accept"}`)
	assert.Empty(t, d.own)
}

// factsKnownBySelf returns testFacts, of which node 0 knows all.
func factsKnownBySelf() *Facts {
	f := *testFacts
	f.All = append([]Fact(nil), f.All...)
	for i := range f.All {
		f.All[i].Known = make([]Belief, harnessNodes)
		f.All[i].Known[0] = Right
	}
	return &f
}

func TestProgramsAnnounceThemselves(t *testing.T) {
	c := config(t, 0, 3, 1, 2)
	c.Registry, _ = NewPeerRegistry(0, peersOf(3), RegistryNone, []sim.NodeID{1, 2})
	a := NewAnnouncer(AnnounceConfig{Peer: peersOf(3)[0], Registry: c.Registry, Interval: time.Minute, Chance: sim.Seed(1).Stream("x")})
	c.Protocols, c.Author = []Protocol{a}, NewAuthor(c.Identity, sim.Seed(1).Stream("ids"), keysOf(3))
	r := newRouter(t, c)
	for i, text := range []string{`{"peer_id":"n001","address":"ws://127.0.0.1:9"}`, `{"address":null}`, `{"peer_id":"n000"}`} {
		e := &Envelope{ID: idOf(uint64(i)), Type: typeAnnounce, Origin: sim.NodeID(1 + i%2), Destination: sim.Everyone, Payload: RawPayload(text), Hops: []sim.NodeID{0}}
		identity(3, e.Origin).Sign(e)
		refused := step(r, Input{Kind: Arrive, Envelope: e, From: e.Origin})[0].Reason
		assert.Equal(t, i == 2, refused == trace.UnknownType, "%s: nobody announces another", text)
	}
	assert.Len(t, c.Registry.List(), 2)
}
