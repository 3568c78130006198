package airmodel

import (
	"cmp"
	"math"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/contactmodel"
	"meshsim/sim"
)

// Levels computes signal levels and ranges from a scenario's keys. Levels are in thousandths of a dB.
// The model doesn't round, so they may differ from the simulator's by up to levelSlack.
type Levels struct {
	mesh        *scenarios.Mesh
	seed        sim.Seed
	sensitivity float64
	inField     bool
	at1m, slope float64 // slope: the loss per decade of distance
	shadowing   float64
	shadows     map[topology.Ends]float64

	nodes   map[string]*schema.Node
	power   schema.Power
	entries map[topology.Ends]*schema.Links
}

// levelSlack covers the rounding of the loss at 1 m, the loss over the distance and the shadow.
const levelSlack = 1.51

// RangeSlack is the fraction by which levelSlack can change a range.
const RangeSlack = 4e-4

// NewLevels returns the levels of a scenario with [radio].
func NewLevels(s *schema.Scenario, m *scenarios.Mesh) *Levels {
	c := newChannel(s.Radio)
	l := &Levels{
		mesh: m, seed: s.Seed, sensitivity: float64(c.sensitivity), power: c.power,
		slope: float64(cmp.Or(s.Radio.Exponent, schema.Num(3))) / 1e5, shadowing: float64(s.Radio.Shadowing),
		shadows: map[topology.Ends]float64{}, nodes: map[string]*schema.Node{}, entries: map[topology.Ends]*schema.Links{},
	}
	if field, is := s.Topology.Kind.(schema.FieldTopology); is {
		l.inField, l.at1m = true, float64(c.power-c.sensitivity)-l.spread(float64(field.Range))
	}
	if s.Radio.Loss1m != nil {
		l.at1m = float64(*s.Radio.Loss1m)
	}
	for i := range s.Nodes {
		l.nodes[s.Nodes[i].ID] = &s.Nodes[i]
	}
	for i := range s.Links {
		for from, to := range effective.Directions(&s.Links[i], l.mesh.Lookup) {
			l.entries[l.ends(from, to)] = &s.Links[i]
		}
	}
	return l
}

func (l *Levels) ends(from, to string) topology.Ends {
	a, _ := l.mesh.Lookup(from)
	b, _ := l.mesh.Lookup(to)
	return topology.Ends{From: a, To: b}
}

// spread returns the loss over a distance in micrometres, without that of the first metre.
func (l *Levels) spread(distance float64) float64 { return l.slope * math.Log10(max(1, distance/1e6)) }

// node returns a node's entry in [[node]], or an empty one.
func (l *Levels) node(id sim.NodeID) schema.Node {
	return valueOr(l.nodes[l.mesh.Nodes[id].ID], schema.Node{})
}

// lossless returns a link's level without path loss.
func (l *Levels) lossless(link topology.Ends) float64 {
	from, to := l.node(link.From), l.node(link.To)
	return float64(valueOr(from.Power, l.power)) + float64(valueOr(from.Gain, 0)+valueOr(to.Gain, 0))
}

func (l *Levels) shadow(link topology.Ends) float64 {
	if _, known := l.shadows[link]; !known && l.shadowing != 0 {
		a, b := l.mesh.Nodes[link.From].Key, l.mesh.Nodes[link.To].Key
		draw := l.seed.Stream("radio/"+min(a, b)+"-"+max(a, b)+"/shadow").Draw(sim.Key{}, 0)
		l.shadows[link] = l.shadowing * min(3, max(-3, sim.Normal(draw)))
	}
	return l.shadows[link]
}

// IsFixed reports whether [[links]] decides on a link, whatever its length.
func (l *Levels) IsFixed(link topology.Ends) bool {
	entry := l.entries[link]
	return entry != nil && (entry.Wired || entry.PathLoss != nil)
}

// Range returns the distance, in micrometres, up to which a link of a field is up. It is negative if
// there is none.
func (l *Levels) Range(link topology.Ends) float64 {
	budget := l.lossless(link) - l.sensitivity
	spare := budget - l.at1m - l.shadow(link)
	if budget < 0 || spare < -levelSlack || !valueOr(l.node(link.From).Radio, true) || !valueOr(l.node(link.To).Radio, true) {
		return -1
	}
	return 1e6 * math.Pow(10, spare/l.slope)
}

// at returns the level of a link at a time. An adversary's further ids have the links of its first.
func (l *Levels) at(link topology.Ends, t clock.Time) float64 {
	from, to := &l.mesh.Nodes[link.From], &l.mesh.Nodes[link.To]
	if from.Host != "" || to.Host != "" {
		link = l.ends(cmp.Or(from.Host, from.ID), cmp.Or(to.Host, to.ID))
	}
	loss := 100_000.0
	if entry := l.entries[link]; entry != nil && entry.PathLoss != nil {
		loss = float64(*entry.PathLoss)
	} else if l.inField {
		loss = max(0, l.at1m+l.spread(contactmodel.Distance(l.mesh, link, t))+l.shadow(link))
	}
	return l.lossless(link) - loss
}
