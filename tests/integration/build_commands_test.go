package integration

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

const ringOfFive = `version = 5
duration = "10s"
[topology]
kind = "ring"
nodes = 5
`

const withFacts = `[knowledge]
facts = [
  { id = "f2", domain = "sea", known_by = ["n1", "n2"] },
  { id = "f1", known_by = "*", wrong_at = ["n4"] },
]
sources = [{ uri = "https://x", tier = "medium", says = ["f1"] }]
`

// asked is a node that notes what it is asked, and does nothing.
type asked struct {
	self sim.NodeID
	all  *[]request
}

type request struct {
	t    string
	node sim.NodeID
	mesh.Command
}

func (a asked) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Do:
		*a.all = append(*a.all, request{now.String(), a.self, *in.Command})
	case mesh.Submit, mesh.Arrive:
		out.Drop(in.Envelope, trace.NoRoute)
	}
}

// requests runs a text with nodes that note what they are asked.
func requests(t *testing.T, o scenarios.Options, text string, set ...string) ([]request, []trace.Event) {
	t.Helper()
	s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	var all []request
	record := &analysis.Recording{}
	o.NewNode = func(seat world.NodeEnv) (mesh.Node, error) { return asked{seat.Self, &all}, nil }
	o.Sinks = []trace.Sink{record}
	_, err = run.Run(s, o)
	require.NoError(t, err)
	return all, record.Events
}

// Each arrival of facts asks for the next one of the domain, of all peers the same, and
// one that is taken out leaves the others their turns.
func TestTrafficAsksForFacts(t *testing.T) {
	t.Parallel()
	const arrivals = "from = \"n1\"\nto = \"each\"\narrivals = \"periodic\"\ninterval = \"1s\"\ncount = 2\n"
	const ordered = "ties = \"ordered\"\n" // so that the requests of one instant can be compared as a list
	text := ordered + ringOfFive + withFacts + "[[traffic]]\nkind = \"facts\"\n" + arrivals
	got, _ := requests(t, scenarios.Options{}, text)
	var want []request
	for turn, at := range []string{"0s", "1s"} {
		for _, peer := range []sim.NodeID{0, 2, 3, 4} {
			want = append(want, request{at, 1, mesh.Command{Kind: mesh.Propose, Peer: peer, Facts: []int{0, 1}, N: uint64(turn)}})
		}
	}
	assert.Equal(t, want, got)

	less, _ := requests(t, scenarios.Options{Omit: func(m assemble.Message) bool { return m.N == 2 || m.N == 4 }}, text)
	assert.Equal(t, slices.Delete(slices.Delete(want, 4, 5), 2, 3), less)

	got, _ = requests(t, scenarios.Options{}, text, `traffic[0].domain=sea`, `traffic[0].to="n0"`, "traffic[0].count=1")
	assert.Equal(t, []request{{"0s", 1, mesh.Command{Kind: mesh.Propose, Facts: []int{1}}}}, got)

	got, _ = requests(t, scenarios.Options{}, text, `traffic[0].kind=claims`, `traffic[0].to="n2"`, "traffic[0].count=1")
	assert.Equal(t, []request{{"0s", 1, mesh.Command{Kind: mesh.Claim, Peer: 2, Facts: []int{0, 1}, Source: mesh.NoSource, FirstHand: true}}}, got)

	got, _ = requests(t, scenarios.Options{}, text, `traffic[0].kind=claims`, `traffic[0].to="n2"`, "traffic[0].count=1", `traffic[0].source="https://x"`, `knowledge.sources=[{uri="https://x"},{uri="a"}]`)
	assert.Equal(t, []request{{"0s", 1, mesh.Command{Kind: mesh.Claim, Peer: 2, Facts: []int{0, 1}, Source: 1, FirstHand: true}}}, got)
}

// Operators ask what they are said to, and the event names the peer.
func TestActionsAsk(t *testing.T) {
	t.Parallel()
	got, events := requests(t, scenarios.Options{}, ringOfFive+withFacts, `action=[`+
		`{at="1s",node="n1",kind="override",peer="n2"},`+
		`{at="2s",node="n1",kind="introduce",peer="n2",subject="n3"},`+
		`{at="3s",node="n1",kind="warn",peer="n3",subject="n2"},`+
		`{at="4s",node="n1",kind="set_human",affect="tense",pressure=80},`+
		`{at="5s",node="n1",kind="claim",peer="n2",fact="f2",source="https://x"},`+
		`{at="6s",node="n1",kind="claim",peer="n2",fact="f1"}]`)
	assert.Equal(t, []request{
		{"1s", 1, mesh.Command{Kind: mesh.Override, Peer: 2}},
		{"2s", 1, mesh.Command{Kind: mesh.Introduce, Peer: 2, Subject: 3}},
		{"3s", 1, mesh.Command{Kind: mesh.Warn, Peer: 3, Subject: 2}},
		{"4s", 1, mesh.Command{Kind: mesh.SetHuman, Human: mesh.HumanState{Presence: mesh.Focused, Affect: "tense", Clarity: 100, Pressure: 80, Consent: "granted"}}},
		{"5s", 1, mesh.Command{Kind: mesh.Claim, Peer: 2, Facts: []int{1}}},
		{"6s", 1, mesh.Command{Kind: mesh.Claim, Peer: 2, Facts: []int{0}, Source: mesh.NoSource}},
	}, got)
	var told []string
	for i := range events {
		if e := &events[i]; e.Kind == trace.Action {
			peer := "nobody"
			if e.Peer != sim.NoNode {
				peer = "n" + string(rune('0'+e.Peer))
			}
			told = append(told, e.What+" "+peer+": "+e.Detail)
		}
	}
	assert.Equal(t, []string{
		"override n2: ", "introduce n2: subject n3", "warn n3: subject n2", "set_human nobody: focused, tense, clarity 100, pressure 80, consent granted",
		"claim n2: fact f2, source https://x", "claim n2: fact f1",
	}, told)
}

// What is submitted leaves because of the action, is as large as its payload unless a
// size is given, and counts as control; another action changes nothing of it.
func TestSubmit(t *testing.T) {
	t.Parallel()
	run := func(actions string) (sent []trace.Event, byID map[uint64]trace.Kind) {
		r, events := scenariotest.Events(t, ringOfFive, "action=["+actions+"]")
		byID = map[uint64]trace.Kind{}
		for i := range events {
			byID[events[i].Seq] = events[i].Kind
			if events[i].Kind == trace.EnvelopeSent {
				sent = append(sent, events[i])
			}
		}
		assert.Zero(t, r.Metrics.Traffic.Sent)
		assert.EqualValues(t, len(sent), r.Metrics.Control.Envelopes)
		assert.EqualValues(t, len(sent), r.Metrics.Copies.Delivered)
		return sent, byID
	}
	const plain, rich = `{at="1s",node="n1",kind="submit",peer="n3",type="T"}`, `{at="1s",node="n1",kind="submit",peer="n3",type="T",payload='{ "b": 1, "a": "ü" }'}`
	sent, kinds := run(plain + "," + rich + "," + `{at="2s",node="n1",kind="submit",peer="n3",payload="{}",size=7}`)
	require.Len(t, sent, 3)
	var sizes []int64
	for i := range sent {
		sizes = append(sizes, sent[i].Size)
		assert.Equal(t, trace.Action, kinds[sent[i].Cause])
		assert.True(t, sent[i].Control)
		assert.Equal(t, []sim.NodeID{1, 3}, []sim.NodeID{sent[i].Origin, sent[i].Destination})
	}
	assert.Equal(t, []int64{200, int64(len(`{"a":"ü","b":1}`)), 7}, sizes)
	assert.NotEqual(t, sent[0].ID, sent[1].ID)
	alone, _ := run(`{at="2s",node="n1",kind="submit",peer="n3",payload="{}",size=7}`)
	assert.Equal(t, sent[2].ID, alone[0].ID)

	_, events := requests(t, scenarios.Options{}, ringOfFive, "action=["+plain+"]", `fault=[{kind="crash",nodes="n1",at="500ms"}]`)
	assert.Equal(t, "T, 200 bytes, but the node is down", events[len(events)-1].Detail)
	_, events = requests(t, scenarios.Options{}, ringOfFive, `action=[{at="1s",node="n1",kind="override",peer="n3"}]`, `fault=[{kind="crash",nodes="n1",at="500ms"}]`)
	assert.Equal(t, "the node is down", events[len(events)-1].Detail)
}
