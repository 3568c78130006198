package validate

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Exports for the tests that compare lint with runs. They run scenarios, so they have to
// be outside of this package.

type Survey = survey

// Surveyed returns a completed survey of the scenario.
func Surveyed(s *schema.Scenario) *Survey {
	m, err := topology.New(s)
	if err != nil {
		panic(err)
	}
	v := newSurvey(&build.Builder{Scenario: s, Mesh: m})
	v.run()
	return v
}

// Lost has the number of ordered pairs, and of those whose messages are lost, by cause.
type Lost struct{ Pairs, Unknown, Unreachable, Looping, Beyond, Apart int }

func (v *survey) Lost(entry int) Lost {
	t := v.tallies[entry]
	return Lost{t.pairs, t.unknown, t.unreachable, t.looping, t.beyondLimit, t.disconnected}
}

// Offer is a change in the load of a transmitter, in bits per second.
type Offer struct {
	Line   int
	Change float64
}

func (v *survey) Offers() (all []Offer) {
	for _, o := range v.offers() {
		all = append(all, Offer{o.line, o.change})
	}
	return all
}

func Lint(s *schema.Scenario, m *topology.Mesh) { lint(s, s.NewReport(), m) }

// ChannelPeak returns the highest load that is offered to the channel at any node.
func (v *survey) ChannelPeak() float64 {
	c := newChannel(v.Builder, v.demands)
	var loads [][]float64
	for _, u := range c.uses {
		loads = append(loads, c.busy(u))
	}
	most, _, _ := c.peak(loads)
	return most
}
