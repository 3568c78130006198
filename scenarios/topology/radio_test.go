package topology_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// wpan has a link budget of 106.58 dB.
const wpan = "[radio]\npreset = \"ieee802154\"\n"

func between(a, b, keys string) string {
	return fmt.Sprintf("[[links]]\nbetween = [%q, %q]\n%s\n", a, b, keys)
}

func TestWhoHearsWhom(t *testing.T) {
	a, near, far := nodeAt("a", "0m", "0m"), nodeAt("b", "100m", "0m"), nodeAt("b", "100.001m", "0m")
	for _, c := range []struct{ name, text, want string }{
		{"at the range", field + wpan + a + near, "a>b b>a"},
		{"beyond it", field + wpan + a + far, ""},
		{"power works one way", field + wpan + a + far + `power = "0.001dBm"`, "b>a"},
		{"gain works both ways", field + wpan + a + far + `gain = "0.001dB"`, "a>b b>a"},
		{"loss_1m", "[topology]\nkind = \"field\"\n" + wpan + "loss_1m = \"46.579dB\"\n" + a + near + nodeAt("c", "-100.1m", "0m"), "a>b b>a"},
		{"on Earth", field + wpan + nodeOnEarth("a", 0, 0) + nodeOnEarth("b", 0.001, 0) + `power = "2dBm"`, "b>a"},
		{"no radio", field + wpan + a + near + "radio = false", ""},
		{"path_loss creates", field + wpan + a + far + between("a", "b", `path_loss = "106.58dB"`), "a>b b>a"},
		{"path_loss removes", field + wpan + a + near + between("a", "b", `path_loss = "106.581dB"`), ""},
		{"path_loss one way", field + wpan + a + near + "[[links]]\nfrom = \"a\"\nto = \"b\"\npath_loss = \"200dB\"", "b>a"},
		{"other keys create nothing", field + wpan + a + far + between("a", "b", `loss = "1%"`), ""},
		{"wire", field + wpan + a + far + "radio = false\n" + between("a", "b", "wired = true"), "a>b b>a"},
		{"line", scenariotest.Line("3") + wpan + "[[node]]\nid = \"n0\"\npower = \"-7dBm\"", "n1>n0 n1>n2 n2>n1"},
	} {
		assert.Equal(t, c.want, scenariotest.Arrows(scenariotest.Mesh(t, c.text+"\n")), c.name)
	}
}

// unevenRadios has every key that changes levels.
const unevenRadios = "[topology]\nkind = \"field\"\nrange = \"100m\"\nnodes = 24\narea = \"500m\"\n" + wpan + "shadowing = \"6dB\"\nexponent = 2.5\n" +
	"[[node]]\nid = \"n1\"\npower = \"9dBm\"\n[[node]]\nid = \"n2\"\ngain = \"5dB\"\n[[node]]\nid = \"n3\"\npower = \"-9dBm\"\n" +
	"[[links]]\nbetween = [\"n4\", \"n5\"]\nwired = true\nlatency = \"3ms\"\n[[links]]\nbetween = [\"n6\", \"n7\"]\npath_loss = \"70dB\"\nloss = \"5%\"\n"

// The reference computes the level of every pair from its positions, with package math.
func TestLinksAndLevelsFollowTheFormula(t *testing.T) {
	for _, movement := range []string{"", sprint} {
		s := scenariotest.MustParse(t, unevenRadios+movement)
		for at := time.Duration(0); at < s.Duration; at += 3 * time.Second {
			m, err := topology.MeshAt(s, at)
			require.NoError(t, err)
			oneWay := 0
			for i := range len(m.Nodes) * len(m.Nodes) {
				from, to := sim.NodeID(i/len(m.Nodes)), sim.NodeID(i%len(m.Nodes))
				a, b, l := &m.Nodes[from], &m.Nodes[to], m.Link(from, to)
				pair := min(a.Key, b.Key) + "-" + max(a.Key, b.Key)
				if pair == "n4-n5" {
					assert.False(t, l.Radio)
				}
				if from == to || pair == "n4-n5" {
					continue
				}
				ax, ay := m.Tracks[from].At(clock.Time(at))
				bx, by := m.Tracks[to].At(clock.Time(at))
				shadow := 6 * min(max(sim.Normal(s.Seed.Stream("radio/"+pair+"/shadow").Draw(sim.Key{}, 0)), -3), 3)
				loss := 106.58 + 25*math.Log10(max(1, math.Hypot(float64(ax-bx), float64(ay-by))/1e6)/100) + shadow
				if pair == "n6-n7" {
					loss = 70
				}
				gains := map[string]float64{"n2": 5}
				level := map[string]float64{"n1": 9, "n3": -9}[a.ID] + gains[a.ID] + gains[b.ID] - loss
				if math.Abs(level+106.58) > 0.002 {
					require.Equal(t, level > -106.58, l != nil, "%s->%s at %v", a.ID, b.ID, at)
				}
				if l != nil {
					require.InDelta(t, level, float64(m.Level(l, clock.Time(at)))/float64(radio.DB), 0.002)
					if !m.TwoWay(l) {
						oneWay++
					}
				}
			}
			assert.Positive(t, oneWay)
		}
	}
}

func TestChangedRadiosGetNewLinks(t *testing.T) {
	s := scenariotest.MustParse(t, field+wpan+nodeAt("a", "0m", "0m")+"power = \"1dBm\"\n"+nodeAt("b", "105m", "0m")+"power = \"0dBm\"\n")
	s.Nodes[0].Power, s.Nodes[1].Power = s.Nodes[1].Power, s.Nodes[0].Power // the greatest range stays the same
	m, err := topology.New(s)
	require.NoError(t, err)
	assert.Equal(t, "b>a", scenariotest.Arrows(m))
}

func TestRadiosWrittenOut(t *testing.T) {
	s := scenariotest.MustParse(t, unevenRadios+"[link]\nlatency = \"2ms\"\ncorrupt = \"1%\"\n"+gossips)
	x, err := edit.Explicit(s)
	require.NoError(t, err)
	x, err = load.Bytes(x.TOML(), "x.toml")
	require.NoError(t, err)
	assert.Equal(t, digestOf(t, s), digestOf(t, x))
	assert.NotContains(t, scenariotest.Warnings(x), "no effect")

	moving := scenariotest.MustParse(t, unevenRadios+sprint)
	_, planned := edit.ExplicitPlan(moving)
	_, err = edit.Explicit(moving)
	assert.False(t, planned, "a plan has no levels")
	assert.Error(t, err)
}

func TestRandomLinksOfWiredFaultsAreWires(t *testing.T) {
	s := scenariotest.MustParse(t, unevenRadios+"[[fault]]\nkind = \"hold\"\nat = \"1s\"\nlinks = { random = 1 }\n")
	drawn, err := assemble.Resolved(s)
	require.NoError(t, err)
	assert.Equal(t, schema.Hold{Links: schema.LinkSet{"n4<->n5"}}, drawn.Faults[0].Kind)
}

func BenchmarkRadioField(b *testing.B) {
	text := "version = 5\nduration = \"1h\"\n" + strings.NewReplacer("24", "1000", "500m", "2km").Replace(unevenRadios) + gossips
	for b.Loop() {
		_, err := load.Bytes([]byte(text), "x.toml")
		require.NoError(b, err)
	}
}

func TestOneStrongRadioInALargeFieldIsRefused(t *testing.T) {
	testsize.FullOnly(t)
	_, err := scenariotest.Parse(`topology = { kind = "field", nodes = 11000, area = "200km", range = "1km" }
node = [{ id = "n0", power = "80dBm" }]
` + wpan)
	assert.ErrorContains(t, err, "more than 50000000 pairs of nodes are about that close")
}
