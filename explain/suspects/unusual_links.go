package suspects

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"

	"meshsim/internal/text/human"
	"meshsim/internal/text/suggest"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

const (
	// minSurprise is the factor by which a value must exceed the usual one to be a suspect.
	minSurprise = 4

	// Certain is the Surprise of an entry that is unusual whatever its numbers, such as a one-way link.
	Certain = math.MaxFloat64
)

// linkCosts grow as a link gets worse. A small loss is added to all, so that the first percent is no surprise.
var linkCosts = []struct {
	key, doubt string
	of         func(*schema.Link) float64
}{
	{"latency", "high", func(l *schema.Link) float64 {
		mean, _ := topology.MeanLatency(l.Latency)
		return float64(mean)
	}},
	{"loss", "high", func(l *schema.Link) float64 { return float64(l.Loss + sim.One/200) }},
	{"bandwidth", "low", func(l *schema.Link) float64 { return 1 / float64(cmp.Or(l.Bandwidth, math.MaxInt64)) }},
	{"mtu", "low", func(l *schema.Link) float64 { return 1 / float64(cmp.Or(l.MTU, math.MaxInt64)) }},
}

// Costs returns a number for each property of a link, which grows as that gets worse.
func Costs(l *schema.Link) (costs []float64) {
	for _, cost := range linkCosts {
		costs = append(costs, cost.of(l))
	}
	return costs
}

func (l *list) addUnusualLinks(n *network) {
	usual := l.addUnusualValues(n)
	l.addOneWayLinks(n)
	l.addMisspeltNodes(n)
	l.addMissingDetours(n, usual)
}

// addUnusualValues adds the values that are far worse than their median. It returns a link with the medians.
func (l *list) addUnusualValues(n *network) *schema.Link {
	directions := slices.SortedFunc(maps.Keys(n.links), compareEnds)
	usual := *n.links[directions[0]]
	for _, cost := range linkCosts {
		f := linkFields[slices.IndexFunc(linkFields, func(f *schema.Field) bool { return f.Key == cost.key })]
		worstFirst := slices.Clone(directions)
		slices.SortStableFunc(worstFirst, func(a, b ends) int { return cmp.Compare(cost.of(n.links[b]), cost.of(n.links[a])) })
		median := n.links[worstFirst[len(worstFirst)/2]]
		copyValue(&usual, median, f)
		isListed := map[ends]bool{}
		for _, direction := range worstFirst {
			surprise := cost.of(n.links[direction]) / max(cost.of(median), math.SmallestNonzeroFloat64)
			if surprise <= minSurprise || isListed[direction.pair()] {
				continue
			}
			isListed[direction.pair()] = true
			s := l.addLink(n, direction, func(n *network) {
				for _, direction := range direction.both() {
					n.setValue(direction, f, median)
				}
			})
			s.Property, s.Now, s.Surprise = f.Key, n.text(direction, f), min(surprise, 1e6)
			s.Doubt = fmt.Sprintf("the %s %s of link %s", cost.doubt, f.Key, s.Name)
		}
	}
	return &usual
}

// addOneWayLinks adds the one-way links of a map in which most links go both ways.
func (l *list) addOneWayLinks(n *network) {
	pairs := pairsOf(n)
	if len(n.links) <= len(pairs)*3/2 {
		return
	}
	for _, pair := range pairs {
		there, back := n.links[pair.both()[0]], n.links[pair.both()[1]]
		if there != nil && back != nil {
			continue
		}
		s := l.addLink(n, pair, func(n *network) {
			for _, direction := range pair.both() {
				n.put(direction, cmp.Or(n.links[direction], there, back))
			}
		})
		s.Now, s.Reference, s.Surprise = n.directions(pair), "two-way", Certain
	}
}

// addMisspeltNodes adds the nodes that only one link names, if another node has almost the same name.
// Names that differ in their digits are a numbering.
func (l *list) addMisspeltNodes(n *network) {
	neighbours := n.neighbours()
	ids := slices.Sorted(maps.Keys(neighbours))
	digitsOf := func(id string) string {
		return strings.Join(strings.FieldsFunc(id, func(r rune) bool { return !unicode.IsDigit(r) }), "")
	}
	for _, id := range ids {
		if len(neighbours[id]) != 1 {
			continue
		}
		peer := neighbours[id][0]
		meant := suggest.Spelling(id, slices.DeleteFunc(slices.Clone(ids), func(other string) bool {
			return other == id || other == peer || digitsOf(other) != digitsOf(id) || slices.Contains(neighbours[peer], other)
		}))
		if meant == "" {
			continue
		}
		s := l.addLink(n, ends{id, peer}, func(n *network) {
			for i, direction := range (ends{id, peer}).both() {
				n.put(ends{meant, peer}.both()[i], n.links[direction])
				n.put(direction, nil)
			}
		})
		s.Property, s.Now, s.Reference, s.Surprise = "node", schema.Quote(id), schema.Quote(meant), Certain
	}
}

// addMissingDetours adds a usual link around each node whose loss in the test cuts others off.
func (l *list) addMissingDetours(n *network, usual *schema.Link) {
	gone, neighbours := downForGood(l.scenario), n.neighbours()
	groups := groupsWithout(gone, neighbours)
	for _, group := range groups[min(1, len(groups)):] {
		for _, relay := range gone {
			near := slices.IndexFunc(neighbours[relay], func(id string) bool { return slices.Contains(group, id) })
			far := slices.IndexFunc(neighbours[relay], func(id string) bool { return slices.Contains(groups[0], id) })
			if near < 0 || far < 0 {
				continue
			}
			detour := ends{neighbours[relay][near], neighbours[relay][far]}
			s := l.addLink(n, detour, func(n *network) {
				for _, direction := range detour.both() {
					n.put(direction, usual)
				}
			})
			s.Surprise = Certain
			s.Doubt = fmt.Sprintf("a link around %s for %s", relay, human.List(group, 3))
			break
		}
	}
}

// groupsWithout returns the connected groups of the remaining nodes, the largest first.
func groupsWithout(gone []string, neighbours map[string][]string) (groups [][]string) {
	seen := map[string]bool{}
	for _, id := range gone {
		seen[id] = true
	}
	for _, id := range slices.Sorted(maps.Keys(neighbours)) {
		if seen[id] {
			continue
		}
		seen[id] = true
		group := []string{id}
		for i := 0; i < len(group); i++ {
			for _, next := range neighbours[group[i]] {
				if !seen[next] {
					seen[next] = true
					group = append(group, next)
				}
			}
		}
		groups = append(groups, group)
	}
	slices.SortStableFunc(groups, func(a, b []string) int { return cmp.Compare(len(b), len(a)) })
	return groups
}
