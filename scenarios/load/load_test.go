package load_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// endless is a reader that never ends; it counts what was taken.
type endless struct{ read int64 }

func (e *endless) Read(p []byte) (int, error) {
	e.read += int64(len(p))
	return len(p), nil
}

func TestWhatIsNoScenarioFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	huge := filepath.Join(dir, "huge.toml")
	f, err := os.Create(huge)
	require.NoError(t, err)
	require.NoError(t, f.Truncate(100<<20))
	require.NoError(t, f.Close())
	secret := filepath.Join(dir, "secret.toml")
	require.NoError(t, os.WriteFile(secret, nil, 0))

	for name, want := range map[string]string{
		dir:                            dir + ": is a directory; a file is needed",
		huge:                           huge + ": is too large: 104857600 bytes or more; allowed: 16 MiB",
		filepath.Join(dir, "no.toml"):  filepath.Join(dir, "no.toml") + ": there is no such file",
		"detuor":                       `detuor: no such file or built-in scenario (did you mean "detour"?)`,
		"detour.toml":                  `detour.toml: there is no such file`,
		filepath.Join(secret, "x.tml"): filepath.Join(secret, "x.tml") + ": can't be read: not a directory",
	} {
		_, err := load.File(nil, name)
		require.Error(t, err, name)
		assert.Equal(t, want, err.Error())
	}
	if os.Getuid() != 0 {
		_, err = load.File(nil, secret)
		assert.EqualError(t, err, secret+": can't be read: permission denied")
	}
}

func TestEndlessInputIsRefusedEarly(t *testing.T) {
	t.Parallel()
	input := &endless{}
	_, err := load.Reader(nil, input, "<stdin>")
	assert.EqualError(t, err, "<stdin>: is too large: 16777217 bytes or more; allowed: 16 MiB")
	assert.Less(t, input.read, int64(64<<20))
}

func TestReadErrorIsReported(t *testing.T) {
	t.Parallel()
	_, err := load.Reader(nil, io.MultiReader(strings.NewReader("version"), failing{}), "<stdin>")
	assert.EqualError(t, err, "<stdin>: can't be read: cable pulled")
}

type failing struct{}

func (failing) Read([]byte) (int, error) { return 0, errors.New("cable pulled") }

func TestBuiltIns(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	require.NotEmpty(t, load.Library())
	for _, entry := range load.Library() {
		s, err := load.File(nil, entry.Name)
		require.NoError(t, err, entry.Name)
		assert.NotEmpty(t, entry.Description, entry.Name)
		assert.Equal(t, entry.Name, s.Name)
		warnings, err := run.Validate(s)
		require.NoError(t, err)
		assert.Empty(t, warnings)
	}
}

// A file of the same name wins, a folder does not.
func TestFileBeforeBuiltIn(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{"detour": {Data: []byte(scenariotest.Ring)}, "bottleneck/x": {}}
	s, err := load.File(files, "detour")
	require.NoError(t, err)
	assert.Equal(t, schema.Ring{Nodes: 5}, s.Topology.Kind)
	s, err = load.File(files, "bottleneck")
	require.NoError(t, err)
	assert.Equal(t, "bottleneck", s.Name)
}

func TestOverrides(t *testing.T) {
	t.Parallel()
	env := func(name string) (string, bool) { return "0x10", name == "MESHSIM_SEED" }
	text := "seed = 5\n" + scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nat = \"1s\"\nlinks = [\"n0-n1\"]\n"
	loadWith := func(options ...schema.Option) *schema.Scenario {
		s, err := load.Bytes([]byte(text), "x.toml", options...)
		require.NoError(t, err)
		return s
	}
	assert.Equal(t, sim.Seed(5), loadWith().Seed)
	assert.Equal(t, sim.Seed(16), loadWith(schema.WithEnv(env)).Seed)
	assert.Equal(t, sim.Seed(7), loadWith(schema.WithEnv(env), scenarios.WithSet("seed=7")).Seed)
	assert.Equal(t, sim.Seed(9), loadWith(scenarios.WithSeed(9), scenarios.WithSet("seed=7"), schema.WithEnv(env)).Seed)

	s := loadWith(scenarios.WithSet("topology.nodes=20", "link.latency=3ms", "routing.strategy = flood", "fault[0].at=\"2s\"", "fault[0].links[0]=n3-n4",
		"measure.warmup=1s", `link.queue={}`, "link.queue=12", `node=[{id="n3", key="a"}]`))
	assert.Equal(t, schema.Ring{Nodes: 20}, s.Topology.Kind)
	assert.Equal(t, schema.Constant(3*time.Millisecond), s.Link.Latency)
	assert.Equal(t, "flood", s.Routing.Strategy)
	assert.Equal(t, 2*time.Second, s.Faults[0].At)
	assert.Equal(t, schema.LinkDown{Links: schema.LinkSet{"n3-n4"}}, s.Faults[0].Kind)
	assert.Equal(t, time.Second, s.Measure.Warmup)
	assert.Equal(t, schema.QueueSize{Unit: schema.QueueCopies, Max: 12}, s.Link.Queue)
	assert.Equal(t, "a", s.Nodes[0].Key)

	again, err := load.With(s, scenarios.WithSeed(3), scenarios.WithSet("topology.nodes=6"))
	require.NoError(t, err)
	assert.Equal(t, schema.Ring{Nodes: 6}, again.Topology.Kind)
	assert.Equal(t, sim.Seed(3), again.Seed)
	assert.Equal(t, "flood", again.Routing.Strategy)
	assert.Equal(t, schema.Ring{Nodes: 20}, s.Topology.Kind)
	_, err = load.With(s, scenarios.WithSet("duration=1ns", "fault[0].links[0]=n3-n5"))
	assert.EqualError(t, err, `--set: fault[0].links[0] = "n3-n5": is not a link of this mesh`)
	_, err = load.With(s, scenarios.WithSet("topology.kind=rong"))
	assert.EqualError(t, err, `--set: topology.kind = "rong": is not known (did you mean "ring"?); allowed: line ring star full grid torus tree random geometric small_world scale_free links file contacts field`)
}

func TestBadOverrides(t *testing.T) {
	t.Parallel()
	text := scenariotest.Ring + "[[fault]]\nkind = \"link_down\"\nat = \"1s\"\nlinks = [\"n0-n1\"]\n"
	for expression, want := range map[string]string{
		"topology.nodes":         `--set: topology.nodes: has no value; allowed: KEY=VALUE such as topology.nodes=20`,
		"topology.nodes=many":    `--set: topology.nodes = "many": is a string; allowed: an integer`,
		"topology.nods=5":        `--set: topology.nods = 5: is not a key (did you mean "nodes"?); allowed: kind nodes`,
		"fault[1].at=1s":         `--set: fault[1].at: there is no entry 1; the list has 1, indexed from 0`,
		"fault.at=1s":            `--set: fault.at: at is inside a list of tables, not a table; select an entry by index, as in [0].at`,
		"link[0].latency=1s":     `--set: link[0].latency: [0] is not in a list`,
		"fault[0]=3":             `--set: fault[0]: entry 0 must be one of 1 tables`,
		"=3":                     `--set: is not a key; allowed: a path such as link.latency or fault[0].at`,
		"a b=3":                  `--set: a b: is not a key; allowed: a path such as link.latency or fault[0].at`,
		"fault[x].at=3":          `--set: fault[x].at: is not a key; allowed: a path such as link.latency or fault[0].at`,
		"link.latency=1\nx = 2":  `--set: link.latency = "1\nx = 2": has the unknown unit "x ="; units: ns us µs ms s m h d`,
		"duration.x=1s":          `--set: duration.x: x is inside a string, not a table`,
		"fault[0].links[4]=n1n2": `--set: fault[0].links[4]: there is no entry 4; the list has 1, indexed from 0`,
	} {
		_, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(expression))
		require.Error(t, err, expression)
		assert.Equal(t, want, err.Error(), expression)
	}
	_, err := load.Bytes([]byte(text), "x.toml", schema.WithEnv(func(string) (string, bool) { return "many", true }))
	assert.EqualError(t, err, `MESHSIM_SEED: seed = "many": is not a seed; allowed: 0 … 9007199254740991, or 0x and hex digits`)
}

// A scenario with its files inside needs no disk, and prefers them to it.
func TestSelfContained(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{
		"in/here.toml": {Data: []byte("# why\nversion = 5\nduration = \"1s\"\n[topology]\nkind = \"file\"\npath = \"../links.csv\"\n" +
			"[routing]\nstrategy = \"static\"\nfile = \"routes.csv\"\n" + scenariotest.Messages + "file = \"flows.csv\"\n")},
		"links.csv":     {Data: []byte("source,target\na,b\n")},
		"in/routes.csv": {Data: []byte("node,destination,next\na,b,b\n")},
		"in/flows.csv":  {Data: []byte("source,destination\na,b\n")},
	}
	s, err := load.File(files, "in/here.toml")
	require.NoError(t, err)
	whole, err := assemble.SelfContained(s)
	require.NoError(t, err)
	assert.Len(t, whole.Files, 3)

	alone, err := load.Reader(fstest.MapFS{}, strings.NewReader(string(whole.TOML())), "x.toml")
	require.NoError(t, err)
	assert.Equal(t, []string{"why"}, alone.Comment)
	m, err := topology.New(alone)
	require.NoError(t, err)
	assert.Equal(t, []string{"a", "b"}, m.IDs())
	again, err := assemble.SelfContained(alone)
	require.NoError(t, err)
	assert.Equal(t, string(whole.TOML()), string(again.TOML()))

	alone.Files["../links.csv"] = "AAAA"
	_, err = run.Validate(alone)
	assert.ErrorContains(t, err, "embedded file is damaged")
	delete(files, "links.csv")
	_, err = assemble.SelfContained(s)
	assert.EqualError(t, err, "links.csv: there is no such file")
}
