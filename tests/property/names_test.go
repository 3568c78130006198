package property_test

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

var (
	quotedID = regexp.MustCompile(`"n\d+"`)
	wordID   = regexp.MustCompile(`\bn\d+\b`)
)

// renamed gives every node another id of the same length and keeps its old one as
// its key. Nodes swap ids too, so that nothing can be right by their order alone.
func renamed(s *schema.Scenario) (*schema.Scenario, func(string) string) {
	n := int(s.Topology.Kind.(schema.OwnLinks).Nodes)
	other := map[string]string{}
	for i := range n {
		partner := n - 1 - i // of the same number of digits, or none
		if len(gen.ID(partner)) != len(gen.ID(i)) {
			partner = i
		}
		other[gen.ID(i)] = "m" + gen.ID(partner)[1:]
	}
	rename := func(line string) string {
		return quotedID.ReplaceAllStringFunc(line, func(id string) string { return `"` + other[strings.Trim(id, `"`)] + `"` })
	}
	to := *s
	for i := range n {
		to.Nodes = append(to.Nodes, schema.Node{ID: other[gen.ID(i)], Key: gen.ID(i)})
	}
	to.Links = slices.Clone(s.Links)
	for i, l := range to.Links {
		to.Links[i].From, to.Links[i].To = other[l.From], other[l.To]
	}
	to.Faults = slices.Clone(s.Faults)
	for i, f := range to.Faults {
		to.Faults[i].Kind = renamedKind(f.Kind, other)
	}
	return &to, rename
}

// renamedKind gives all nodes that a fault names their other ids.
func renamedKind(kind schema.FaultKind, other map[string]string) schema.FaultKind {
	rename := func(names []string) []string {
		renamed := make([]string, len(names))
		for i, name := range names {
			renamed[i] = wordID.ReplaceAllStringFunc(name, func(id string) string { return other[id] })
		}
		return renamed
	}
	v := reflect.New(reflect.TypeOf(kind)).Elem()
	v.Set(reflect.ValueOf(kind))
	for i := range v.NumField() {
		switch names := v.Field(i).Addr().Interface().(type) {
		case *schema.NodeList:
			*names = rename(*names)
		case *schema.LinkSet:
			*names = rename(*names)
		case *[][]string:
			groups := make([][]string, len(*names))
			for g, ids := range *names {
				groups[g] = rename(ids)
			}
			*names = groups
		}
	}
	return v.Interface().(schema.FaultKind)
}

// Names are but names: with the old ones as keys, other ids of the same length
// change nothing else in any event.
func TestRenamingChangesNamesOnly(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	different := 0
	generate.Check(t, generate.Troubled, func(t *rapid.T, s *schema.Scenario) {
		to, rename := renamed(s)
		want, got := written(t, s), written(t, to)
		for i := range want {
			want[i] = rename(want[i])
		}
		require.Equal(t, want, got)
		a, b := scenariotest.Run(t, s, scenarios.Options{}), scenariotest.Run(t, to, scenarios.Options{})
		if a.Digest != b.Digest {
			different++
		}
	})
	require.Greater(t, different, testsize.OfDraws(90), "a digest that does not see names")
}

// Without kept keys the same renaming is another run: it is the keys that chance
// and order go by.
func TestKeysMatter(t *testing.T) {
	t.Parallel()
	s := busyMesh("shortest_path", 2)
	to, rename := renamed(s)
	for i := range to.Nodes {
		to.Nodes[i].Key = ""
	}
	want, got := written(t, s), written(t, to)
	for i := range want {
		want[i] = rename(want[i])
	}
	slices.Sort(want)
	slices.Sort(got)
	require.NotEqual(t, withoutOrder(want), withoutOrder(got))
}

// A node without links that does nothing changes no event of the others, wherever
// its key puts it among theirs.
func TestIdleNodeChangesNothing(t *testing.T) {
	t.Parallel()
	generate.Check(t, func(t *rapid.T) *schema.Scenario {
		s := generate.Troubled(t)
		var all []string
		for i := range s.Topology.Kind.(schema.OwnLinks).Nodes {
			all = append(all, gen.ID(int(i)))
			s.Nodes = append(s.Nodes, schema.Node{ID: all[i]})
		}
		s.Topology.Kind = schema.OwnLinks{}
		for i := range s.Traffic {
			s.Traffic[i].From = schema.NodeSet{IDs: all}
			if s.Traffic[i].To.How != schema.ToAll {
				s.Traffic[i].To = schema.Target{How: schema.ToNodes, IDs: all}
			}
		}
		whole, err := assemble.SelfContained(s) // or chance might strike the idle one instead of another
		require.NoError(t, err)
		return whole
	}, func(t *rapid.T, s *schema.Scenario) {
		more := *s
		idle := schema.Node{Start: new(schema.StartTime), ID: rapid.SampledFrom([]string{"a", "n0a", "n10a", "z"}).Draw(t, "idle")}
		at := rapid.IntRange(0, len(s.Nodes)).Draw(t, "place")
		more.Nodes = slices.Insert(slices.Clone(s.Nodes), at, idle)
		events := func(s *schema.Scenario) []string { // except the misses, since it misses every broadcast
			return slices.DeleteFunc(withoutOrder(written(t, s)), func(line string) bool { return strings.Contains(line, `"delivery_missed"`) })
		}
		got := events(&more)
		others := slices.DeleteFunc(slices.Clone(got), func(line string) bool { return strings.Contains(line, `"node":"`+idle.ID+`"`) })
		require.Len(t, others, len(got)-1, "its node_up is all there is of it")
		require.Equal(t, events(s), others)
	})
}
