package meshtest

import (
	"time"

	"pgregory.net/rapid"

	"meshsim/internal/testcache"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Faults draws faults for the nodes and links of a scenario, simple ones first. They begin
// in the first third of the run and end in the second. They have no names, so that a run
// calls them f1, f2, … by their place in the scenario. A generated fault may miss all traffic,
// so only the faults that the scenario had at the first call must act.
func Faults(s *scenarios.Scenario) *rapid.Generator[schema.Fault] {
	if origin := (*schema.Scenario)(s).Origin(); origin.WrittenFaults == nil {
		origin.WrittenFaults = append([]schema.Fault{}, s.Faults...)
	}
	return rapid.Custom(func(t *rapid.T) schema.Fault {
		testcache.DependOnRapid()
		m, err := topology.New((*schema.Scenario)(s))
		if err != nil {
			t.Fatalf("meshtest: can't generate faults, because the scenario's topology is invalid: %v", err)
		}
		third := int64(s.Duration / 3 / time.Millisecond)
		after := func(label string) time.Duration {
			return time.Duration(rapid.Int64Range(1, max(1, third)).Draw(t, label)) * time.Millisecond
		}
		f := schema.Fault{At: after("at")}
		f.Until = f.At + after("for")
		f.Kind = faultKind(t, m)
		return f
	})
}

func faultKind(t *rapid.T, m *scenarios.Mesh) schema.FaultKind {
	node := m.NameOf(sim.NodeID(rapid.IntRange(0, len(m.Nodes)-1).Draw(t, "node")))
	nodes := schema.NodeList{node}
	kinds := []schema.FaultKind{
		schema.NodeCrash{Nodes: nodes, Lose: "nothing"}, schema.NodeCrash{Nodes: nodes, Lose: "state"},
		schema.Pause{Nodes: nodes}, schema.Isolate{Nodes: nodes},
	}
	if len(m.Links) > 0 {
		l := m.Links[rapid.IntRange(0, len(m.Links)-1).Draw(t, "link")]
		links := schema.LinkSet{m.NameOf(l.From) + "<->" + m.NameOf(l.To)}
		if _, both := m.Find(l.To, l.From); !both {
			links = schema.LinkSet{m.NameOf(l.From) + "->" + m.NameOf(l.To)}
		}
		kinds = append([]schema.FaultKind{
			schema.LinkDown{Links: links},
			schema.LinkChange{Links: links, Set: schema.LinkValues{Loss: new(sim.Percent(50))}},
			schema.Clog{Links: links, Delay: 200 * time.Millisecond},
			schema.Hold{Links: links},
		}, kinds...)
	}
	if len(m.Nodes) > 2 {
		kinds = append(kinds, schema.Partition{Mode: "halves"})
	}
	return rapid.SampledFrom(kinds).Draw(t, "kind")
}
