package features_test

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

// envelopeSchema is the schema of the mesh envelope, with those of the messages in it.
func envelopeSchema(t *testing.T) *jsonschema.Schema {
	c := jsonschema.NewCompiler()
	files, err := filepath.Glob("../../mesh/schema/*.schema.json")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		f, err := os.Open(file)
		require.NoError(t, err)
		doc, err := jsonschema.UnmarshalJSON(f)
		require.NoError(t, err, file)
		require.NoError(t, f.Close())
		require.NoError(t, c.AddResource(filepath.Base(file), doc))
	}
	s, err := c.Compile("envelope.schema.json")
	require.NoError(t, err)
	return s
}

// reader is a node that shows every envelope that comes to it before it has it.
type reader struct {
	mesh.Node
	read func(*mesh.Envelope)
}

func (r reader) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Arrive {
		r.read(in.Envelope)
	}
	r.Node.Step(now, in, out)
}

// readEnvelopes runs a scenario, checks every envelope against the schema, and counts the
// envelopes by message type.
func readEnvelopes(t *testing.T, envelope *jsonschema.Schema, s *schema.Scenario) map[string]int {
	types := map[string]int{}
	_, err := run.Run(s, scenarios.Options{NewNode: func(seat world.NodeEnv) (mesh.Node, error) {
		node, err := seat.BuiltIn()
		codec := mesh.NewCodec(seat.Names, s.Epoch)
		return reader{node, func(e *mesh.Envelope) {
			types[e.Type]++
			if e.Payload == nil || !testsize.Full && types[e.Type] > 10 {
				return
			}
			var doc any
			text := codec.AppendEnvelope(nil, e)
			require.NoError(t, json.Unmarshal(text, &doc), "%s", text)
			require.NoError(t, envelope.Validate(doc), "%s", text)
		}}, err
	}})
	require.NoError(t, err)
	return types
}

// TestEveryMessageTypeIsSent checks that built-ins show every message type of the
// protocols: those listed here, or for a request one that names it.
func TestEveryMessageTypeIsSent(t *testing.T) {
	testsize.FullOnly(t)
	envelope, seen := envelopeSchema(t), map[string]int{}
	run := func(name string) {
		s, err := load.File(nil, name)
		require.NoError(t, err)
		s.Registry.Announce = schema.Duration(time.Hour) // once, at the start
		maps.Copy(seen, readEnvelopes(t, envelope, s))
	}
	for _, name := range []string{"three-nodes", "blackhole", "blackhole-ring", "one-liar", "false-citation", "late-joiner", "peer-restarts", "heartbeat"} {
		run(name)
	}
	// The first message expires between its offer and the want, which needs a STORE_GONE.
	stores := noop{scenario: carried, on: sets(`routing.strategy="prophet"`, `traffic[0].to="b"`, `store.lifetime="5002500us"`, `expect=[]`)}
	maps.Copy(seen, readEnvelopes(t, envelope, stores.load(t, false)))
	direct := noop{scenario: hiddenPair, on: sets(`routing.strategy="managed_flood"`, `expect=[]`)}
	maps.Copy(seen, readEnvelopes(t, envelope, direct.load(t, false)))
	for _, m := range mesh.MessageTypes() {
		if m.Request && seen[m.Name] == 0 {
			run(builtinWith(t, strconv.Quote(m.Name)))
		}
		assert.NotZero(t, seen[m.Name], "%s: no built-in shows it", m.Name)
	}
}

// builtinWith returns the first built-in whose file contains a text.
func builtinWith(t *testing.T, part string) string {
	for _, e := range load.Library() {
		text, err := load.Builtin(e.Name)
		require.NoError(t, err)
		if strings.Contains(string(text), part) {
			return e.Name
		}
	}
	t.Fatalf("no built-in contains %s", part)
	return ""
}

func TestEveryEnvelopeIsAsItsSchemaSays(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	envelope := envelopeSchema(t)
	for _, text := range []string{
		`routing.strategy = "link_state"`, `routing.strategy = "distance_vector"`, `mesh.signatures = "ed25519"`,
		"session.enabled = true\naction = [{ at = \"15s\", node = \"n0\", kind = \"disconnect\", peer = \"n1\" }]",
		"session = { enabled = true, mtu = 600 }\naction = [{ at = \"15s\", node = \"n0\", kind = \"disconnect\", peer = \"n1\" }]", // fragments
	} {
		s, err := load.Bytes([]byte(text+`
version = 5
name = "read"
duration = "20s"
topology = { kind = "ring", nodes = 5 }
link = { latency = "5ms", loss = "5%" }
handshake = { auto = "all" }
knowledge = { facts = [{ id = "f", known_by = "*" }] }
[[traffic]]
rate = "1/s"
[[traffic]]
name = "news"
rate = "0.2/s"
to = "*"
[[traffic]]
name = "facts"
kind = "facts"
rate = "1/s"
[[fault]]
kind = "crash"
nodes = ["n2"]
lose = "state"
at = "5s"
until = "9s"
`), "read.toml")
		require.NoError(t, err)
		types := readEnvelopes(t, envelope, s)
		for _, typ := range []string{"MESSAGE", "HELLO", "HELLO_ACK", "STATE_UPDATE", "INTENT", "DECISION_SHARE"} {
			assert.NotZero(t, types[typ], typ)
		}
		for _, typ := range []string{"RTT_OPEN", "RTT_DATA", "RTT_ACK", "RTT_HEARTBEAT", "RTT_CLOSE"} {
			assert.Equal(t, s.Session.Enabled, types[typ] > 0, typ)
		}
	}
}

// TestSchemasRefuse shows that the schemas can refuse: a table of what is wrong.
func TestSchemasRefuse(t *testing.T) {
	t.Parallel()
	envelope := envelopeSchema(t)
	const human = `{"affect":"calm","clarity":100,"consent":"granted","intent":"","presence":"focused","pressure":0}`
	const hello = `{"hcp":"1.0","msg_id":"00000000-0000-4000-8000-000000000000","payload":{"consent_scope":[]},"receiver":{"agent_id":"b","fingerprint":""},
		"sender":{"agent_id":"a","fingerprint":""},"state":{"human":` + human + `},"timestamp":"2025-01-01T01:00:00+01:00","type":"HCP_HELLO"}`
	const good = `{"created_at":"2025-01-01T00:00:00.000000000Z","destination":"b","hops":[],"id":"00000000-0000-4000-8000-000000000000","mesh":"1.0",
		"origin":"a","payload":` + hello + `,"sign":{"algo":"modelled","signature":"0123456789abcdef"},"type":"HCP_HELLO"}`
	with := func(key string, value any) map[string]any {
		var message map[string]any
		require.NoError(t, json.Unmarshal([]byte(hello), &message))
		message[key] = value
		return message
	}
	for _, c := range []struct {
		key   string
		value any
		ok    bool
	}{
		{"origin", "a", true}, {"origin", "*", false}, {"mesh", "1.1", false}, {"hops", "a", false}, {"id", "x", false}, {"created_at", "today", false},
		{"extra", 1, false}, {"payload", "text", false}, {"payload", with("extra", 1), true},
		{"payload", with("timestamp", "today"), false}, {"payload", with("msg_id", "1"), false}, {"payload", with("state", nil), false},
		{"payload", map[string]any{"hcp": "1.0", "type": "HCP_HELLO"}, false},
		{"type", "HELLO", false}, {"type", "LIP_FETCH", false}, {"type", "RTT_OPEN", false}, {"type", "RTT_DATA", false}, {"type", "MESSAGE", true},
	} {
		var doc map[string]any
		require.NoError(t, json.Unmarshal([]byte(good), &doc))
		doc[c.key] = c.value
		assert.Equal(t, c.ok, envelope.Validate(doc) == nil, "%s = %v", c.key, c.value)
	}
}
