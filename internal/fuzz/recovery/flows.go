package recovery

import (
	"math"
	"regexp"
	"slices"

	"meshsim/internal/core/exprsyntax"
	"meshsim/internal/core/metricdef"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// toleratedLoss is the fraction of its deliveries that a flow may miss. Runs apply the same limit to their total.
const toleratedLoss = 0.1

// flow counts the deliveries of a traffic entry in one run.
type flow struct {
	name           string
	due, delivered int64
	possible       float64 // the expected part of due whose sender and receiver haven't crashed for good
	checked        bool    // a condition of any stage counts its deliveries
}

// fallsShort reports whether a flow missed more than its crashed ends and chance explain.
func (f flow) fallsShort() bool {
	noise := 2 * math.Sqrt(float64(f.due)) // at least four standard deviations of a binomial count
	return f.possible-float64(f.delivered) > max(noise, toleratedLoss*f.possible)
}

func (f flow) isDead() bool { return f.fallsShort() && float64(f.delivered) < f.possible/2 }

func uncheckedNames(flows []flow) (names []string) {
	for _, f := range flows {
		if !f.checked {
			names = append(names, f.name)
		}
	}
	return names
}

// lossyFlows returns the flows that missed more than toleratedLoss in a run of s. It omits those that no mesh could
// deliver, because their own ends have crashed for good.
func (p *Plan) lossyFlows(s *scenarios.Scenario, r *scenarios.Result) (flows []flow, err error) {
	full := (*schema.Scenario)(s).WithDefaults() // which names all entries
	var m *topology.Mesh                         // most runs don't need it
	for i, t := range full.Traffic {
		measured := r.Metrics.Traffic.Flows[t.Name]
		f := flow{name: t.Name, due: measured.Due - measured.Undecided, delivered: measured.Delivered}
		if float64(f.due-f.delivered) <= toleratedLoss*float64(f.due) {
			continue
		}
		if m == nil {
			if m, err = s.Mesh(); err != nil {
				return nil, err
			}
		}
		senders := sendersOf(full, m, i)
		f.possible = float64(f.due) * survivingFraction(senders, crashedForGood(full, m))
		f.checked = p.checks(&t, senders)
		if f.possible > 0 {
			flows = append(flows, f)
		}
	}
	return flows, nil
}

// ofOneNode matches a name such as node('a').traffic.lost, which counts only the messages that this node sends.
var ofOneNode = regexp.MustCompile(`\bnode\(['"]([^'"]+)['"]\)`)

// checks reports whether any condition counts deliveries of a traffic entry.
func (p *Plan) checks(t *schema.Traffic, senders []sender) bool {
	for _, c := range p.conditions {
		for _, use := range exprsyntax.UsesIn(c.text) {
			if !metricdef.CountsDeliveries(metricdef.PathOf(use.Name)) || !selects(use.Name, t) {
				continue
			}
			match := ofOneNode.FindStringSubmatch(use.Text)
			if match == nil || slices.ContainsFunc(senders, func(s sender) bool { return s.id == match[1] }) {
				return true
			}
		}
	}
	return false
}

// sender is a source of a traffic entry, or a row of its file.
type sender struct {
	id        string
	node      sim.NodeID
	receivers []sim.NodeID // may include node, which sends nothing to itself
}

func sendersOf(s *schema.Scenario, m *topology.Mesh, entry int) (senders []sender) {
	t, everyone := &s.Traffic[entry], m.Primary()
	if t.File != "" {
		rows, _ := topology.Flows(s, m, entry) // the run has validated them
		for _, row := range rows {
			receivers := []sim.NodeID{row.Destination}
			if row.Destination == sim.Everyone {
				receivers = everyone
			}
			senders = append(senders, sender{m.Nodes[row.Source].ID, row.Source, receivers})
		}
		return senders
	}
	receivers := everyone
	if t.To.How == schema.ToNodes {
		receivers = m.Named(t.To.IDs)
	}
	for _, n := range m.Select(t.From, s.Seed.Stream("traffic/"+t.Name+"/from")) { // as the run selects them
		senders = append(senders, sender{m.Nodes[n].ID, n, receivers})
	}
	return senders
}

// crashedForGood is indexed by node. It omits random nodes, which generated faults never have.
func crashedForGood(s *schema.Scenario, m *topology.Mesh) []bool {
	down := make([]bool, len(m.Nodes))
	for _, f := range s.Faults {
		if crash, ok := f.Kind.(schema.NodeCrash); ok && f.Until == 0 && f.At < s.Duration {
			for _, n := range m.Named(crash.Nodes) {
				down[n] = true
			}
		}
	}
	return down
}

// survivingFraction returns the fraction of the pairs of sender and receiver in which neither is down.
func survivingFraction(senders []sender, down []bool) float64 {
	var pairs, broken int
	for _, from := range senders {
		for _, to := range from.receivers {
			if to == from.node {
				continue
			}
			pairs++
			if down[from.node] || down[to] {
				broken++
			}
		}
	}
	return 1 - float64(broken)/float64(max(pairs, 1))
}
