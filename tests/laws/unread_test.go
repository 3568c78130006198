//go:build full

package laws

import (
	"maps"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/tests/testsize"
)

// censusDir has the base scenarios. Most have loss, thin links or a crash, so that timers and limits can act.
const censusDir = "testdata/census"

// keysWithoutValues are bookkeeping, belong to other commands or to one kind, are names, or need a program.
var keysWithoutValues = strings.Fields(`
	version name include files assume allow_warnings record.* sweep.* fuzz.* each_failure.* expect.*
	action.* fault.* adversary.* mobility.* topology.* *.id *.uri *.name
	links.from links.to links.between links.where traffic.file node.lat node.lon
	node*.exec node*.go node*.command node*.client.* node*.output.*`)

// freeKeys may change nothing anywhere: they are descriptions, permissions, or keys for Go code.
var freeKeys = strings.Fields(`
	epoch topology.origin_* topology.from_map *.zero_latency links.wired node.radio mesh.* routing.local_state
	node*.kind node*.address node*.capabilities node*.params node.label`)

func matchesAny(key string, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, strings.ReplaceAll(key, "[0]", ""))
		return matches
	})
}

// readCensusTable returns the words of each line of a file, by the first.
func readCensusTable(t *testing.T, name string) map[string][]string {
	text, err := os.ReadFile(filepath.Join(censusDir, name))
	require.NoError(t, err)
	table := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); words[0] != "#" {
			table[words[0]] = words[1:]
		}
	}
	return table
}

// eachKey visits the keys of a table, of its kinds, and of the tables inside it.
func eachKey(prefix string, table reflect.Type, visit func(key string, f *schema.Field)) {
	for _, f := range schema.Schemas[table].Fields {
		inner, key := f.Type, prefix+f.Key
		if inner.Kind() == reflect.Slice || inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		switch {
		case !schema.IsTable(inner):
			visit(key, f)
		case f.Type.Kind() == reflect.Slice:
			eachKey(key+"[0].", inner, visit)
		default:
			eachKey(key+".", inner, visit)
		}
		for _, kind := range schema.Kinds[f.Type] {
			eachKey(prefix, reflect.TypeOf(kind.Zero), visit)
		}
	}
}

func TestCensusHasEveryKey(t *testing.T) {
	values := readCensusTable(t, "values.txt")
	eachKey("", schema.TypeOfScenario, func(key string, _ *schema.Field) {
		assert.True(t, values[key] != nil || matchesAny(key, keysWithoutValues), "give %s a value in %s/values.txt", key, censusDir)
	})
}

func TestTagsNameExactlyTheConditions(t *testing.T) {
	var defined []string
	for _, c := range validate.Conditions() {
		defined = append(defined, c.Name)
	}
	needed := map[string]bool{"limited": true} // a factor has no key of its own, so no table lists its field
	for _, table := range schema.Schemas {
		for _, f := range table.Fields {
			for _, name := range f.Needs {
				needed[name] = true
			}
		}
	}
	assert.ElementsMatch(t, defined, slices.Collect(maps.Keys(needed)))
}

// A drastic value changes the run, or is refused, or is reported as unread. A reported key doesn't change the digest.
func TestNoKeyIsIgnoredSilently(t *testing.T) {
	values, quiet := readCensusTable(t, "values.txt"), readCensusTable(t, "quiet.txt")
	keys := slices.Sorted(maps.Keys(values))
	files, err := filepath.Glob(filepath.Join(censusDir, "*.toml"))
	require.NoError(t, err)
	stride := testsize.Pick(4*len(files), len(files)) // a shorter test gives each key at most one base
	if testsize.AllExamples {
		stride = 1
	}
	for i, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".toml")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			base, err := load.File(nil, file)
			require.NoError(t, err)
			c := census{file: file, plain: runForCensus(base)}
			require.Equal(t, run.Passed, c.plain.Verdict)
			for k := i % stride; k < len(keys); k += stride {
				c.check(t, keys[k], values[keys[k]], slices.Contains(quiet[keys[k]], name))
			}
		})
	}
}

// census tries keys in one base scenario.
type census struct {
	file  string
	plain *run.Result
}

// runForCensus returns nil if the scenario can't run.
func runForCensus(s *schema.Scenario) *run.Result {
	r, _ := run.Run(s, assemble.Options{})
	return r
}

func (c census) check(t *testing.T, key string, values []string, isQuiet bool) {
	isIgnored := false
	for _, value := range values {
		s, err := load.File(nil, c.file, schema.WithSet(key+"="+value))
		if err != nil || reflect.DeepEqual(s.Origin().Set[key].Value(), s.Origin().Set[key].Replaced()) {
			continue
		}
		r := runForCensus(s)
		switch {
		case r == nil:
		case validate.IsUnread(s, key):
			assert.Equal(t, c.plain.Digest, r.Digest, "%s = %s is reported as unread, but changes the run", key, value)
			assert.False(t, isQuiet, "%s is reported as unread, but quiet.txt lists it", key)
			assert.Equal(t, run.Vacuous, r.Verdict, key)
		case c.differs(r):
			return
		default:
			isIgnored = true
		}
	}
	assert.False(t, isIgnored && !isQuiet && !matchesAny(key, freeKeys), "%s changes nothing, but its tag needs says that it is read", key)
}

func (c census) differs(r *run.Result) bool {
	return r.Digest != c.plain.Digest || r.Verdict != c.plain.Verdict ||
		!reflect.DeepEqual(r.Metrics, c.plain.Metrics) || !reflect.DeepEqual(r.Expectations, c.plain.Expectations)
}
