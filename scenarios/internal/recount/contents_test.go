package recount

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"meshsim/mesh"
	"meshsim/scenarios"
)

// content is what an envelope contains, and events omit.
type content struct {
	claim string // its id
}

// overhear runs a scenario again, and returns the contents of its envelopes by id.
func overhear(t *testing.T, s *scenarios.Scenario) map[string]content {
	contents := map[string]content{}
	hear := func(e *mesh.Envelope) {
		if _, external := e.Payload.(mesh.RawPayload); e.Type == "LIP_EVIDENCE" && e.Payload != nil && !external {
			contents[e.ID.String()] = content{claim: gjson.GetBytes(e.Payload.AppendJSON(nil), "payload.id").Str}
		}
	}
	_, err := s.Run(scenarios.Options{NoDigest: true, OnSent: hear, OnOffered: hear})
	require.NoError(t, err)
	return contents
}
