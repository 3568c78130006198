package explain

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// contactPlan answers questions about the planned contacts of a scenario with stores. It ignores
// faults, queues and latencies, so a path that it does not find is certain not to exist.
type contactPlan struct {
	scenario *schema.Scenario
	mesh     *topology.Mesh
	paths    *earliest.Plan
	hops     map[sim.NodeID][]int // a cache for hopsTo
}

// contactPlan returns the plan, or nil if the scenario is unknown or has no stores.
func (p *RecordedRun) contactPlan() (*contactPlan, error) {
	if p.Scenario == nil || !p.Scenario.Routing.Stores() {
		return nil, nil
	}
	m, err := topology.New(p.Scenario)
	if err != nil {
		return nil, err
	}
	paths := m.Plan(func(*topology.MeshLink) time.Duration { return 0 }, sim.Ranking{})
	return &contactPlan{p.Scenario, m, paths, map[sim.NodeID][]int{}}, nil
}

// earliestArrival returns the first time at which a unicast message could arrive, or clock.Never.
func (c *contactPlan) earliestArrival(from, to sim.NodeID, sent clock.Time) clock.Time {
	path, found := c.paths.Find(earliest.Query{From: from, To: to, At: sent, MaxHops: len(c.mesh.Nodes)})
	if !found {
		return clock.Never
	}
	return path.Arrival
}

// deadline returns the last time at which a message can still arrive, if the run counts until end.
func (c *contactPlan) deadline(sent, end clock.Time) clock.Time {
	if s := c.scenario.Store; s != nil && s.Lifetime > 0 {
		return min(end, sent.Add(s.Lifetime))
	}
	return end
}

// meetings returns the first planned contact during a stay with each of the node's neighbours.
func (c *contactPlan) meetings(s *stay) map[sim.NodeID]clock.Time {
	first, planned := map[sim.NodeID]clock.Time{}, map[sim.NodeID]bool{}
	for _, k := range c.mesh.Contacts {
		if k.From != s.node {
			continue
		}
		planned[k.To] = true
		if _, met := first[k.To]; !met && k.Start <= s.until && k.End > s.since {
			first[k.To] = max(k.Start, s.since)
		}
	}
	for i := range c.mesh.Links {
		if l := &c.mesh.Links[i]; l.From == s.node && !planned[l.To] { // it is always up
			first[l.To] = s.since
		}
	}
	return first
}

// obstacles says why a unicast message has not arrived, as far as the plan and its journey show.
func (c *contactPlan) obstacles(j *journey) []string {
	if c == nil || j.sent.Destination == sim.Everyone || j.arrived() {
		return nil
	}
	from, to := j.sent.Origin, j.sent.Destination
	ends := fmt.Sprintf("from %s to %s", j.name(from), j.name(to))
	best := c.earliestArrival(from, to, j.sent.T)
	switch {
	case best == clock.Never:
		return []string{fmt.Sprintf("no path in time: after %v, no sequence of contacts leads %s", j.sent.T, ends)}
	case best > j.end:
		return []string{fmt.Sprintf("no path in time yet: the contacts %s allow an arrival at %v at the earliest", ends, best)}
	case best > c.deadline(j.sent.T, j.end):
		return []string{fmt.Sprintf("no path within store.lifetime: the contacts %s allow an arrival at %v at the earliest", ends, best)}
	}
	lines := []string{fmt.Sprintf("the contacts %s allow an arrival at %v", ends, best)}
	others := map[sim.NodeID]bool{} // that a holder met, and that never stored the message
	for _, s := range j.stays {
		met := c.meetings(s)
		if at, ok := met[to]; ok {
			lines = append(lines, fmt.Sprintf("%s held it during a planned contact with %s at %v, but did not deliver it", j.name(s.node), j.name(to), at))
			for _, node := range []sim.NodeID{s.node, to} {
				if since, down := j.downSince(node, at); down {
					lines = append(lines, fmt.Sprintf("%s had been down since %v", j.name(node), since))
				}
			}
			return lines
		}
		for node := range met {
			others[node] = true
		}
	}
	for _, s := range j.stays {
		delete(others, s.node)
	}
	lines = append(lines, fmt.Sprintf("no node had a contact with %s while it held the message", j.name(to)))
	waiting := j.waiting()
	switch strategy := effective.Strategy(c.scenario).Name; {
	case strategy == "spray_and_wait" && len(waiting) > 0 && !slices.ContainsFunc(waiting, func(s *stay) bool { return s.left > 1 }):
		lines = append(lines, "each holder has one copy left, which spray_and_wait gives only to the destination")
	case strategy == "prophet" && len(others) > 0:
		lines = append(lines, fmt.Sprintf("its holders met %s that never stored it; under prophet, a node takes a message only if its predictability for %s is higher than the holder's",
			human.PlainPlural(len(others), "other node", "other nodes"), j.name(to)))
	}
	return lines
}

// pathText returns what the plan adds to the reason why a message is missing at a time, or "".
// obstacle is what stopped it on a path that the plan offers, or "".
func (c *contactPlan) pathText(m *message, at clock.Time, obstacle string) string {
	if c == nil || m.Destination == sim.Everyone {
		return ""
	}
	switch best := c.earliestArrival(m.Origin, m.Destination, m.Sent); {
	case best > at:
		return ", without a path in time"
	case best > c.deadline(m.Sent, at):
		return ", without a path within its lifetime"
	case obstacle != "":
		return "; " + obstacle
	}
	return ", although the contacts offer a path in time"
}

// explainStoredRoute says when a message that has no route now could arrive through stores.
func (p *RecordedRun) explainStoredRoute(a, b string, at clock.Time) (string, error) {
	plan, err := p.contactPlan()
	if err != nil {
		return "", err
	}
	from, _ := plan.mesh.Lookup(a)
	to, _ := plan.mesh.Lookup(b)
	if best := plan.earliestArrival(from, to, at); best != clock.Never {
		return fmt.Sprintf("without faults, the contacts allow an arrival at %v at the earliest", best), nil
	}
	return "no later sequence of contacts leads there either", nil
}

// tellJourney returns the answer and the account for a message that was stored, or nils.
func (p *RecordedRun) tellJourney(id trace.EnvelopeID, title string) ([]string, []CausalChain, error) {
	j, err := p.journeyOf(id)
	if j == nil {
		return nil, nil, err
	}
	plan, err := p.contactPlan()
	if err != nil {
		return nil, nil, err
	}
	return j.outcome(plan.obstacles(j)), []CausalChain{j.account(title)}, nil
}

// storeCounts says at which nodes a count of transfers or of stored messages arose.
func (q *failureExplainer) storeCounts(r expect.Read, at clock.Time) error {
	metric, one, many := "store.transfers", "transfer, by receiver", "transfers, by receiver"
	if r.Metric == "store.held" {
		metric, one, many = r.Metric, "message is in a store", "messages are in stores"
	}
	groups := newDropGroups()
	_, err := q.changes(metric, at, changesStores, func(e *trace.Event, by int64) {
		if by != 0 {
			groups.count(q.run.Names[e.Node], by, e.ID)
		}
	})
	if groups.all = where(groups.all, func(g *dropGroup) bool { return g.n > 0 }); err == nil {
		q.addGroups(groups, "%s:", human.PlainPlural(groups.total, one, many))
	}
	return err
}

// overhead explains store.overhead_ratio by its two counts.
func (q *failureExplainer) overhead(r expect.Read, at clock.Time) error {
	metrics, err := q.watch(at, ignoreEvents)
	if err != nil {
		return err
	}
	q.addAnswer("the ratio is (transfers − deliveries) / deliveries, with %s", human.PlainPlural(metrics.Summary().Traffic.Delivered, "delivery", "deliveries"))
	return q.storeCounts(r, at)
}

// storePeak says which store was the fullest, and when.
func (q *failureExplainer) storePeak(r expect.Read, at clock.Time) error {
	var last trace.Event
	peak, err := q.changes(r.Metric, at, changesStores, func(e *trace.Event, by int64) {
		if by != 0 {
			last = e.Clone()
		}
	})
	if err != nil {
		return err
	}
	amount := human.PlainPlural(peak, "message", "messages")
	if r.Metric == "store.peak_bytes" {
		amount = human.PlainPlural(peak, "byte", "bytes")
	}
	if last.Kind == trace.StorePut && last.Copies > 0 {
		q.addAnswer("%s in the store of %s at %v", amount, q.run.Names[last.Node], last.T)
	} else {
		q.addAnswer("%s in the fullest store", amount)
	}
	return nil
}

func changesStores(e *trace.Event) bool {
	return e.Kind == trace.StorePut || e.Kind.OfEnvelope() && !e.OfStoreProtocol()
}
