package features_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

func runAttack(t *testing.T, base string, entries ...string) *scenarios.Result {
	t.Helper()
	return scenariotest.Run(t, scenariotest.MustParse(t, base+"adversary = [{"+strings.Join(entries, "}, {")+"}]\n"), scenarios.Options{})
}

func TestSinkholeAttractsTraffic(t *testing.T) {
	t.Parallel()
	for _, strategy := range []string{"link_state", "distance_vector"} {
		// The shortest path from n1 to n4 avoids both adversaries.
		ring := fmt.Sprintf(`topology = { kind = "ring", nodes = 10 }
routing.strategy = %q
traffic = [{ from = "n1", to = "n4", arrivals = "periodic", interval = "1s", start = "2500ms", count = 7 }]
`, strategy)
		dropped := func(keys string) int64 {
			r := runAttack(t, ring, `nodes = ["n0", "n5"], `+keys)
			assert.EqualValues(t, 7, r.Metrics.Traffic.Delivered+r.Adversaries[0].Harm.Dropped, "%s: %s", strategy, keys)
			return r.Adversaries[0].Harm.Dropped
		}
		assert.Zero(t, dropped(`behaviour = "blackhole"`), strategy)
		assert.EqualValues(t, 7, dropped(`behaviour = "sinkhole"`), strategy)
		assert.EqualValues(t, 4, dropped(`behaviour = "sinkhole", at = "3s", until = "5s", every = "4s"`), strategy)
	}
}

func TestSinkholeWithoutAdvertsIsABlackhole(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, throughN1+`adversary = [{ nodes = "n1", behaviour = "sinkhole" }]`)
	assert.Contains(t, scenariotest.Warnings(s), "acts as a blackhole")
	assert.Equal(t, runAttack(t, throughN1, `nodes = "n1", behaviour = "blackhole"`).Digest, scenariotest.Run(t, s, scenarios.Options{}).Digest)
}

const throughN1 = `topology = { kind = "line", nodes = 3 }
routing.strategy = "shortest_path"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "10ms", count = 400 }]
`

func TestBehavioursCombineInAnyOrder(t *testing.T) {
	t.Parallel()
	entries := []string{
		`nodes = { random = "100%" }, behaviour = "grayhole", share = "50%"`,
		`nodes = "adversaries", behaviour = "tamper", share = "50%"`,
		`nodes = "n1", behaviour = "delay", by = "20ms"`,
		`nodes = "n1", behaviour = "flood", rate = "1/s", stop = "2500ms"`,
	}
	r := runAttack(t, throughN1, entries...)
	dropped, altered := r.Adversaries[0].Harm.Dropped, r.Adversaries[1].Harm.Altered
	assert.InDelta(t, 200, dropped, 40)
	assert.InDelta(t, 100, altered, 35)
	delayed := 400 - dropped - altered
	want := []trace.AttackImpact{{Dropped: dropped}, {Altered: altered}, {Delayed: delayed, Delay: time.Duration(delayed) * 20 * time.Millisecond}, {Injected: 3}}

	slices.Reverse(entries)
	reversed := runAttack(t, throughN1, entries...)
	assert.Equal(t, r.Digest, reversed.Digest)
	for i := range want {
		assert.Equal(t, want[i], r.Adversaries[i].Harm)
		assert.Equal(t, want[i], reversed.Adversaries[len(want)-1-i].Harm)
	}
}

func TestReusedAdversariesKeepTheirDraw(t *testing.T) {
	t.Parallel()
	drawn, reused := `nodes = { random = 4 }, behaviour = "blackhole"`, `nodes = "adversaries", behaviour = "replay"`
	want := runAttack(t, ringOfTen, drawn).Adversaries[0].Nodes
	r := runAttack(t, ringOfTen, reused, drawn, `nodes = { random = "50%", among = "adversaries" }, behaviour = "flood", rate = "1/s"`)
	assert.Equal(t, want, r.Adversaries[0].Nodes)
	assert.Equal(t, want, r.Adversaries[1].Nodes)
	assert.Len(t, r.Adversaries[2].Nodes, 2)
	assert.Subset(t, want, r.Adversaries[2].Nodes)
}

func TestBadAdversaryCombinations(t *testing.T) {
	t.Parallel()
	const hole = `{ nodes = "n1", behaviour = "blackhole" }, `
	for entries, want := range map[string]string{
		hole + `{ nodes = "*", behaviour = "sinkhole" }`:                                  "both decide which packets",
		hole + `{ nodes = "n1", behaviour = "delay", by = "1s" }`:                         "leaves no packet for delay",
		hole + `{ nodes = "adversaries", behaviour = "sybil", count = 1 }`:                "must list node ids",
		`{ nodes = "n1", behaviour = "lie" }, { nodes = "n1", behaviour = "equivocate" }`: "both decide what the node says",
		`{ nodes = "adversaries", behaviour = "lie" }`:                                    "no entry selects any",
		`{ nodes = "n1", behaviour = "lie", every = "1s" }`:                               "requires until or stop",
		`{ nodes = "n1", behaviour = "lie", until = "1s", every = "1s" }`:                 "must be longer than the misbehaviour",
		`{ nodes = "n1", behaviour = "lie", until = "1us", every = "2us" }`:               "use a longer period",
	} {
		_, err := scenariotest.Parse(throughN1 + "knowledge.facts = [{ id = \"f\", known_by = \"*\" }]\nadversary = [" + entries + "]")
		assert.ErrorContains(t, err, want)
	}
}

func TestOnOffFlooderStartsAnewInEachPeriod(t *testing.T) {
	t.Parallel()
	_, events := scenariotest.Events(t, "version = 5\nduration = \"5s\"\n"+throughN1+`adversary = [{ nodes = "n1", behaviour = "flood", rate = "2/s", at = "1s", until = "1600ms", every = "1700ms" }]`)
	var sent []int64
	for _, e := range events {
		if e.Kind == trace.EnvelopeSent && e.Type == mesh.TypeFlood {
			sent = append(sent, time.Duration(e.T).Milliseconds())
		}
	}
	assert.Equal(t, []int64{1000, 1500, 2700, 3200, 4400, 4900}, sent)
}

// A statement between two periods is no lie, so it must not start the time to distrust.
func TestOnOffLiarLiesOnlyWhileActive(t *testing.T) {
	t.Parallel()
	neverLied := func(proposesAt string) []string {
		r := runAttack(t, fmt.Sprintf(`topology = { kind = "full", nodes = 2 }
handshake.auto = "neighbours"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = %q, count = 1 }]
`, proposesAt), `nodes = "n1", behaviour = "lie", at = "1s", until = "2s", every = "4s"`, `nodes = "n1", behaviour = "blackhole"`)
		require.Empty(t, r.Adversaries[1].NeverLied)
		return r.Adversaries[0].NeverLied
	}
	assert.Equal(t, []string{"n1"}, neverLied("3s"))
	assert.Empty(t, neverLied("5500ms"))
}
