package selfcheck

import (
	"fmt"
	"slices"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/rules"
)

// Oracles returns all built-in oracles in the order in which they run: the self-checks, and those of package oracle.
func Oracles() []oracle.Oracle {
	// Rules precede derived runs: they identify the faulty event, while a derived run only shows a wrong final state.
	return slices.Concat(networkOracles(), ruleOracles(), outcomeOracles())
}

// networkOracles returns the oracles of determinism, links and faults.
func networkOracles() []oracle.Oracle {
	return []oracle.Oracle{
		shared("same_seed"),
		shared("written_out"),
		oracle.IgnoringEvents(newOracle("shape", "a generated topology has exactly the links that its definition implies", shape, oracle.AnyNodes, oracle.Cost{})),
		newOracle("tracks", "in a field, nodes move as the scenario says, and a link is up exactly while its nodes are in range", tracks, oracle.AnyNodes, oracle.Cost{}),
		newOracle("outages", "starts, contacts and faults take effect on time, no packet crosses a link that is down or cut, nodes that are down or paused do nothing, and packets are handled on arrival", outages, oracle.AnyNodes, oracle.Cost{}),
		newOracle("clocks", "each node's clock has the offset and drift that the scenario gives it", clocks, oracle.BuiltInNodes, oracle.Cost{}),
		shared("refusals"),
		newOracle("order", "a wire transmits packets in the order in which they were enqueued", order, oracle.AnyNodes, oracle.Cost{}),
		newOracle("wires", "on wires, each packet is queued, transmitted, dropped and delivered as an independent reference model says", wires, oracle.AnyNodes, oracle.Cost{}),
		newOracle("air", "radios send when they may and must, and each frame is received or lost as an independent reference model says", air, oracle.AnyNodes, oracle.Cost{}),
		shared("light_cone"),
	}
}

// ruleOracles returns an oracle for each model of a built-in protocol.
func ruleOracles() (all []oracle.Oracle) {
	for _, r := range rules.All {
		check := func(c *inspection) string {
			if c.record.Result == nil {
				return ""
			}
			return c.Report(r.Check(c.record))
		}
		all = append(all, newOracle(r.Name, r.Doc, check, oracle.BuiltInNodes, oracle.Cost{}))
	}
	return append(all, newOracle("stores", "nodes store, offer, request, transfer and drop exactly the messages that a reference model predicts, in order and on time", stores, oracle.BuiltInNodes, oracle.Cost{}))
}

// outcomeOracles returns the oracles that check how a run, or a variant of it, ends.
func outcomeOracles() []oracle.Oracle {
	return []oracle.Oracle{
		shared("recovers"),
		shared("rests"),
		newOracle("clean_flood", "a flood over clean links reaches every connected node with 2E − n + 1 packets, for E links and n nodes; over radios, with n frames and 2E packets", cleanFlood, oracle.BuiltInNodes, oracle.Cost{Derives: true}),
		newOracle("healed", "after all faults have ended, with clean links, messages reach exactly the nodes that the routing strategy can reach, and no packet is stuck", healed, oracle.BuiltInNodes, oracle.Cost{Derives: true}),
		newOracle("earliest", "no message arrives before its earliest arrival over the contacts; without faults and limits, epidemic and contact_graph miss that time only by latencies", earliest, oracle.BuiltInNodes, oracle.Cost{Derives: true, WithoutRun: inspecting(notTooEarly)}),
		newOracle("remembered", "with clean links, every node eventually has every record, even if it was disconnected when they were sent", remembered, oracle.BuiltInNodes, oracle.Cost{Derives: true}),
		needingAllEvents(newOracle("sessions", "once links are clean, nodes that never went down read each session message exactly once, unless the session's queue was full", sessions, oracle.BuiltInNodes, oracle.Cost{Derives: true, Expensive: true, WithoutRun: inspecting(waitsOn)})),
		newOracle("judged", "nodes trust a peer only with evidence, warn only about peers that they caught misbehaving, and take source tiers from their own table", judged, oracle.BuiltInNodes, oracle.Cost{Derives: true, Expensive: true, WithoutRun: inspecting(judgedInRun)}),
		newOracle("closure", "with clean links and no conflicts, trust reaches the highest level that shared knowledge and handshakes allow", closure, oracle.BuiltInNodes, oracle.Cost{Derives: true}),
		oracle.IgnoringEvents(newOracle("metrics", "no metric is negative, ratios are at most 1, parts add up to their totals, and counters exclude the warm-up", metricLaws, oracle.AnyNodes, oracle.Cost{})),
	}
}

// shared returns one of the oracles that also check users' code.
func shared(name string) oracle.Oracle {
	all := oracle.Oracles()
	return all[slices.IndexFunc(all, func(o oracle.Oracle) bool { return o.Name == name })]
}

func newOracle(name, doc string, check func(*inspection) string, judges oracle.Judged, cost oracle.Cost) oracle.Oracle {
	o := oracle.New(name, doc, inspecting(check), judges, cost)
	if assumption, ok := trustAssumptions[name]; ok {
		return oracle.PredictingTrust(o, assumption.holdsFor)
	}
	return o
}

// needingAllEvents marks an oracle that a prefix would mislead.
func needingAllEvents(o oracle.Oracle) oracle.Oracle {
	o.AcceptsPrefix = false
	return o
}

// inspection is a case as the self-checks see it.
type inspection struct {
	oracle.Inspector
	record *record.Run
}

func inspect(c *oracle.Case) *inspection {
	in := oracle.Inspector{Case: c}
	return &inspection{in, in.Record()}
}

func inspecting(check func(*inspection) string) func(*oracle.Case) string {
	return func(c *oracle.Case) string { return check(inspect(c)) }
}

// must returns v. It panics on an error, which oracle.Examine reports as a crash.
func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprintf("selfcheck: a derived scenario is invalid: %v", err))
	}
	return v
}
