package earliest

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
)

const horizon = 12

// somePlan generates links with small times, so that many paths tie.
func somePlan(t *rapid.T) (nodes int, links []Link) {
	nodes = rapid.IntRange(2, 7).Draw(t, "nodes")
	random := sim.Seed(rapid.Uint64().Draw(t, "seed")).Stream("test")
	var n uint64
	below := func(limit uint64) uint64 { n++; return random.Draw(sim.Key{N: n}, 0) % limit }
	for from := range sim.NodeID(nodes) {
		for to := range sim.NodeID(nodes) {
			if from == to || below(5) < 2 {
				continue
			}
			l := Link{From: from, To: to, Latency: time.Duration(below(3))}
			for at := clock.Time(below(horizon + 2)); at < horizon; {
				end := at + 1 + clock.Time(below(3))
				l.Contacts = append(l.Contacts, Contact{at, end})
				at = end + 1 + clock.Time(below(horizon))
			}
			links = append(links, l)
		}
	}
	return nodes, links
}

// allPaths tries every contact on every simple path.
func allPaths(links []Link, q Query, visited []sim.NodeID, sofar Path) (all []Path) {
	at := visited[len(visited)-1]
	if at == q.To && sofar.Hops > 0 {
		return []Path{sofar}
	}
	for _, l := range links {
		if l.From != at || slices.Contains(visited, l.To) || sofar.Hops == q.MaxHops || q.Avoid != nil && q.Avoid(l.To) {
			continue
		}
		contacts := l.Contacts
		if contacts == nil {
			contacts = []Contact{{0, clock.Never}}
		}
		for _, c := range contacts {
			p := sofar
			leaves := max(p.Arrival, c.Start)
			sent := q.Send(&l, c, leaves)
			if p.Hops++; p.Hops == 1 {
				p.Next, p.Contact, p.Sent = l.To, c, sent
			}
			if leaves < c.End && sent <= c.End {
				p.Arrival = sent + clock.Time(l.Latency)
				all = append(all, allPaths(links, q, append(visited, l.To), p)...)
			}
		}
	}
	return all
}

func TestFindAgainstAllPaths(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes, links := somePlan(t)
		ranking := rapid.SampledFrom([]sim.Ranking{{}, sim.Seed(1).Ranking([]string{"a", "b", "c", "d", "e", "f", "g"})}).Draw(t, "ranking")
		plan := NewPlan(nodes, slices.Clone(links), ranking)
		q := Query{At: clock.Time(rapid.IntRange(0, horizon).Draw(t, "at")), MaxHops: nodes - rapid.IntRange(0, nodes).Draw(t, "fewer hops")}
		avoided := sim.NodeID(rapid.IntRange(-1, 2*nodes).Draw(t, "avoided"))
		q.Avoid = func(id sim.NodeID) bool { return id == avoided }
		takes := clock.Time(rapid.IntRange(0, 3).Draw(t, "transmission time"))
		q.Send = func(_ *Link, _ Contact, start clock.Time) clock.Time { return start + takes }
		for q.From = range sim.NodeID(nodes) {
			for q.To = range sim.NodeID(nodes) {
				all := allPaths(links, q, []sim.NodeID{q.From}, Path{Arrival: q.At})
				got, ok := plan.Find(q)
				require.Equal(t, len(all) > 0, ok, "%d to %d", q.From, q.To)
				if ok {
					require.Equal(t, slices.MinFunc(all, func(a, b Path) int {
						return cmp.Or(cmp.Compare(a.Arrival, b.Arrival), cmp.Compare(a.Hops, b.Hops),
							ranking.Of(q.From).Compare(a.Next, b.Next), cmp.Compare(a.Contact.Start, b.Contact.Start))
					}), got, "%d to %d", q.From, q.To)
				}
			}
		}
	})
}

func TestLastDeparturesAgainstFind(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes, links := somePlan(t)
		plan := NewPlan(nodes, links, sim.Ranking{})
		deadline := clock.Time(rapid.IntRange(0, 2*horizon).Draw(t, "deadline"))
		last := plan.LastDepartures(0, deadline)
		for from := sim.NodeID(1); int(from) < nodes; from++ {
			for at := range deadline + 2 {
				path, ok := plan.Find(Query{From: from, At: at, MaxHops: nodes})
				require.Equal(t, ok && path.Arrival <= deadline, at <= last[from], "from %d at %d", from, at)
			}
		}
	})
}

// BenchmarkFind searches a ring whose links take turns. The time per search must barely depend on
// the number of contacts.
func BenchmarkFind(b *testing.B) {
	const nodes = 50
	for _, c := range []struct {
		name     string
		contacts clock.Time
	}{{"100", 100}, {"10000", 10_000}} {
		var links []Link
		for i := range sim.NodeID(nodes) {
			l := Link{From: i, To: (i + 1) % nodes, Latency: 1}
			for k := range c.contacts {
				start := 10*k + 5*clock.Time(i%2)
				l.Contacts = append(l.Contacts, Contact{start, start + 2})
			}
			links = append(links, l)
		}
		plan := NewPlan(nodes, links, sim.Ranking{})
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				plan.Find(Query{To: nodes - 1, At: 5 * c.contacts, MaxHops: nodes})
			}
		})
	}
}
