package validate

import (
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// pacedBusy is the channel utilization that paced requests and their answers can reach.
const pacedBusy = 0.25

// pacingRemedy precedes other advice, because it needs no tuning.
const pacingRemedy = "set trust.pacing = true; without it, "

// trustDemand returns the requests of a demand for facts or claims, and the size of each answer.
// ok is false for other traffic.
func trustDemand(b *assemble.Builder, d assemble.Demand) (requests assemble.Demand, answerBytes float64, ok bool) {
	if d.Entry < 0 {
		return d, 0, false
	}
	var domain string
	switch kind := b.Scenario.Traffic[d.Entry].Kind.(type) {
	case schema.Facts:
		domain, d.Size, answerBytes = kind.Domain, proposalBytes, handshakeBytes
	case schema.Claims:
		domain, d.Size, answerBytes = kind.Domain, claimBytes, claimBytes
	default:
		return d, 0, false
	}
	silent := slices.Repeat([]bool{true}, len(b.Mesh.Nodes)) // a node states only what it knows
	facts := b.Scenario.Knowledge.Sorted()
	for _, i := range b.Scenario.Knowledge.About(domain) {
		for node, belief := range b.Beliefs(&facts[i]) {
			silent[node] = silent[node] && belief == mesh.Ignorant
		}
	}
	d.From = slices.DeleteFunc(slices.Clone(d.From), func(node sim.NodeID) bool { return silent[node] })
	return d, answerBytes, true
}

// wireDemand returns the load that a demand puts on wires.
func wireDemand(b *assemble.Builder, d assemble.Demand) assemble.Demand {
	d, answerBytes, ofTrust := trustDemand(b, d)
	switch {
	case ofTrust && effective.Paces(b.Scenario): // requests slow down when their answers are late
		d.From = nil
	case ofTrust && slices.Equal(d.From, d.To): // each path also carries the answers of the opposite pair
		d.Size += answerBytes
	}
	return d
}

func (c *channel) isPaced(u *airUse) bool { return u.ofTrust && effective.Paces(c.Scenario) }

// limitPaced scales the paced uses down, so that together they stay within pacedBusy.
func (c *channel) limitPaced() {
	paced := *c
	paced.uses = slices.DeleteFunc(slices.Clone(c.uses), func(u *airUse) bool { return !c.isPaced(u) })
	most, _, _ := paced.peak(paced.loads())
	for _, u := range paced.uses {
		for node := range u.sending {
			u.sending[node] *= pacedBusy / max(most, pacedBusy)
		}
	}
}

// TrustDominates reports whether handshakes, trust and claims were most of the bytes on a run's links.
func TrustDominates(m *trace.Summary) bool { return 2*TrustBytes(m) > m.Links.Bytes }

// TrustBytes returns the bytes of handshakes, trust and claims on a run's links, outside sessions.
func TrustBytes(m *trace.Summary) int64 {
	by := m.ControlBytes
	return by["cip"] + by["cip_intents"] + by["cip_facts"] + by["lip"]
}
