package campaign_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain/fixes"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

var (
	breakCount = flag.Int("breaks", testsize.Pick(10, 12), "the number of breaks that TestSabotage scores")
	breakSeed  = flag.Uint64("breaks.seed", 1, "the seed of those breaks")
)

// sabotage is a known change to a passing scenario.
type sabotage struct {
	broken     *schema.Scenario // nil if the change is invalid
	kind, name string           // of the cause that blame should report
	undo       func(*schema.Scenario)
}

func oneOf[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

// withEntry appends an entry of a random kind from the schema's table K. The header has a verb for the kind's name.
func withEntry[K any](r *rand.Rand, s *schema.Scenario, header string) (broken *schema.Scenario, kind string) {
	m, _ := topology.New(s) // it has run
	node := schema.Quote(oneOf(r, m.IDs()))
	long := schema.Quote((s.Duration / 4).String())
	values := map[string]string{
		"nodes": node, "targets": schema.Quote(oneOf(r, m.IDs())), "groups": `[[` + node + `], ["*"]]`, "links": "{ random = 1 }",
		"set": `{ loss = "60%" }`, "share": `"60%"`, "rate": `"5/s"`, "count": "2",
		"delay": long, "by": long, "longest": long, "mean_up": long, "mean_down": long,
	}
	row := oneOf(r, schema.Kinds[reflect.TypeFor[K]()])
	text := string(s.TOML()) + strings.ReplaceAll(fmt.Sprintf(header, row.Name), "NODE", node)
	for _, f := range schema.Schemas[reflect.TypeOf(row.Zero)].Fields {
		if v, ok := values[f.Key]; ok {
			text += f.Key + " = " + v + "\n"
		}
	}
	broken, err := load.Bytes([]byte(text), "broken.toml", schema.WithFiles(s.Files))
	if err != nil {
		return nil, row.Name
	}
	return broken, row.Name
}

func addFault(r *rand.Rand, s *schema.Scenario) sabotage {
	at := s.Duration / schema.Duration(2+r.IntN(20))
	header := fmt.Sprintf("[[fault]]\nname = \"added\"\nat = %q\nuntil = %q\n", at, at+s.Duration/2)
	broken, _ := withEntry[schema.FaultKind](r, s, header+"kind = %q\n")
	return sabotage{broken, "fault", "added", func(s *schema.Scenario) {
		s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return f.Name == "added" })
	}}
}

func addAdversary(r *rand.Rand, s *schema.Scenario) sabotage {
	broken, kind := withEntry[schema.AdversaryKind](r, s, "[[adversary]]\nnodes = NODE\nbehaviour = %q\n")
	added := func(a schema.Adversary) bool { return schema.KindName(a.Behaviour) == kind }
	if slices.ContainsFunc(s.Adversaries, added) {
		return sabotage{}
	}
	return sabotage{broken, "adversary", kind, func(s *schema.Scenario) { s.Adversaries = slices.DeleteFunc(s.Adversaries, added) }}
}

func changeSetting(r *rand.Rand, s *schema.Scenario) sabotage {
	k := oneOf(r, fixes.Settings(s))
	values, old := k.Alternatives(), reflect.Indirect(k.Value)
	if !old.IsValid() || strings.Contains(k.Key, "[") { // undo could not find an entry after shrinking
		return sabotage{}
	}
	if v, ok := k.Scaled(oneOf(r, []float64{0.03, 0.3, 7, 50})); ok { // not the factors that the search tries
		values = append(values, v)
	}
	switch v := old.Interface().(type) {
	case schema.Ratio:
		values = append(values, reflect.ValueOf(schema.Ratio(sim.One/5*2)))
	case bool:
		values = append(values, reflect.ValueOf(!v))
	}
	if len(values) == 0 {
		return sabotage{}
	}
	broken := s.Clone()
	k.Set(broken, oneOf(r, values))
	return sabotage{broken, "setting", k.Key, func(s *schema.Scenario) { k.Set(s, old) }}
}

// smallVerdict returns the verdict of a valid scenario with at most this many events, or else "".
func smallVerdict(s *schema.Scenario, events int) string {
	left := countdown(events)
	r, err := run.Run(s, scenarios.Options{OutcomeOnly: true, Sinks: []trace.Sink{&left}, Stop: func() bool { return left < 0 }})
	if err != nil || r.Interrupted {
		return ""
	}
	return r.Verdict
}

type countdown int

func (n *countdown) Emit(*trace.Event) { *n-- }

func smallBuiltIns(t *testing.T) (all []*schema.Scenario) {
	for _, entry := range load.Library() {
		text, err := load.Builtin(entry.Name)
		require.NoError(t, err)
		s, err := load.Bytes(text, entry.Name)
		if err == nil && smallVerdict(s, 5000) == scenarios.Passed { // some need other files
			all = append(all, s)
		}
	}
	require.Greater(t, len(all), 20)
	return all
}

// TestSabotage breaks passing scenarios in known ways. The cause should name the break,
// and undoing the break should repair the shrunk scenario. It plants the listed mistakes, and scores random
// faults, adversaries and settings, of which 90 % must be right. For more of those, run
//
//	go test -tags full ./scenarios/campaign -run Sabotage/random -v -breaks 45 -breaks.seed N
func TestSabotage(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	t.Run("random", judgeRandomBreaks)
	for _, m := range mistakes {
		t.Run("mistake/"+m.file+"/"+m.key, func(t *testing.T) {
			testsize.OneIn(t, 3)
			m.judge(t)
		})
	}
}

// judgeRandomBreaks allows blame one other cause besides the break.
func judgeRandomBreaks(t *testing.T) {
	r, passing := rand.New(rand.NewPCG(*breakSeed, 0)), smallBuiltIns(t)
	generators := []func(*rand.Rand, *schema.Scenario) sabotage{addFault, addAdversary, changeSetting}
	var named, repaired int
	for i := range *breakCount {
		var b sabotage
		for b.broken == nil || smallVerdict(b.broken, 20_000) != scenarios.Failed {
			b = generators[i%len(generators)](r, oneOf(r, passing))
		}
		blamed, err := campaign.Blamer{}.Blame(b.broken)
		require.NoError(t, err)
		isBreak := func(c campaign.Cause) bool { return c.Kind == b.kind && strings.Fields(c.Name)[0] == b.name }
		if len(blamed.Needed) <= 2 && slices.ContainsFunc(blamed.Needed, isBreak) {
			named++
		} else {
			t.Logf("%s, %s %s: blamed %v", b.broken.Name, b.kind, b.name, blamed.Needed)
		}
		if blamed.Repair != nil && len(blamed.Needed) > 0 {
			assert.NotEmpty(t, blamed.Repair.Set, "%s: %v", b.broken.Name, blamed.Repair)
		}
		small, err := campaign.Shrinker{}.Shrink(b.broken)
		require.NoError(t, err)
		require.Equal(t, scenarios.Failed, runWith(t, small.Scenario).Verdict)
		b.undo(small.Scenario)
		if smallVerdict(small.Scenario, 1e6) == scenarios.Passed {
			repaired++
		} else {
			t.Logf("%s, %s %s: not repaired; %v\n%s", b.broken.Name, b.kind, b.name, small.Repair, small.Scenario.TOML())
		}
	}
	t.Logf("of %d breaks in %d scenarios, %d named and %d repaired", *breakCount, len(passing), named, repaired)
	assert.GreaterOrEqual(t, 10*named, 9**breakCount)
	assert.GreaterOrEqual(t, 10*repaired, 9**breakCount)
}
