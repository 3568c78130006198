package integration

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/mesh/consent"
	"meshsim/mesh/memory"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trust"
)

// fullNode returns n000 of 3 with every protocol that reads messages from outside.
func fullNode(t require.TestingT) *mesh.Router {
	ids, ring := mesh.NewIdentities(1, nodetest.Keys(3), nil)
	registry, err := mesh.NewPeerRegistry(0, nodetest.Peers(3), mesh.RegistryAll, []sim.NodeID{1, 2})
	require.NoError(t, err)
	facts := &mesh.Facts{All: []mesh.Fact{{ID: "air", Domain: "physics", Known: []mesh.Belief{mesh.Right, mesh.Ignorant, mesh.Ignorant}}}}
	codec := mesh.NewCodec(nodetest.Keys(3), nodetest.Epoch)
	table := trust.NewTable(3)
	h := mesh.NewHandshakes(mesh.HandshakeConfig{
		Identity: ids[0], Codec: codec, Registry: registry, Trust: table, Retry: time.Second, Tries: 3, Backoff: time.Second, Rounds: 2,
		RetryAfter: time.Second, Window: 30 * time.Second, Chance: sim.Seed(1).Stream("h"),
		Judgement: mesh.JudgementConfig{Facts: facts, Local: true, Quorum: true, K: 1, VerifyTimeout: time.Second, Introductions: mesh.IntroduceMeet, Hops: 2, Expire: time.Minute, Anchors: []sim.NodeID{1}},
	}, 3)
	r, err := mesh.NewRouter(mesh.Config{
		Self: 0, Neighbours: []sim.NodeID{1, 2}, Registry: registry, Policy: mesh.Direct(), MaxHops: 8, SeenMax: 1024, Identity: ids[0], Keyring: ring, Gate: table, Codec: codec,
		Author: mesh.NewAuthor(ids[0], sim.Seed(1).Stream("ids"), nodetest.Keys(3)),
		Protocols: []mesh.Protocol{
			h, consent.New(0),
			mesh.NewClaims(mesh.ClaimsConfig{
				Identity: ids[0], Codec: codec, Facts: facts, Trusts: h.Trusts(), Quorum: 1, Max: 4, Overflow: mesh.ClaimError, VerifyTimeout: time.Second,
				Retry: time.Second, Tries: 3, Backoff: time.Second, Rounds: 2, Chance: sim.Seed(1).Stream("c"),
			}),
			memory.New(memory.Config{Registry: registry, Sync: time.Second, ChunkSize: 2, Limit: 4, Chance: sim.Seed(1).Stream("m")}),
			mesh.NewAnnouncer(mesh.AnnounceConfig{Peer: nodetest.Peers(3)[0], Registry: registry, Chance: sim.Seed(1).Stream("a")}),
		},
	})
	require.NoError(t, err)
	r.Step(0, &mesh.Input{Kind: mesh.Start, Tag: 1, From: sim.NoNode}, new(mesh.Outbox))
	return r
}

// FuzzOutside checks that no message from outside makes a node panic, and that whatever
// the node answers is canonical JSON. The first byte chooses message type and sender.
func FuzzOutside(f *testing.F) {
	var types []string
	for _, m := range mesh.MessageTypes() {
		types = append(types, m.Name)
	}
	head := `"msg_id":"` + nodetest.ID(1).String() + `","timestamp":"2025-01-01T00:00:00Z","sender":{"agent_id":"n001","fingerprint":""},"receiver":{"agent_id":"n000","fingerprint":""}`
	for i, typ := range types {
		for _, payload := range []string{
			`{}`, `{"fact":{"statement":"air"},"relay_of":{}}`, `{"fact":{"statement":"x","domain":"physics"}}`, `{"goal":"introduce","topic":"n002","hops":3}`,
			`{"goal":"warn","topic":"n002"}`, `{"claims":["air"],"conflicts":["air"],"query":"air"}`, `{"fact_ref":"` + nodetest.ID(1).String() + `","reason":"conflict"}`,
			`{"decision":{"choice":"deferred"},"retry_after":1e300}`,
		} {
			for _, protocol := range []string{"cip", "hcp", "lip"} {
				f.Add(byte(i), `{"`+protocol+`":"1.0",`+head+`,"type":"`+typ+`","source":{"uri":"","trust_tier":"x","retrieved_at":"2025-01-01T00:00:00Z"},"payload":`+payload+`}`)
			}
		}
		f.Add(byte(i), `{"id":"x","peer_id":"n001","chunk":[{"id":"y"},null,3],"position":9999999999,"limit":0,"log":1,"end":7}`)
	}
	f.Fuzz(func(t *testing.T, choice byte, text string) {
		payload, err := mesh.ParsePayload([]byte(text))
		if err != nil {
			return
		}
		node, from := fullNode(t), sim.NodeID(1+choice/128)
		for n := range uint64(3) { // the node remembers the first ones
			e := &mesh.Envelope{ID: nodetest.ID(n), Type: types[int(choice)%len(types)], Origin: from, Destination: 0, Payload: payload, Size: int64(len(payload)), Hops: []sim.NodeID{0}}
			if e.Type == "ANNOUNCE" || e.Type == memory.TypePushReflection {
				e.Destination = sim.Everyone
			}
			nodetest.Identity(3, from).Sign(e)
			var out mesh.Outbox
			node.Step(clock.Time(n), &mesh.Input{Kind: mesh.Arrive, Envelope: e, From: from}, &out)
			for _, a := range out.Acts {
				if a.Kind == mesh.ActSend && a.Envelope != e && a.Envelope.Payload != nil {
					answer := a.Envelope.Payload.AppendJSON(nil)
					canonical, err := mesh.ParsePayload(answer)
					require.NoError(t, err)
					require.Equal(t, string(canonical), string(answer))
				}
			}
		}
	})
}
