// Package senders tells who sends the messages of a traffic entry to whom.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package senders

import (
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Sender is a source of a traffic entry, or a row of its file.
type Sender struct {
	ID        string
	Node      sim.NodeID
	Receivers []sim.NodeID // may include Node, which sends nothing to itself
}

// Of returns the senders of a traffic entry. The scenario has its defaults.
func Of(s *schema.Scenario, m *topology.Mesh, entry int) (senders []Sender) {
	t, everyone := &s.Traffic[entry], m.Primary()
	if t.File != "" {
		rows, _ := topology.Flows(s, m, entry) // the run has validated them
		for _, row := range rows {
			receivers := []sim.NodeID{row.Destination}
			if row.Destination == sim.Everyone {
				receivers = everyone
			}
			senders = append(senders, Sender{m.Nodes[row.Source].ID, row.Source, receivers})
		}
		return senders
	}
	receivers := everyone
	if t.To.How == schema.ToNodes {
		receivers = m.Named(t.To.IDs)
	}
	for _, n := range m.Select(t.From, s.Seed.Stream("traffic/"+t.Name+"/from")) { // as the run selects them
		senders = append(senders, Sender{m.Nodes[n].ID, n, receivers})
	}
	return senders
}

// SurvivingFraction returns the fraction of the pairs of sender and receiver in which neither is down.
func SurvivingFraction(senders []Sender, down []bool) float64 {
	var pairs, broken int
	for _, from := range senders {
		for _, to := range from.Receivers {
			if to == from.Node {
				continue
			}
			pairs++
			if down[from.Node] || down[to] {
				broken++
			}
		}
	}
	return 1 - float64(broken)/float64(max(pairs, 1))
}
