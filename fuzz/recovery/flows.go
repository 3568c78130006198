package recovery

import (
	"math"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/effective/senders"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// toleratedLoss is the fraction of its deliveries that a flow may miss. Runs apply the same limit to their total.
const toleratedLoss = 0.1

// flow counts the deliveries of a traffic entry in one run.
type flow struct {
	name           string
	due, delivered int64
	surviving      float64 // the fraction of its pairs of sender and receiver in which neither has crashed for good
	unexplained    float64 // missed deliveries that no condition counts and no crashed end explains
}

func (f flow) possible() float64 { return f.surviving * float64(f.due) }

// deviation is the standard deviation of possible, as a binomial count. It is 0 if no end has crashed.
func (f flow) deviation() float64 { return math.Sqrt(f.possible() * (1 - f.surviving)) }

// isLossy is the test for a note.
func (f flow) isLossy() bool {
	isUnlikely := f.unexplained > 2*f.deviation() || f.delivered == 0
	return f.unexplained > toleratedLoss*f.possible() && isUnlikely
}

// fallsShort reports whether a lossy flow justifies the run's warning.
func (f flow) fallsShort() bool { return f.unexplained > 4*f.deviation() }

// isDead reports whether a lossy flow justifies a warning of its own.
func (f flow) isDead() bool {
	noise := 2 * math.Sqrt(float64(f.due)) // at least four standard deviations, whatever the links lose
	return f.unexplained > max(noise, f.possible()/2)
}

func namesOf(flows []flow) (names []string) {
	for _, f := range flows {
		names = append(names, f.name)
	}
	return names
}

// lossyFlows returns the flows with too many unexplained losses in a run of s.
func (p *Plan) lossyFlows(s *schema.Scenario, r *scenarios.Result) (flows []flow, err error) {
	full := s.WithDefaults() // which names all entries
	var m *topology.Mesh     // most runs don't need it
	for i, t := range full.Traffic {
		measured := r.Metrics.Traffic.Flows[t.Name]
		f := flow{name: t.Name, due: measured.Due - measured.Undecided, delivered: measured.Delivered}
		missed := float64(f.due - f.delivered)
		if missed <= toleratedLoss*float64(f.due) {
			continue
		}
		if m == nil {
			if m, err = topology.New(s); err != nil {
				return nil, err
			}
		}
		sources := senders.Of(full, m, i)
		f.surviving = senders.SurvivingFraction(sources, crashedForGood(full, m))
		impossible := float64(f.due) - f.possible()
		paths := p.metricsOf(&t, sources)
		excusedUnsent := float64(measured.Due - measured.Expected)
		if !slices.ContainsFunc(paths, seesUnsent) {
			excusedUnsent = min(excusedUnsent, impossible)
		}
		// The checked losses may be the very ones that a crashed receiver explains.
		f.unexplained = missed - max(impossible, excusedUnsent+float64(visibleLosses(paths, &measured)))
		if f.isLossy() {
			flows = append(flows, f)
		}
	}
	return flows, nil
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
