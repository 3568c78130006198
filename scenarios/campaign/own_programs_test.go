package campaign_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// playProgram is a program as a node: it floods. One that is "deaf" takes nothing after a
// crash, and one that is "endless" answers each answer.
func playProgram(fault string) {
	self := os.Getenv("MESHSIM_NODE")
	var neighbours, seen []string
	deaf := false
	lines := bufio.NewReader(os.Stdin)
	for {
		line, err := lines.ReadBytes('\n')
		var q struct {
			Type, ID, From string
			Incarnation    int
			Neighbours     []struct{ ID string }
			Envelope       struct{ ID, Origin, Destination string }
		}
		if err != nil || json.Unmarshal(line, &q) != nil || q.Type == "stop" {
			return
		}
		answer := map[string]any{}
		switch id := q.Envelope.ID; {
		case q.Type == "start":
			for _, n := range q.Neighbours {
				neighbours = append(neighbours, n.ID)
			}
			deaf = fault == "deaf" && q.Incarnation > 1
		case q.Type != "submit" && q.Type != "deliver":
		case deaf:
			answer["drop"] = "program"
		case slices.Contains(seen, id) || q.Type == "deliver" && q.Envelope.Origin == self:
			answer["drop"] = "duplicate"
		case q.Envelope.Destination == self:
			seen = append(seen, id)
			if fault == "endless" {
				reply := map[string]any{"type": "ECHO", "destination": q.Envelope.Origin, "payload": map[string]any{}}
				answer["send"] = []any{map[string]any{"envelope": reply, "to": neighbours}}
			}
		default:
			seen = append(seen, id)
			answer["send"] = []any{map[string]any{"id": id, "to": slices.DeleteFunc(slices.Clone(neighbours), func(n string) bool { return n == q.From })}}
		}
		text, _ := json.Marshal(answer)
		fmt.Println(string(text))
	}
}

const withPrograms = `version = 5
name = "own"
duration = "200ms"
[topology]
kind = "ring"
nodes = 4
[link]
latency = "15ms"
loss = "2%%"
[node_defaults]
exec = [%q, %q]
[[traffic]]
from = "n0"
to = "n2"
interval = "50ms"
arrivals = "periodic"
[[fault]]
kind = "crash"
nodes = ["n1", "n3"]
at = "45ms" # n0 goes on sending to them
until = "60ms"
`

// Nodes of the user's own are judged without any knowledge of their protocol, also where
// the scenario expects nothing: whether they come back after a fault, and come to rest.
func TestOwnNodesAreJudged(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for fault, want := range map[string]campaign.Signature{"none": "", "deaf": "oracle recovers", "endless": "oracle rests"} {
		if fault != "deaf" && !testsize.AllExamples {
			continue
		}
		s, err := load.Bytes(fmt.Appendf(nil, withPrograms, os.Args[0], fault), "own.toml")
		require.NoError(t, err)
		c := &campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 1, Attempts: 1}
		r, err := c.Run()
		require.NoError(t, err)
		if want == "" {
			assert.Empty(t, r.Signatures)
			continue
		}
		require.Len(t, r.Signatures, 1, fault)
		assert.Equal(t, want, r.Signatures[0].Signature, r.Signatures[0].Detail)
		require.NoError(t, c.Save(r, t.TempDir()))
		compared, err := os.ReadFile(r.Signatures[0].Compared)
		require.NoError(t, err)
		assert.Contains(t, string(compared), "The run that the "+string(want)+" derived from own-1.fail.toml for comparison.")
		assert.Equal(t, want == "oracle recovers", strings.Contains(string(compared), `name = "t1-again"`))
		assert.Equal(t, want == "oracle recovers", strings.Contains(string(compared), `failure = "expectation recovers"`))
	}
}

func TestShrinkingWithAProgramKeepsTheFix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s, err := load.Bytes(fmt.Appendf(nil, `version = 5
duration = "1s"
topology = { kind = "ring", nodes = 5 }
node = [{ id = "n2", exec = [%q, "none"] }]
routing.max_hops = 2
traffic = [{ from = "n0", to = "n2", interval = "200ms" }]
fault = [{ kind = "crash", nodes = "n1", at = "100ms" }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`, os.Args[0]), "own.toml")
	require.NoError(t, err)
	small, err := campaign.Shrinker{Attempts: 10}.Shrink(s)
	require.NoError(t, err)
	require.NotNil(t, small.Repair.Fix)
	assert.Equal(t, "routing.max_hops", small.Repair.Fix.Causes[0].Name)
}
