package oracle

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"meshsim/internal/testsize"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Each rule objects if a correct run is judged by other settings than it had, or if its record
// is changed.
func TestRulesObject(t *testing.T) {
	t.Parallel()
	events := func(change func(*trace.Event)) func(*record) {
		return func(r *record) {
			for i := range r.Events {
				change(&r.Events[i])
			}
		}
	}
	for says, c := range map[string]struct {
		rule   func(*record) *objection
		doctor func(*record)
	}{
		"but its payload has":      {encoding, events(func(e *trace.Event) { e.Size++ })},
		"has the timestamp":        {encoding, events(func(e *trace.Event) { e.T++ })},
		"is not in its registry":   {registry, func(r *record) { r.scenario.Registry.Start = "none" }},
		"which is in its registry": {registry, func(r *record) { r.scenario.Registry.Start = "all" }},
		"last announced itself":    {registry, func(r *record) { r.scenario.Registry.Announce *= 2 }},
		"old; the window is":       {validity, func(r *record) { r.scenario.Trust.Window = 1 }},
		"rejects a valid": {validity, events(func(e *trace.Event) {
			if e.Kind == trace.EnvelopeDelivered {
				e.Kind, e.Reason = trace.EnvelopeDropped, trace.Replay
			}
		})},
		"; expected:":               {retries, func(r *record) { r.scenario.Handshake.Retry *= 2 }},
		"after its last attempt":    {retries, func(r *record) { r.scenario.Handshake.Tries, r.scenario.Handshake.Rounds = 1, 1 }},
		"does not resend":           {retries, func(r *record) { r.scenario.Handshake.Rounds++ }},
		"it is not overdue":         {segments, func(r *record) { r.scenario.Session.RTOMin = r.scenario.Session.RTOMax }},
		"when its timeout":          {segments, func(r *record) { r.scenario.Session.RTOMax = time.Millisecond }},
		"its congestion window":     {segments, func(r *record) { r.scenario.Session.Congestion = "newreno" }},
		"the session MTU is":        {segments, func(r *record) { r.scenario.Session.MTU = 1 }},
		"with more =":               {segments, func(r *record) { r.scenario.Session.MTU = 1 << 20 }},
		"peers at a time":           {polls, func(r *record) { r.scenario.Trust.Quorum = 0 }},
		"to answer":                 {rounds, func(r *record) { r.scenario.Trust.VerifyTimeout = time.Hour }},
		"at a time about the claim": {rounds, func(r *record) { r.scenario.Trust.Quorum = 0 }},
		"lies about":                {statements, events(func(e *trace.Event) { e.T -= 1e12 })},
		"lacks the member channel":  {encoding, events(func(e *trace.Event) { e.Type = strings.Replace(e.Type, "RTT_OPEN", "RTT_DATA", 1) })},
		"acknowledge":               {adaptive, func(r *record) { r.scenario.Routing.AckTimeout = time.Nanosecond }},
		"decays after":              {decay, func(r *record) { r.scenario.Trust.Decay *= 2 }},
		"still trusts":              {decay, func(r *record) { r.scenario.Trust.Decay = 1 }},
		"drops a claim while":       {claims, func(r *record) { r.scenario.Trust.ClaimsMax++ }},
		"0 times; expected: 1":      {replies, events(func(e *trace.Event) { e.Type = strings.Replace(e.Type, "_REPLY", "_", 1) })},
		"misbehaves outside its":    {misdeeds, events(func(e *trace.Event) { e.T -= 1e12 })},
	} {
		t.Run(says, func(t *testing.T) {
			for seed := range sim.Seed(200) {
				if seed == 5 {
					testsize.FullOnly(t)
				}
				r := closeUpRecord(t, seed)
				c.doctor(r)
				r.reindex()
				if o := c.rule(r); o != nil && strings.Contains(o.what, says) {
					assert.Nil(t, c.rule(closeUpRecord(t, seed)), "as it was")
					return
				}
			}
			t.Error("no objection")
		})
	}
}

func closeUpRecord(t *testing.T, seed sim.Seed) *record {
	c, found, _ := Examine(swarm.CloseUp(seed, 0), nil, Options{})
	require.Empty(t, found)
	return c.record
}

func TestShapeSeesAMissingLink(t *testing.T) {
	t.Parallel()
	c := ranCase(t, "version = 1\nduration = \"1s\"\n[topology]\nkind = \"grid\"\nrows = 2\ncolumns = 3\n")
	require.Empty(t, shape(c))
	c.Mesh.Links = c.Mesh.Links[2:]
	assert.Contains(t, shape(c), "has 6 links; expected: 7")
}

func TestEncodingAsksForWhatTheSchemasRequire(t *testing.T) {
	t.Parallel()
	for _, m := range mesh.MessageTypes() {
		if !strings.HasSuffix(m.Payload, ".json") {
			continue
		}
		text, err := os.ReadFile("../../../../mesh/schema/" + m.Payload)
		require.NoError(t, err)
		required := gjson.GetBytes(text, "required").Array()
		require.NotEmpty(t, required, m.Payload)
		for _, key := range required {
			assert.Regexp(t, `(^| )`+key.Str+`\b`, strings.Join(members()[m.Name], " "), m.Payload)
		}
	}
}

func TestEvenLatenciesOverrideThoseOfAFile(t *testing.T) {
	t.Parallel()
	s := &scenarios.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.LinkFile{Path: "net.csv"}}}
	s.Embed("net.csv", []byte("source,target,latency\nx,y,7ms\n"))
	setLatencies(s, evenLatency)
	links := must(s.Mesh()).Links
	require.Len(t, links, 2)
	for _, l := range links {
		assert.Equal(t, schema.Constant(evenLatency), l.Latency)
	}
}
