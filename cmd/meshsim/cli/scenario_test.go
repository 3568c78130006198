package cli

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestVersionFlag(t *testing.T) {
	t.Setenv("MESHSIM_VERSION", "1.2.3") // as install scripts use it
	want := meshsim("version")
	assert.Equal(t, 0, want.status)
	assert.Equal(t, want, meshsim("--version"))
	assert.Equal(t, meshsim("version", "--json"), meshsim("--version", "--json"))
}

func TestScenarioSearch(t *testing.T) {
	assert.Equal(t, "standing-queue\n", meshsim("scenario", "list", "-q", "CoDel").stdout)
	assert.Equal(t, "geant2001\n", meshsim("scenario", "list", "-q", "geant", "graphml").stdout)
	one := meshsim("scenario", "list", "codel").stdout
	assert.Equal(t, 2, strings.Count(one, "\n"), one)
	assert.Contains(t, one, "links and queues: ")
	got := meshsim("scenario", "list", "codel", "quantum")
	assert.Equal(t, outcome{2, "", "meshsim: no built-in scenario contains codel and quantum; meshsim scenario list shows them all\n"}, got)
}

func TestScenarioListFitsATerminal(t *testing.T) {
	list := meshsim("scenario", "list").stdout
	for line := range strings.SplitSeq(list, "\n") {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), 80, line)
	}
	for _, e := range load.Library() {
		assert.Regexp(t, `^[A-Z].*\.$`, e.Description, "%s: the first comment line must be a whole sentence", e.Name)
		if e.Group != "" {
			assert.Regexp(t, `(?m)^  `+e.Name+` +`+regexp.QuoteMeta(e.Description)+`$`, list)
		}
	}
}

func TestScenarioListKeepsItsJSONKeys(t *testing.T) {
	list := document(t, meshsim("scenario", "list", "--json", "codel").stdout)["scenarios"].([]any)
	require.Len(t, list, 1)
	fields := list[0].(map[string]any)
	assert.Equal(t, []string{"description", "group", "name", "version"}, sortedKeys(fields))
	assert.EqualValues(t, 5, fields["version"])
}

func TestFixturesRunButAreNotListed(t *testing.T) {
	const fixture = "store-and-forward"
	assert.NotContains(t, meshsim("scenario", "list").stdout, " "+fixture+" ")
	assert.NotContains(t, lines(meshsim("scenario", "list", "-q").stdout), fixture)
	assert.NotContains(t, meshsim("scenario", "list", "--json").stdout, `"`+fixture+`"`)
	assert.Contains(t, meshsim("scenario", "show", fixture).stdout, `name = "`+fixture+`"`)
	assert.Equal(t, 0, meshsim("run", fixture, "-q").status)
}

func TestScenarioListLeadsWithATour(t *testing.T) {
	first, _, _ := strings.Cut(meshsim("scenario", "list").stdout, "\n\n")
	assert.Len(t, lines(first), 1+9)
	assert.Contains(t, first, "lora-town")
	assert.Equal(t, 1, strings.Count(meshsim("scenario", "list", "lora-town").stdout, "lora-town"), "a search repeats nothing")
}

func TestNewScenarioNamesItsSchema(t *testing.T) {
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("scenario", "new", "my.toml").status)
	assert.Equal(t, "#:schema ./"+schema.SchemaFile, strings.SplitN(read(t, "my.toml"), "\n", 2)[0])
	assert.Equal(t, meshsim("scenario", "schema").stdout, read(t, schema.SchemaFile))

	write(t, schema.SchemaFile, "{}")
	require.Equal(t, 0, meshsim("scenario", "new", "other.toml").status)
	assert.Equal(t, "{}", read(t, schema.SchemaFile), "one of the user's own stays")
	assert.NotContains(t, meshsim("scenario", "resolve", "my.toml").stdout, ":schema")
}

func TestResolveKeepsTheTargetsOfARejoiningSlanderer(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "20s"
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
adversary = [{ nodes = "n5", behaviour = "slander", targets = { random = 1 }, rejoin_after = "5s" }]
`)
	for _, seed := range []string{"1", "2", "3", "4"} {
		resolved := meshsim("scenario", "resolve", "s.toml", "--seed", seed).stdout
		want := document(t, meshsim("run", "s.toml", "--seed", seed, "--json").stdout)["digest"]
		require.NotEmpty(t, want)
		assert.Equal(t, want, document(t, meshsimReading(resolved, "run", "-", "--json").stdout)["digest"], seed)
	}
}
