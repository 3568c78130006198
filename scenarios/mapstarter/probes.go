package mapstarter

import (
	"maps"
	"slices"
	"strings"

	"meshsim/scenarios"
)

const timingSources = 3 // so that one is left after a pair of crashes

// hop is one direction of a link. Parallel links are different hops.
type hop struct {
	from, to string
	number   int // see Mesh.NumberInUse
}

// link returns the same value for both directions.
func (h hop) link() hop { return hop{min(h.from, h.to), max(h.from, h.to), h.number} }

// coverage has, for each node, the hops that its probes can cross.
type coverage map[string]map[hop]bool

func (c coverage) mark(node string, h hop) {
	if c[node] == nil {
		c[node] = map[hop]bool{}
	}
	c[node][h] = true
}

// add records the routes of a survey by their source. Those of one node form a tree, so their last hops include all the others.
func (c coverage) add(s *survey) {
	for _, r := range s.routes {
		if r.hops > 0 {
			c.mark(r.from, r.last)
		}
	}
}

// complete adds a few nodes to the chosen ones, until they cover every hop and number atLeast. Each adds the most to those before it.
func (c coverage) complete(chosen, nodes []string, atLeast int) []string {
	covered := map[hop]bool{}
	for _, node := range chosen {
		maps.Copy(covered, c[node])
	}
	gain := func(node string) (n int) {
		for h := range c[node] {
			if !covered[h] {
				n++
			}
		}
		return n
	}
	for rest := slices.Clone(nodes); len(rest) > 0; {
		best := slices.MaxFunc(rest, func(a, b string) int { return gain(a) - gain(b) })
		if gain(best) == 0 && len(chosen) >= atLeast {
			break
		}
		maps.Copy(covered, c[best])
		chosen = append(chosen, best)
		rest = slices.DeleteFunc(rest, func(node string) bool { return node == best })
	}
	return chosen
}

// Sample has the nodes that send probes to all others.
type Sample struct {
	Covering []string // their routes cross every link that carries one
	Timing   []string // those of them that also time the failover

	// TimingIDs is Timing as a list in an expression.
	TimingIDs string
}

// newSample returns nil if all nodes should send probes. A sample can miss links that are added later, which is
// only worth it if it spares more than half of the nodes.
func newSample(m *scenarios.Mesh, c coverage) *Sample {
	ids := c.complete(nil, m.IDs(), timingSources)
	needsEscape := func(id string) bool { return strings.ContainsAny(id, `'"\`) }
	if 2*len(ids) >= len(m.Nodes) || checkNames(m, ids...) != nil || slices.ContainsFunc(ids, needsEscape) {
		return nil
	}
	var names []string
	for _, id := range ids {
		names = append(names, nameOf(m, id))
	}
	return &Sample{Covering: names, Timing: names[:timingSources], TimingIDs: "['" + strings.Join(ids[:timingSources], "', '") + "']"}
}
