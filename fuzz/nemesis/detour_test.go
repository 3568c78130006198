package nemesis

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

func TestWhatADetourAvoids(t *testing.T) {
	onLink := func(keys string) string { return `fault=[{ links = ["n2->n3"], at = "1s", ` + keys + ` }]` }
	for set, cuttable := range map[string]int{
		`topology.kind=line`: 0,
		`routing.max_hops=1`: 4,
		`links=[{ between = ["n2", "n3"], loss = "99%" }]`:     4,
		`links=[{ between = ["n2", "n3"], loss = "100%" }]`:    0,
		`links=[{ between = ["n2", "n3"], corrupt = "100%" }]`: 0,
		`node=[{ id = "n2", start = "1s" }]`:                   4,
		`node=[{ id = "n2", start = "9s" }]`:                   2,

		onLink(`kind = "link_down", until = "6s"`):                  4,
		onLink(`kind = "link_down", until = "7s"`):                  0,
		onLink(`kind = "link_down", until = "2s", every = "2s"`):    0,
		onLink(`kind = "flap", mean_up = "1s", mean_down = "1s"`):   0,
		onLink(`kind = "clog", delay = "1s"`):                       4,
		onLink(`kind = "link_set", set = { loss = "50%" }`):         4,
		onLink(`kind = "link_set", set = { loss = "100%" }`):        0,
		onLink(`kind = "link_set", set = { bandwidth = "0bit/s" }`): 0,

		`fault=[{ kind = "crash", nodes = { random = 1 }, at = "9s" }]`: 0,
		`fault=[{ kind = "crash", nodes = "n2", at = "10s" }]`:          4,
		`fault=[{ kind = "partition", mode = "halves", at = "1s" }]`:    0,
	} {
		t.Run(set, func(t *testing.T) {
			g := generatorOf(t, cutRing(t, set), 1)
			assert.Len(t, g.cuttable(g.base), cuttable)
		})
	}
}

const matrixNodes = 8

// matrix says whether one node has a link, or a path, to another.
type matrix [matrixNodes][matrixNodes]bool

// paths returns the transitive closure, by Warshall's algorithm. No path leads through an avoided node.
func (m matrix) paths(avoid map[sim.NodeID]bool) matrix {
	for via := range m {
		for from := range m {
			for to := range m {
				isRelayed := !avoid[sim.NodeID(via)] && m[from][via] && m[via][to]
				m[from][to] = m[from][to] || isRelayed || from == to
			}
		}
	}
	return m
}

func (m matrix) twoWay() (both matrix) {
	for from := range m {
		for to := range m {
			both[from][to] = m[from][to] && m[to][from]
		}
	}
	return both
}

// linksAtEnd returns the links that the generated faults leave.
func linksAtEnd(mesh *scenarios.Mesh, faults []schema.Fault) (m matrix) {
	for _, l := range mesh.Links {
		m[l.From][l.To] = true
	}
	for _, f := range without(faults, func(f schema.Fault) bool { return f.Until != 0 }) {
		switch k := f.Kind.(type) {
		case schema.NodeCrash:
			node := mesh.Named(k.Nodes)[0]
			for other := range m {
				m[node][other], m[other][node] = false, false
			}
		case schema.LinkDown:
			links, _ := mesh.Resolve(k.Links)
			for _, l := range links {
				m[l.From][l.To] = false
			}
		case schema.Partition:
			from, to := mesh.Named(k.Groups[0])[0], mesh.Named(k.Groups[1])[0]
			m[from][to], m[to][from] = false, m[to][from] && k.OneWay
		}
	}
	return m
}

// randomMesh has one-way links, a mute node and an adversary. With an odd seed, its links are radios.
func randomMesh(t *testing.T, seed sim.Seed) *schema.Scenario {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	var links []string
	for a := range matrixNodes {
		for b := range a {
			switch random.IntN(8) {
			case 0:
				links = append(links, fmt.Sprintf(`{ from = "n%d", to = "n%d" }`, a, b))
			case 1, 2, 3, 4:
				links = append(links, fmt.Sprintf(`{ between = ["n%d", "n%d"] }`, a, b))
			}
		}
	}
	set := []string{
		fmt.Sprintf(`topology={ kind = "links", nodes = %d }`, matrixNodes),
		"links=[" + strings.Join(links, ", ") + "]",
		`node=[{ id = "n0", role = "mute" }]`,
		`adversary=[{ behaviour = "blackhole", nodes = { random = 1 } }]`,
		`fuzz={ kinds = ["permanent_cut", "permanent_crash", "oneway_link", "pause"], max_down = 2 }`,
	}
	if seed%2 == 1 {
		set = append(set, "radio.preset=wifi")
	}
	return cutRing(t, set...)
}

func TestACutNeverDisconnectsTheMesh(t *testing.T) {
	cutsMade, refused := 0, 0
	for seed := range sim.Seed(40) {
		g := generatorOf(t, randomMesh(t, seed), seed)
		s := g.Schedule()
		mesh, err := topology.New(s)
		require.NoError(t, err)
		avoid := map[sim.NodeID]bool{mesh.Named([]string{"n0"})[0]: true, mesh.Named([]string{schema.Adversaries})[0]: true}
		before := linksAtEnd(mesh, s.Faults)

		var want, got []part
		for _, pair := range mesh.Pairs() {
			others := before
			others[pair.From][pair.To] = false
			if others.twoWay().paths(avoid)[pair.From][pair.To] {
				want = append(want, linkPart(pair.From, pair.To))
			} else if before[pair.From][pair.To] {
				refused++
			}
		}
		for _, p := range g.cuttable(s) {
			got = append(got, p.part())
		}
		require.Equal(t, want, got, "seed %d", seed)
		if len(want) == 0 {
			continue
		}

		after := linksAtEnd(mesh, g.CutBusyLink(s, nil).Faults)
		assert.NotEqual(t, before, after, "seed %d", seed)
		assert.Equal(t, before.paths(avoid), after.paths(avoid), "seed %d", seed)
		assert.Equal(t, before.twoWay().paths(avoid), after.twoWay().paths(avoid), "seed %d", seed)
		cutsMade++
	}
	assert.Greater(t, cutsMade, 20)
	assert.Greater(t, refused, 20)
}
