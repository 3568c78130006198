package assemble

import (
	"iter"
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/forecast"
	"meshsim/trust"
)

// forecastTrust applies the scenario's rules and traffic to the state of a run.
func (b *Builder) forecastTrust(state forecast.State) forecast.Outlook {
	s := b.Scenario
	submitsStatement := func(a schema.Action) bool {
		submit, is := a.Kind.(schema.Submit)
		return is && submit.Type == "FACT_PROPOSE"
	}
	hasContacts := len(b.Mesh.Contacts) > 0 || len(s.Mobility) > 0
	rules := forecast.Rules{
		Handshakes:     b.handshakeSchedule(),
		Statements:     b.statementSchedule(),
		Mistaken:       make([]bool, len(b.Mesh.Nodes)),
		Local:          s.Trust.Verify != "quorum",
		Disjoint:       s.Trust.Votes == "disjoint",
		Needed:         b.factsForTrust(),
		Decay:          s.Trust.Decay > 0,
		MeetsOnContact: hasContacts && s.Handshake.Auto == "neighbours",
		RestartsLater:  !b.Options.WithoutFaults && slices.ContainsFunc(s.Faults, b.restartsLater),
		CustomModel:    b.Options.NewTrust != nil,
		CustomNodes:    b.Programs != nil || slices.ContainsFunc(b.custom, func(c customNode) bool { return c.whole != nil }),
		Unscheduled:    b.Options.NewProtocols != nil || slices.ContainsFunc(s.Actions, submitsStatement),
	}
	if s.Trust.Verify != "local" {
		rules.Quorum = int(s.Trust.Quorum)
	}
	for _, fact := range b.facts.All {
		knows := make([]bool, len(fact.Known))
		for node, belief := range fact.Known {
			knows[node] = belief == mesh.Right
			rules.Mistaken[node] = rules.Mistaken[node] || belief == mesh.Mistaken
		}
		rules.Knows = append(rules.Knows, knows)
	}
	return rules.Outlook(state)
}

// restartsLater reports whether a fault would restart a node in a longer run.
func (b *Builder) restartsLater(f schema.Fault) bool {
	endsLater := f.Until > b.Scenario.Duration
	switch f.Kind.(type) {
	case schema.NodeCrash:
		return endsLater || f.Every > 0
	case schema.Churn:
		return endsLater || f.Until == 0
	}
	return false
}

// factsForTrust returns how many verified facts make the scenario's model trust a peer.
// If all facts are too few, it returns more than their number.
func (b *Builder) factsForTrust() int {
	model, verified := b.scenarioModel(), trust.Evidence{Level: trust.Probing, Authenticated: true, Kind: trust.Verified}
	needed := 1
	for needed <= len(b.facts.All) && model.Judge(verified) != trust.Trusted {
		needed++
	}
	return needed
}

func (b *Builder) handshakeSchedule() forecast.Schedule {
	return schedule(b, func(schema.Handshakes, sim.NodeID) []int { return []int{0} })
}

func (b *Builder) statementSchedule() forecast.Schedule {
	return schedule(b, func(kind schema.Facts, author sim.NodeID) []int {
		isUnknown := func(fact int) bool { return b.facts.All[fact].Known[author] == mesh.Ignorant }
		return slices.DeleteFunc(b.Scenario.Knowledge.About(kind.Domain), isUnknown)
	})
}

// schedule combines the traffic entries of one kind. factsOf returns the facts that a node states in turn.
func schedule[Kind any](b *Builder, factsOf func(Kind, sim.NodeID) []int) forecast.Schedule {
	sources := make([]*world.Messages, len(b.Scenario.Traffic)) // separate from those that run
	return func(origin sim.NodeID, now clock.Time) iter.Seq[forecast.Message] {
		return func(yield func(forecast.Message) bool) {
			for i, entry := range b.Scenario.Traffic {
				kind, is := entry.Kind.(Kind)
				if !is {
					continue
				}
				if sources[i] == nil {
					source, _ := b.Traffic(i)             // Config has reported any error
					sources[i] = source.(*world.Messages) // these kinds have no flow files
				}
				for m := range sources[i].Preview(origin, factsOf(kind, origin), now) {
					if !yield(m) {
						return
					}
				}
			}
		}
	}
}
