package storemodel

import (
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// predictabilities holds prophet's values. Nodes compare them to the billionth, so the model rounds
// where a node does. The conversions to float64 prevent fused operations.
type predictabilities struct {
	values  map[sim.NodeID]float64 // by destination
	agedAt  clock.Time
	lastMet map[sim.NodeID]clock.Time
}

// declined is an offered message whose holder was at least as likely to deliver it.
type declined struct {
	*message
	ppb int64
	at  clock.Time
}

const billion = 1e9

func fraction[T schema.Probability | int64](ppb T) float64 { return float64(ppb) / billion }

// aged returns a value after its decay since a time, in billionths.
func (n *node) aged(value float64, since clock.Time) int64 {
	return int64(float64(float64(value*n.decay(since)) * billion))
}

func (n *node) decay(since clock.Time) float64 {
	elapsed := n.local().Sub(since)
	if elapsed <= 0 {
		return 1
	}
	logGamma := sim.Log(uint64(max(n.Prophet.Gamma, 1))) - sim.Log(billion)
	return sim.Exp(float64(logGamma*float64(elapsed)) / float64(n.Prophet.Unit))
}

// predictability returns the node's value for a destination in billionths, and 0 under other strategies.
func (n *node) predictability(destination sim.NodeID) int64 {
	if value := n.values[destination]; value != 0 {
		return n.aged(value, n.agedAt)
	}
	return 0
}

func (n *node) age() {
	if n.values == nil {
		n.values, n.lastMet = map[sim.NodeID]float64{}, map[sim.NodeID]clock.Time{}
	}
	decay := n.decay(n.agedAt)
	for destination := range n.values {
		n.values[destination] *= decay
	}
	n.agedAt = n.local()
}

// sendTables queues the parts of the node's table, at the start of a contact and at each later exchange.
// A repeat has the same values.
func (x *exchange) sendTables(t *contact, first bool) {
	x.after(t, x.Prophet.Exchange, ruleProphet, func() { x.sendTables(t, false) })
	pause := 500 * time.Duration(len(x.open)) * x.takes(t.direction, 50*int64(len(x.values)+1))
	if t.tables > 0 || !first && t.radio && len(x.values) == t.tableSize && x.now.Sub(t.tableAt) < pause {
		return
	}
	t.tableSize, t.tableAt = len(x.values), x.now
	x.age()
	var rest []entry
	for _, destination := range slices.Sorted(maps.Keys(x.values)) {
		rest = append(rest, entry{destination: destination, ppb: x.predictability(destination)})
	}
	for ; t.tables == 0 || len(rest) > 0; first = false {
		part := rest[:x.fitting(t, len(rest), func(i int) int { return len(x.Name(rest[i].destination)) })]
		t.adverts, t.tables = append(t.adverts, &advert{typ: table, rule: ruleProphet, first: first, entries: part}), t.tables+1
		rest = rest[len(part):]
	}
	x.schedule(t)
}

func (x *exchange) receiveTable(t *contact, c *control) {
	x.age()
	x.meet(t.peer)
	for _, e := range c.entries {
		if e.destination != x.id {
			x.values[e.destination] = max(x.values[e.destination], float64(x.values[t.peer]*fraction(e.ppb))*fraction(x.Prophet.Beta))
		}
		for i, d := range t.declined {
			if d.destination == e.destination {
				t.declined[i] = declined{d.message, e.ppb, x.local()}
			}
		}
	}
	for _, other := range x.open {
		other.declined = slices.DeleteFunc(other.declined, func(d declined) bool {
			better := x.predictability(d.destination) > x.aged(fraction(d.ppb), d.at)+1 // the holder's value was rounded down
			if better {
				x.need(other, d.message)
			}
			return better
		})
	}
	x.want(t, c.seqno, "")
	x.wantFromAll()
}

// meet counts an encounter.
func (n *node) meet(peer sim.NodeID) {
	p, value, weight := &n.Prophet, n.values[peer], fraction(n.Prophet.Encounter)
	if last, met := n.lastMet[peer]; met && n.local().Sub(last) < p.Typical {
		weight = float64(weight*float64(max(0, n.local().Sub(last)))) / float64(p.Typical)
	}
	if value == 0 || value < fraction(p.Threshold) {
		value = fraction(p.First)
	} else {
		value += float64(max(0, 1-fraction(p.Delta)-value) * weight)
	}
	n.values[peer], n.lastMet[peer] = value, n.local()
}

// declines reports whether the node must leave an offered message with a neighbour.
func (n *node) declines(peer sim.NodeID, id string) bool {
	t := n.latestContact(peer)
	return t != nil && slices.ContainsFunc(t.declined, func(d declined) bool { return d.id == id })
}
