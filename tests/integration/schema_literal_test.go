package integration

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/refpage"
)

// A Go literal, its text and what is read from the text are the same scenario.
func TestLiteral(t *testing.T) {
	t.Parallel()
	literal := &schema.Scenario{
		Duration: 10 * time.Second,
		Topology: schema.Topology{Kind: schema.Ring{Nodes: 5}},
		Link:     schema.Link{Bandwidth: 10 * schema.MbitPerSecond, Queue: schema.QueueSize{Unit: schema.QueueCopies, Max: 8}},
		Traffic:  []schema.Traffic{{Kind: schema.Messages{}, Rate: 10 * schema.PerSecond}},
		Faults:   []schema.Fault{{Kind: schema.Partition{Groups: [][]string{{"n0"}, {"*"}}}, At: time.Second}},
	}
	warnings, err := run.Validate(literal)
	require.NoError(t, err)
	assert.Empty(t, warnings)
	assert.Equal(t, `version = 5
name = "scenario"
seed = 0
duration = "10s"

[topology]
kind = "ring"
nodes = 5

[link]
bandwidth = "10Mbit/s"
queue = 8

[[traffic]]
name = "t1"
kind = "messages"
rate = "10/s"

[[fault]]
name = "f1"
kind = "partition"
groups = [["n0"], ["*"]]
at = "1s"
`, string(literal.TOML()))
	read, err := load.Bytes(literal.TOML(), "x.toml")
	require.NoError(t, err)
	full := literal.WithDefaults()
	*read.Origin(), *full.Origin() = schema.Origin{}, schema.Origin{}
	assert.Equal(t, full, read)
	assert.Empty(t, literal.Traffic[0].Name, "the literal itself stays as it was")
	assert.Empty(t, literal.Traffic[0].Kind.(schema.Messages).Type)
}

func TestLiteralProblems(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		want   string
		change func(*schema.Scenario)
	}{
		{`duration: is missing; allowed: a duration such as "20ms"`, func(s *schema.Scenario) { s.Duration = 0 }},
		{`duration = "-1ns": is out of range; allowed: 1ns … 8760h`, func(s *schema.Scenario) { s.Duration = -1 }},
		{`topology.kind: is missing; allowed: line ring star full grid torus tree random geometric small_world scale_free links file contacts field`, func(s *schema.Scenario) { s.Topology.Kind = nil }},
		{`topology.nodes: is missing; allowed: an integer`, func(s *schema.Scenario) { s.Topology.Kind = schema.Ring{} }},
		{`topology.nodes = 3000: is out of range; allowed: 1 … 2500`, func(s *schema.Scenario) { s.Topology.Kind = schema.Full{Nodes: 3000} }},
		{`link.loss = "200%": is out of range; allowed: a percentage such as "1.5%"`, func(s *schema.Scenario) { s.Link.Loss = 2 * sim.One }},
		{`link.latency = "-1ns": is out of range; allowed: 0s … 24h`, func(s *schema.Scenario) { s.Link.Latency = schema.Constant(-1) }},
		{`routing.strategy = "ospf": is not known (did you mean "link_state"?); allowed: direct flood gossip shortest_path static link_state distance_vector adaptive managed_flood epidemic spray_and_wait prophet contact_graph`, func(s *schema.Scenario) { s.Routing.Strategy = "ospf" }},
		{`traffic[0].to = []: is out of range; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "random", "each", "*" or { all_but = [ids] }`, func(s *schema.Scenario) { s.Traffic[0].To = schema.Target{How: schema.ToNodes} }},
		{`links[0].header = -1: is out of range; allowed: 0 … 65535`, func(s *schema.Scenario) {
			s.Links = []schema.Links{{Between: []string{"n0", "n1"}, Header: new(int64(-1))}}
		}},
	} {
		s := &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.Ring{Nodes: 5}}, Traffic: []schema.Traffic{{Kind: schema.Messages{}, Rate: schema.PerSecond}}}
		c.change(s)
		_, err := run.Validate(s)
		require.Error(t, err, c.want)
		assert.Contains(t, strings.Split(err.Error(), "\n"), c.want)
	}
}

// What a literal says differently than a text is told; the same in a text is not.
func TestLiteralTraps(t *testing.T) {
	t.Parallel()
	s := &schema.Scenario{
		Duration: time.Second, Topology: schema.Topology{Kind: schema.Ring{Nodes: 5}},
		Link:    schema.Link{Loss: 5, BurstLoss: schema.BurstLoss{P: sim.Percent(1), R: sim.Percent(30)}},
		Traffic: []schema.Traffic{{Kind: schema.Messages{}, Rate: schema.PerSecond}},
		Actions: []schema.Action{{Node: "n1", Kind: schema.SetHuman{}}},
	}
	_, err := run.Validate(s)
	var problems schema.Errors
	require.ErrorAs(t, err, &problems)
	var keys []string
	for _, p := range problems {
		keys = append(keys, p.Key)
	}
	assert.Equal(t, []string{"link.loss", "link.burst_loss", "action[0].clarity"}, keys)
	assert.ErrorContains(t, err, "for 5% write sim.Percent(5)")
	read, err := load.Bytes(s.TOML(), "x.toml")
	require.NoError(t, err)
	_, err = run.Validate(read)
	assert.NoError(t, err, "a text says what it means")
}

// defaultInDoc matches a default at the end of a doc, which the reference moves to its column.
var defaultInDoc = regexp.MustCompile(`; default: [\w ]+$`)

func TestEveryKeyHasADoc(t *testing.T) {
	t.Parallel()
	for typ, s := range schema.Schemas {
		for _, f := range s.Fields {
			assert.True(t, f.Doc != "" || f.Kind, "%v.%s", typ, f.Key)
		}
	}
	page := strings.ToLower(refpage.Text())
	holds := func(text string) bool { return strings.Contains(page, strings.ToLower(text)) }
	for typ, s := range schema.Schemas {
		for _, f := range s.Fields {
			assert.True(t, holds("`"+f.Key+"`") || holds("["+f.Key+"]") || holds("."+f.Key+"]"), "%v.%s", typ, f.Key)
			doc := defaultInDoc.ReplaceAllString(f.Doc, "")
			assert.True(t, holds(strings.ReplaceAll(doc, "|", `\|`)), "%v.%s", typ, f.Key)
		}
	}
	for _, rows := range schema.Kinds {
		for _, row := range rows {
			assert.NotEmpty(t, row.Doc, row.Name)
			assert.True(t, holds(" = \""+row.Name+"\"`: "+row.Doc) || holds("`"+row.Name+"`: "+row.Doc), row.Name)
		}
	}
	assert.True(t, holds("| `max_hops` | an integer, 1 … 255 | `8` |"))
}
