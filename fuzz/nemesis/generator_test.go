package nemesis

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

func mustLoad(t *testing.T, text string) *schema.Scenario {
	s, err := load.Bytes([]byte("version = 5\nduration = \"10s\"\n"+text), "s.toml")
	require.NoError(t, err)
	return s
}

// generate returns a schedule with several layers of aimed faults.
func generate(t *testing.T, s *schema.Scenario) (*Generator, *schema.Scenario) {
	g, err := NewGenerator(s)
	require.NoError(t, err)
	if s = g.Schedule(); s.Seed%2 == 1 {
		s = cmp.Or(g.Sustained(), s)
	}
	for range 4 {
		node, at := pick(g, g.mesh.Primary()), time.Duration(g.Int64N(int64(s.Duration)))
		if next := g.Aim(s, at, node, pick(g, g.mesh.Primary())); next != nil {
			s = next
		}
		if next := g.Restart(s, node, at, at+time.Second); next != nil {
			s = next
		}
	}
	return g, s
}

func TestEveryKindHasARow(t *testing.T) {
	var names []string
	for _, k := range kinds {
		names = append(names, k.name)
	}
	all, err := schema.FuzzKinds(nil)
	require.NoError(t, err)
	assert.ElementsMatch(t, append(all, "permanent_crash", "permanent_cut", "disk"), names)

	field, _ := reflect.TypeFor[schema.Fuzz]().FieldByName("Kinds")
	documented := regexp.MustCompile(`: ([^.]*)\.`).FindStringSubmatch(field.Tag.Get("doc"))
	require.NotNil(t, documented)
	assert.ElementsMatch(t, names, strings.Split(documented[1], ", "), "the doc tag of schema.Fuzz.Kinds")
}

// The scenario's own faults take up to two nodes down. The events of a run show which nodes are down.
func TestFaultsRespectTheModel(t *testing.T) {
	testsize.FullOnly(t)
	base := mustLoad(t, `topology = { kind = "full", nodes = 6 }
node = [{ id = "n4", start = "1s" }]
fuzz = { max_down = 2, spare = ["n5"] }
fault = [
  { name = "fuzz1", kind = "crash", nodes = "n0", at = "1500ms", until = "2s", every = "1s" },
  { kind = "churn", nodes = "n1", mean_up = "1s", mean_down = "1s", at = "0s" },
]`)
	seen, most := map[string]bool{}, 0
	for seed := range sim.Seed(60) {
		g, s := generate(t, base.WithSeed(seed))
		paused := map[string]string{} // node by fault
		for _, f := range s.Faults[2:] {
			seen[g.KindOf(f.Name)] = true
			assert.True(t, 0 < f.Until && f.Until <= 6*time.Second, "%+v", f)
			assert.NotContains(t, fmt.Sprint(f.Kind), "n5")
			if pause, ok := f.Kind.(schema.Pause); ok {
				paused[f.Name] = pause.Nodes[0]
			}
		}
		recording := &analysis.Recording{}
		_, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{recording}})
		require.NoError(t, err)
		down := map[string]string{"n4": "n4"} // node by itself, or by its pause
		for i, e := range recording.Events {
			switch node := fmt.Sprintf("n%d", e.Node); {
			case e.Kind == trace.NodeDown:
				down[node] = node
			case e.Kind == trace.NodeUp:
				delete(down, node)
			case e.Kind == trace.FaultBegin && paused[e.Name] != "":
				down[e.Name] = paused[e.Name]
			case e.Kind == trace.FaultEnd:
				delete(down, e.Name)
			}
			if i+1 < len(recording.Events) && recording.Events[i+1].T > e.T {
				nodes := map[string]bool{}
				for _, node := range down {
					nodes[node] = true
				}
				most = max(most, len(nodes))
			}
		}
	}
	assert.Equal(t, 2, most)
	omitted := func(k kind) bool { return k.needsHosts || k.needsDisks || k.permanent || k.name == "duplicate" }
	assert.Len(t, seen, len(without(kinds, omitted)))
}

func TestOnlyTheChosenKinds(t *testing.T) {
	base := mustLoad(t, `topology = { kind = "ring", nodes = 4 }`+"\nfuzz.kinds = [\"partition\", \"delay\"]")
	seen, alone := map[string]bool{}, 0
	for seed := range sim.Seed(30) {
		g, s := generate(t, base.WithSeed(seed))
		for _, f := range s.Faults {
			seen[g.KindOf(f.Name)] = true
		}
		if len(g.enabled) == 1 {
			alone++
		}
	}
	assert.Equal(t, map[string]bool{"partition_twoway": true, "partition_oneway": true, "delay": true}, seen)
	assert.Positive(t, alone, "some seeds use a single kind")
}

// The generator drops a schedule that is invalid, so each kind must be seen to survive.
func TestEveryKindIsValidOnOddMeshes(t *testing.T) {
	for _, mesh := range []string{
		`topology = { kind = "line", nodes = 2 }`,
		`topology.kind = "links"` + "\n" + `links = [{ from = "a-b", to = "c" }, { from = "c", to = "a" }]`,
		`topology = { kind = "star", nodes = 4 }` + "\n" + `link = { bandwidth = "1Mbit/s", burst_loss = { p = "1%", r = "50%" } }`,
	} {
		for _, k := range without(kinds, func(k kind) bool { return k.needsHosts || k.needsDisks || k.name == permanentCut }) { // no link has a detour
			_, s := generate(t, mustLoad(t, fmt.Sprintf("%s\nfuzz.kinds = [%q]", mesh, k.name)))
			assert.NotEmpty(t, s.Faults, "%s on %s", k.name, mesh)
			_, err := load.Bytes(s.TOML(), "again.toml")
			assert.NoError(t, err)
		}
	}
}

func TestViolations(t *testing.T) {
	for faults, want := range map[string]string{
		`{ kind = "crash", nodes = "n0", at = "1s", until = "6s" }`:                                                            "",
		`{ kind = "crash", nodes = "n0", at = "1s", until = "7s" }`:                                                            "{f1 heal_by}",
		`{ kind = "crash", nodes = "n0", lose = "identity", at = "1s", until = "2s" }`:                                         "{f1 kinds}",
		`{ kind = "link_down", links = "n0-n1", at = "1s" }`:                                                                   "{f1 heal_by}",
		`{ kind = "clog", links = "n0-n1", delay = "2s", at = "1s", until = "5s" }`:                                            "{f1 heal_by}",
		`{ kind = "crash", nodes = "n0", at = "1s", until = "3s" }, { kind = "pause", nodes = "n1", at = "2s", until = "4s" }`: "{f1 max_down} {f2 max_down}",
		`{ kind = "crash", nodes = "n0", at = "1s", until = "3s" }, { kind = "pause", nodes = "n0", at = "2s", until = "4s" }`: "",
		`{ kind = "crash", nodes = "n0", at = "1s", until = "2s" }, { kind = "pause", nodes = "n1", at = "2s", until = "4s" }`: "",
	} {
		m, err := NewModel(mustLoad(t, `topology = { kind = "full", nodes = 3 }`+"\nfault = ["+faults+"]"))
		require.NoError(t, err)
		assert.Equal(t, "["+want+"]", fmt.Sprint(m.Violations()), faults)
	}
}

func TestFaultsFallInsideTheMeasuredWindow(t *testing.T) {
	for settings, window := range map[string][2]time.Duration{
		`measure.warmup = "2s"` + "\n" + `fuzz.heal_by = "2s"`:   {0, 2 * time.Second},
		`measure = { warmup = "5s", drain = "5s" }`:              {0, 6 * time.Second},
		`measure.drain = "10s"`:                                  {0, 6 * time.Second},
		`measure.warmup = "7s"`:                                  {7 * time.Second, 8800 * time.Millisecond},
		`measure = { warmup = "1s", drain = "4s" }`:              {time.Second, 4 * time.Second},
		`measure.drain = "5s"` + "\n" + `fuzz.heal_by = "9s"`:    {0, 5 * time.Second},
		`measure.warmup = "2s"` + "\n" + `fuzz.heal_by = "2.5s"`: {2 * time.Second, 2500 * time.Millisecond},
	} {
		base := mustLoad(t, `topology = { kind = "ring", nodes = 4 }`+"\n"+settings)
		first, last := base.Duration, time.Duration(0)
		for seed := range sim.Seed(20) {
			_, s := generate(t, base.WithSeed(seed))
			for _, f := range s.Faults {
				first, last = min(first, f.At), max(last, f.Until)
			}
		}
		assert.GreaterOrEqual(t, first, window[0], settings)
		assert.Equal(t, window[1], last, settings)
	}
}

func TestSustainedFaultsRecurWithFewKinds(t *testing.T) {
	base, total := mustLoad(t, `topology = { kind = "full", nodes = 3 }`), 0
	for seed := range sim.Seed(30) {
		g, err := NewGenerator(base.WithSeed(seed))
		require.NoError(t, err)
		s, used := cmp.Or(g.Sustained(), base), map[string]bool{}
		for _, f := range s.Faults {
			used[g.KindOf(f.Name)] = true
		}
		assert.LessOrEqual(t, len(used), 3)
		total += len(s.Faults)
	}
	assert.Greater(t, total, 30*15)
}

func TestPermanentCrashesLeaveAMajority(t *testing.T) {
	for seed := range sim.Seed(10) {
		_, s := generate(t, mustLoad(t, "topology = { kind = 'full', nodes = 5 }\nfuzz.kinds = ['permanent_crash']").WithSeed(seed))
		down := map[string]bool{}
		for _, f := range s.Faults {
			assert.Zero(t, f.Until)
			down[f.Kind.(schema.NodeCrash).Nodes[0]] = true
		}
		assert.Contains(t, []int{1, 2}, len(down))
	}
}

func TestClientsAndUpgrades(t *testing.T) {
	s := mustLoad(t, `topology = { kind = "full", nodes = 5 }
node_defaults.command = ["old"]
node = [{ id = "n3", client = {}, start = "9s" }, { id = "n4", client = {} }]
fault = [{ kind = "crash", how = "term", nodes = ["n0"], at = "1s", until = "3s", command = ["new"] }]`)
	for include, want := range map[bool]int{false: 3, true: 5} {
		s.Fuzz = &schema.Fuzz{Kinds: []string{"crash", "disk"}, CrashClients: include}
		hit := map[sim.NodeID]bool{}
		for seed := range sim.Seed(20) {
			g, faulty := generate(t, s.WithSeed(seed))
			assert.Equal(t, s.Faults[0], faulty.Faults[0])
			for _, f := range faulty.Faults[1:] {
				on, _ := g.mesh.Targets(f.Kind)
				node := on.Nodes[0]
				hit[node] = true
				if is[schema.NodeCrash](f.Kind) && (node == 1 || node == 2) {
					assert.True(t, f.Until <= time.Second || f.At >= 3*time.Second, "two of three servers are down")
				}
			}
			assert.Empty(t, g.late, "a late client would prevent all crashes")
		}
		assert.Len(t, hit, want)
	}
}

// A clock jump must not hit an adversary that acts in true time, whichever node the seed makes one.
func TestFaultsKeepTheScenarioValid(t *testing.T) {
	base := mustLoad(t, `topology = { kind = "full", nodes = 3 }
adversary = [{ nodes = { random = 1 }, behaviour = "blackhole", at = "3s" }]
fuzz.kinds = ["clock_jump"]`)
	generated := 0
	for seed := range sim.Seed(20) {
		_, s := generate(t, base.WithSeed(seed))
		_, err := run.Validate(s)
		require.NoError(t, err, "seed %d", seed)
		generated += len(s.Faults)
	}
	assert.Positive(t, generated)
}
