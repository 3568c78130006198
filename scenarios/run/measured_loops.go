package run

import (
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/internal/usercode"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

func init() { usercode.MarkBuiltIn(relayDrops(nil)) }

var loopCounters = []string{"drops.loop", "traffic.lost_by.loop"}

// relayDrops has the reasons for which packets were dropped after they had left their origin. Only those can have looped.
type relayDrops map[trace.Reason]bool

// Reads implements trace.Selective.
func (relayDrops) Reads(k trace.Kind) bool { return k == trace.EnvelopeDropped }

// Emit implements trace.Sink.
func (d relayDrops) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeDropped && (e.Node != e.Origin || len(e.Path) > 1) {
		d[e.Reason] = true
	}
}

func (r *execution) watchRelayDrops(config *world.Config) {
	if r.mayRelayOnSinglePaths() && slices.ContainsFunc(loopCounters, r.expects.ReadsMetric) {
		r.relayDrops = relayDrops{}
		config.Sinks = append(config.Sinks, r.relayDrops)
	}
}

// hiddenLoops returns what the loop counters may leave out. A node that refuses to send a message back drops it
// as no_route, and a node that gets it back drops it as a duplicate.
func (r *execution) hiddenLoops() (all []expect.Omission) {
	if r.relayDrops == nil {
		return nil
	}
	for _, drop := range []trace.Reason{trace.NoRoute, trace.Duplicate} {
		counter := "traffic.lost_by." + drop.String()
		reason := func() string {
			if !r.relayDrops[drop] {
				return ""
			}
			losses := r.unicastLosses(new(r.world.Metrics().Summary()), drop)
			if losses == "" {
				return ""
			}
			return losses + ", which is how a routing loop can end; the loop counters miss that, so also check " + counter
		}
		all = append(all, expect.Omission{
			Name:      "loop:" + drop.String(),
			Affects:   isOneOf(loopCounters...),
			CountedBy: []string{counter, "drops." + drop.String()},
			Reason:    reason, OnlyAtEnd: true, IsLowerBound: true, FollowsOutages: true,
		})
	}
	return all
}

// mayRelayOnSinglePaths is true for all custom routing, since its choices are unknown.
func (r *execution) mayRelayOnSinglePaths() bool {
	s := effective.Strategy(r.Scenario)
	isCustom := r.Options.NewPolicy != nil || r.Options.NewNode != nil
	return isCustom || s.SinglePath && !s.OneHop
}

// unicastLosses describes the unicast messages that a drop reason kept from arriving. It returns "" if there are none.
func (r *execution) unicastLosses(m *trace.Summary, reason trace.Reason) string {
	lost := m.Traffic.LostBy.Of(reason.LossCause())
	for _, t := range r.Scenario.Traffic {
		if t.To.How == schema.ToAll {
			broadcasts := m.Traffic.Flows[t.Name]
			lost -= broadcasts.LostBy.Of(reason.LossCause())
		}
	}
	switch {
	case lost > 0:
		return fmt.Sprintf("%s lost as %s", human.Plural(lost, "message was", "messages were"), reason)
	case m.Sessions.Stalled > 0 && m.Drops[reason.String()] > 0: // a session retries instead of losing them
		return fmt.Sprintf("sessions stalled and packets were dropped as %s", reason)
	}
	return ""
}
