package edit_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// A node that goes is named nowhere any more.
func TestRemoveNodeThatIsKnown(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte("version = 5\nduration = \"1s\"\n[topology]\nkind = \"links\"\n[[links]]\nbetween = [\"a\", \"b\"]\n[[links]]\nbetween = [\"b\", \"c\"]\n"+
		"[[node]]\nid = \"a\"\nanchors = [\"b\", \"c\"]\n[[node]]\nid = \"b\"\n[[node]]\nid = \"c\"\ncapabilities = [\"c\"]\n[node_defaults]\ncapabilities = [\"c\"]\nanchors = [\"c\"]\n[trust]\nanchors = [\"c\"]\n"+
		"[[knowledge.facts]]\nid = \"c\"\nknown_by = [\"b\", \"c\"]\nwrong_at = [\"c\"]\n"), "x.toml",
		scenarios.WithSet(`action=[{at="1s",node="a",kind="override",peer="b"},{at="1s",node="a",kind="warn",peer="b",subject="c"},{at="1s",node="a",kind="submit",peer="c"}]`))
	require.NoError(t, err)
	less := s.Clone()
	edit.RemoveNode(less, "c")
	_, err = run.Validate(less)
	require.NoError(t, err)
	text := string(less.TOML())
	assert.Contains(t, text, "[[action]]\nat = \"1s\"\nnode = \"a\"\nkind = \"override\"\npeer = \"b\"\n")
	assert.Contains(t, text, "id = \"c\"\nknown_by = \"b\"\n")
	assert.Contains(t, text, "[node_defaults]\ncapabilities = [\"c\"]\n", "a capability is no node")
	assert.Len(t, less.Actions, 1)
	assert.Equal(t, 2, strings.Count(text, `"c"`), text)
	assert.Len(t, s.Actions, 3, "the clone is its own")
	assert.Equal(t, schema.NodeList{"b", "c"}, s.Knowledge.Facts[0].KnownBy)
}

func TestRemoveNode(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "1s"
[topology]
kind = "links"
[[links]]
between = ["a", "b"]
[[links]]
from = "b"
to = "c"
[[traffic]]
from = ["a", "c"]
to = "b"
rate = "1/s"
[[traffic]]
from = "c"
to = ["a", "b"]
rate = "1/s"
[[fault]]
kind = "link_down"
links = ["b->c"]
at = "0s"
[[fault]]
kind = "partition"
groups = [["a", "c"], ["*"]]
at = "0s"
[[fault]]
kind = "churn"
nodes = ["a", "c"]
outages = [{ node = "c", at = "1ms" }, { node = "a", at = "2ms" }]
at = "0s"
[[fault]]
kind = "pause"
nodes = "c"
at = "0s"
[[fault]]
kind = "flap"
links = ["a-b", "b->c"]
outages = [{ link = "b->c", at = "1ms" }]
at = "0s"
`), "test.toml")
	require.NoError(t, err)
	s.Routing.Strategy, s.Routing.File = "static", "routes.csv"
	s.Embed("routes.csv", []byte("node,destination,next\na,b,b\na,c,b\nb,c,c\nb,a,a\n"))
	flows := s.Traffic[0]
	flows.From, flows.To, flows.Rate, flows.File = schema.NodeSet{}, schema.Target{}, 0, "flows.csv"
	s.Traffic = append(s.Traffic, flows)
	s.Embed("flows.csv", []byte("source,destination,start,interval,size,count\na,c,0s,1s,1,1\n"))
	edit.RemoveNode(s, "c")
	assert.Equal(t, "static", s.Routing.Strategy)
	m, err := topology.New(s)
	require.NoError(t, err)
	routes, err := topology.Routes(s, m)
	require.NoError(t, err)
	assert.Len(t, routes, 2, "between a and b")
	whole := s.Clone()
	edit.RemoveNode(whole, "b")
	assert.Empty(t, whole.Links)
	assert.Empty(t, whole.Traffic, "a was a node only by its link to b")
	assert.Len(t, s.Links, 1)
	require.Len(t, s.Traffic, 1)
	assert.Equal(t, []string{"a"}, s.Traffic[0].From.IDs)
	require.Len(t, s.Faults, 3)
	assert.Equal(t, [][]string{{"a"}, {"*"}}, s.Faults[0].Kind.(schema.Partition).Groups)
	assert.Equal(t, []schema.NodeOutage{{Node: "a", At: 2 * time.Millisecond}}, s.Faults[1].Kind.(schema.Churn).Outages)
	assert.Equal(t, []schema.LinkOutage{}, s.Faults[2].Kind.(schema.Flap).Outages, "which is not the same as none given")
	_, err = run.Validate(s)
	assert.NoError(t, err)
}
