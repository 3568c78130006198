package rules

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
	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/sim"
	"meshsim/trace"
)

// Each rule objects if a correct run is judged by other settings than it had, or if its record
// is changed.
func TestRulesObject(t *testing.T) {
	t.Parallel()
	events := func(change func(*trace.Event)) func(*replay) {
		return func(r *replay) {
			for i := range r.Events {
				change(&r.Events[i])
			}
		}
	}
	for says, c := range map[string]struct {
		rule   func(*replay) *finding
		doctor func(*replay)
	}{
		"to answer":                 {rounds, func(r *replay) { r.Scenario.Trust.VerifyTimeout = time.Hour }},
		"at a time about the claim": {rounds, func(r *replay) { r.Scenario.Trust.Quorum = 0 }},
		"drops a claim while":       {claims, func(r *replay) { r.Scenario.Trust.ClaimsMax++ }},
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
				r.Reindex()
				if o := c.rule(r); o != nil && strings.Contains(o.What, says) {
					assert.Nil(t, c.rule(closeUpRecord(t, seed)), "as it was")
					return
				}
			}
			t.Error("no objection")
		})
	}
}

func closeUpRecord(t *testing.T, seed sim.Seed) *replay {
	c := replayOf(t, swarm.CloseUp(seed, 0))
	return c
}

func TestEncodingAsksForWhatTheSchemasRequire(t *testing.T) {
	t.Parallel()
	for _, m := range mesh.MessageTypes() {
		if !strings.HasSuffix(m.Payload, ".json") {
			continue
		}
		text, err := os.ReadFile("../../../../../mesh/schema/" + m.Payload)
		require.NoError(t, err)
		required := gjson.GetBytes(text, "required").Array()
		require.NotEmpty(t, required, m.Payload)
		for _, key := range required {
			assert.Regexp(t, `(^| )`+key.Str+`\b`, strings.Join(members()[m.Name], " "), m.Payload)
		}
	}
}
