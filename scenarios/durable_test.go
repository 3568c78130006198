package scenarios_test

import (
	"errors"
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const lineOfThree = "version = 5\nname = 'line'\nduration = '3s'\n[topology]\nkind = 'line'\nnodes = 3\n"

func loadLine(t *testing.T, more string, set ...string) *schema.Scenario {
	s, err := load.Bytes([]byte(lineOfThree+more), "line.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

func runWith(t *testing.T, s *schema.Scenario, o scenarios.Options) *scenarios.Result {
	o.OnNote = func(_, _ string) {}
	r, err := run.Run(s, o)
	require.NoError(t, err)
	return r
}

func crashOfN1(lose string) string {
	return fmt.Sprintf("[[fault]]\nkind = 'crash'\nnodes = 'n1'\nat = '1s'\nuntil = '2s'\nlose = %q\n", lose)
}

// starter is a protocol that acts when its node starts, and passes on the messages that it gets.
type starter struct {
	start func(*mesh.Context)
	take  func(*mesh.Envelope)
}

func (starter) Types() []string { return []string{"BLOB"} }

func (s starter) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		s.start(c)
	}
}

func (s starter) Take(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	s.take(e)
	return trace.NoReason
}

func TestCrashAndStore(t *testing.T) {
	countStarts := func(env world.NodeEnv) ([]mesh.Protocol, error) {
		memory := 0.0
		return []mesh.Protocol{starter{start: func(c *mesh.Context) {
			stored, _ := env.Store.Get("starts")
			env.Store.Set("starts", append(stored, 1))
			memory++
			c.Report("memory", memory)
			c.Report("store", float64(len(stored)+1))
		}}}, nil
	}
	for lose, want := range map[string]map[string]float64{
		"nothing": {"memory": 2, "store": 2}, "state": {"memory": 1, "store": 2}, "identity": {"memory": 1, "store": 1},
	} {
		r := runWith(t, loadLine(t, crashOfN1(lose)), scenarios.Options{NewProtocols: countStarts})
		assert.Equal(t, want, r.Metrics.Programs["n1"], lose)
		assert.EqualValues(t, 1, r.Metrics.Programs["n2"]["store"], "each node has its own store")
	}
}

func TestParams(t *testing.T) {
	files := fstest.MapFS{
		"base.toml": {Data: []byte("[node_defaults.params]\na = 1\nb = 1\nc = 1\nd = 1\n")},
		"line.toml": {Data: []byte("include = ['base.toml']\n" + lineOfThree + "[node_defaults.params]\nb = 2\n[[node]]\nid = 'n1'\nparams = { c = 3 }\n")},
	}
	s, err := load.File(files, "line.toml", scenarios.WithSet("node_defaults.params.d=4"))
	require.NoError(t, err)
	s, err = load.Bytes(s.TOML(), "copy.toml")
	require.NoError(t, err)

	type config struct{ A, B, C, D int }
	got := make([]config, 3)
	readBy := func(nodes ...sim.NodeID) scenarios.Options {
		return scenarios.Options{NewNode: func(env world.NodeEnv) (_ mesh.Node, err error) {
			for _, id := range nodes {
				if id == env.Self {
					err = env.Params.Decode(&got[id])
				}
			}
			return nil, err
		}}
	}
	warnings := func(o scenarios.Options) string { return fmt.Sprint(runWith(t, s, o).Warnings) }
	assert.NotContains(t, warnings(readBy(0, 1)), "params")
	assert.Equal(t, []config{{1, 2, 1, 4}, {1, 2, 3, 4}, {}}, got)
	assert.Contains(t, warnings(readBy(0)), "nothing reads the params of n1")
	assert.Contains(t, warnings(scenarios.Options{}), "no node reads node_defaults.params")

	s.NodeDefaults.Params["e"] = 5
	_, err = run.Run(s, readBy(0))
	assert.ErrorContains(t, err, "node n0: params.e is not a key; allowed: a b c d")
	s.NodeDefaults.Params["e"] = func() {}
	_, err = run.Run(s, scenarios.Options{})
	assert.ErrorContains(t, err, "unsupported value at e")
}

func TestPerRunFailureShrinksWithItsParams(t *testing.T) {
	s := loadLine(t, "[[node]]\nid = 'n1'\nparams = { tick = '200ms' }\n"+crashOfN1("state"), "node_defaults.params.tick=300ms")
	s = assemble.WithNodes(s, scenarios.Options{PerRun: tickets})
	r := runWith(t, s, scenarios.Options{})
	assert.Equal(t, "invariant at_end: n1 issued ticket 0 twice", r.Failure())
	assert.Equal(t, "protocol *scenarios_test.ticketer", r.Code)

	small, err := campaign.Shrinker{}.Shrink(s)
	require.NoError(t, err)
	assert.Equal(t, schema.Params{"tick": "300ms"}, small.Scenario.NodeDefaults.Params)
	assert.Contains(t, small.Scenario.Nodes, schema.Node{ID: "n1", Params: schema.Params{"tick": "200ms"}})

	healthy := assemble.WithNodes(loadLine(t, ""), scenarios.Options{PerRun: tickets})
	for range 2 {
		assert.Empty(t, runWith(t, healthy, scenarios.Options{}).Failure(), "runs must not share state")
	}
	_, err = run.Run(healthy, scenarios.Options{AtEnd: func() error { return nil }})
	assert.ErrorContains(t, err, "both the options and the result of Options.PerRun set AtEnd")
}

func TestEndChecks(t *testing.T) {
	events := uint64(0)
	o := scenarios.Options{NewChecks: func([]string) []trace.CheckingSink {
		count := func(*trace.Event) string { events++; return "" }
		return []trace.CheckingSink{trace.NewEndCheck("counted", count, func() error { return fmt.Errorf("%d events", events) })}
	}}
	r := runWith(t, loadLine(t, ""), o)
	assert.Equal(t, fmt.Sprintf("invariant counted: %d events", r.Events), r.Failure())

	o = scenarios.Options{AtEnd: func() error { return errors.New("unfinished") }}
	assert.Equal(t, "invariant at_end: unfinished", runWith(t, loadLine(t, ""), o).Failure())
	o.Stop = func() bool { return true }
	assert.Equal(t, scenarios.Vacuous, runWith(t, loadLine(t, ""), o).Verdict)

	recorded := loadLine(t, "")
	recorded.Record = &schema.Record{Failure: "invariant at_end: unfinished"}
	assert.ErrorContains(t, assemble.CheckOwnCode(recorded), `custom Go invariant "at_end"`)
	assert.NoError(t, assemble.CheckOwnCode(assemble.WithNodes(recorded, o)))
}

// sendBytes sends data from n0 to n2, or to n1 if it is a control message. It returns the result
// and the data that arrived.
func sendBytes(t *testing.T, s *schema.Scenario, control bool, data []byte) (r *scenarios.Result, got []byte) {
	r = runWith(t, s, scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		return []mesh.Protocol{starter{
			start: func(c *mesh.Context) {
				if env.Self == 0 && control {
					c.SendControl("BLOB", mesh.NewBytes(data), []sim.NodeID{1})
				} else if env.Self == 0 {
					c.SubmitMessage("BLOB", mesh.NewBytes(data), 2, trace.Flow{}, 0)
				}
			},
			take: func(e *mesh.Envelope) { got, _ = mesh.BytesOf(e.Payload) },
		}}, nil
	}})
	assert.Empty(t, r.Failure())
	return r, got
}

func TestBytesPayload(t *testing.T) {
	for _, c := range []struct {
		name, settings string
		control        bool
		hops           int
	}{
		{"routed", "", false, 2},
		{"control", "", true, 1},
		{"signed", "[mesh]\nsignatures = 'ed25519'\n", false, 2},
		{"session", "[session]\nenabled = true\n", false, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, data := loadLine(t, c.settings), make([]byte, 600)
			first, got := sendBytes(t, s, c.control, data)
			assert.Equal(t, data, got)
			again, _ := sendBytes(t, s, c.control, data)
			assert.Equal(t, first.Digest, again.Digest)
			data[599] = 1
			other, _ := sendBytes(t, s, c.control, data)
			assert.NotEqual(t, first.Digest, other.Digest)
			shorter, _ := sendBytes(t, s, c.control, data[:300])
			assert.EqualValues(t, 300*c.hops, first.Metrics.Links.Bytes-shorter.Metrics.Links.Bytes)
		})
	}
	for _, damage := range []string{"[link]\ncorrupt = '100%'\n", "[[adversary]]\nbehaviour = 'tamper'\nnodes = 'n1'\nshare = '100%'\n"} {
		s := loadLine(t, damage)
		s.Duration = time.Second
		r, got := sendBytes(t, s, false, []byte("x"))
		assert.Nil(t, got, damage)
		assert.NotZero(t, r.Metrics.Links.Bytes)
	}
}
