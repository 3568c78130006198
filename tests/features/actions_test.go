package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// An operator's word reaches a node that is up, and the event says if it does not.
func TestActionsAreTold(t *testing.T) {
	t.Parallel()
	const text = "version = 5\nduration = \"10s\"\n[topology]\nkind = \"line\"\nnodes = 2\n[handshake]\nauto = \"neighbours\"\n" +
		"[[fault]]\nkind = \"crash\"\nnodes = \"n1\"\nat = \"2s\"\nuntil = \"4s\"\n"
	_, events := scenariotest.Events(t, text, `action=[{at="3s",node="n1",kind="set_presence",presence="overloaded"},{at="1s",node="n1",kind="set_presence",presence="engaged",lri=9}]`)
	var told []string
	for i := range events {
		if e := &events[i]; e.Kind == trace.Action {
			told = append(told, e.T.String()+" "+e.What+" "+e.Detail)
		}
	}
	assert.Equal(t, []string{"1s set_presence engaged, lri 9", "3s set_presence overloaded, lri 50, but the node is down"}, told)
}

// A type that no node speaks is refused by each, also when it goes to everyone, and
// goes on from there.
func TestUnknownTypesInARun(t *testing.T) {
	t.Parallel()
	const text = "version = 5\nduration = \"10s\"\n[topology]\nkind = \"line\"\nnodes = 5\n" +
		"[[traffic]]\nfrom = \"n0\"\ntype = \"LIP_FETCH\"\narrivals = \"periodic\"\ninterval = \"1s\"\ncount = 3\n"
	for to, drops := range map[string]int64{`"*"`: 12, `"n3"`: 3} {
		r, events := scenariotest.Events(t, text, "traffic[0].to="+to)
		assert.Equal(t, drops, r.Metrics.Drops["unknown_type"], to)
		assert.Zero(t, r.Metrics.Copies.Delivered+r.Metrics.Copies.InFlight)
		for i := range events {
			assert.False(t, events[i].Injected, "what a node refuses it held")
		}
	}
}

// Levels of dishonest nodes, and at which others hold them, are not counted.
func TestLevelsOfTheHonest(t *testing.T) {
	t.Parallel()
	const text = "version = 5\nduration = \"10s\"\n[topology]\nkind = \"full\"\nnodes = 4\n[handshake]\nauto = \"all\"\n"
	honest, _ := scenariotest.Events(t, text)
	assert.Equal(t, trace.TrustLevels{Probing: 12}, honest.Metrics.Trust.Levels)
	one, _ := scenariotest.Events(t, text, `adversary=[{nodes="n2",behaviour="replay"}]`, `expect=[{at_end="all(honest, # != 'n2')"}]`)
	assert.Equal(t, trace.TrustLevels{Probing: 6}, one.Metrics.Trust.Levels)
	assert.Equal(t, scenarios.Passed, one.Expectations[0].Verdict)
	none, _ := scenariotest.Events(t, text, `adversary=[{nodes="*",behaviour="replay"}]`)
	assert.Equal(t, trace.TrustLevels{}, none.Metrics.Trust.Levels)
}

// Every request that arrives has one answer, of its flow and number, from its receiver;
// one that is lost has none.
func TestRequestsAreAnswered(t *testing.T) {
	t.Parallel()
	const text = "version = 5\nduration = \"20s\"\n[topology]\nkind = \"ring\"\nnodes = 5\n[link]\nloss = \"10%\"\nduplicate = \"20%\"\n" +
		"[[traffic]]\nkind = \"requests\"\nclass = \"c\"\nrate = \"5/s\"\nstop = \"15s\"\nreply_size = 70\n"
	r, events := scenariotest.Events(t, text)
	type request struct {
		origin, receiver, n int64
	}
	arrived, answered := map[request]int{}, map[request]int{}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == trace.EnvelopeDelivered && e.Type == "REQUEST":
			arrived[request{int64(e.Origin), int64(e.Node), e.N}]++
		case e.Kind == trace.EnvelopeSent && e.Type == "REQUEST_REPLY":
			assert.Equal(t, int64(70), e.Size)
			assert.Equal(t, "t1", e.Flow.Name)
			answered[request{int64(e.Destination), int64(e.Origin), e.N}]++
		}
	}
	assert.Greater(t, len(arrived), 200)
	assert.Equal(t, arrived, answered)
	assert.Equal(t, r.Metrics.Traffic.Sent, r.Metrics.Traffic.Classes["c"].Sent)
}

// The keys of the shared memory can be named in expressions, next to its metrics, also
// where traffic alone brings it about.
func TestExpressionsNameTheMemory(t *testing.T) {
	t.Parallel()
	const reflections = "[[traffic]]\nkind = \"reflections\"\nrate = \"9/s\"\n[[expect]]\nat_end = \"memory.records > 0 && memory.sync_interval == '10s' && memory.chunk_size == "
	for _, text := range []string{reflections + "32\"\n", "[memory]\nchunk_size = 5\n" + reflections + "5\"\n"} {
		s, err := load.Bytes([]byte(scenariotest.Ring+text), "x.toml")
		require.NoError(t, err)
		r, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, scenarios.Passed, r.Verdict, r.Expectations)
	}
}
