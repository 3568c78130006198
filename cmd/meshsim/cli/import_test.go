package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const square = "graph { a -- b -- c -- d -- a\nc -- c }\n"

// What import prints runs, from a file and from a pipe; what it writes too.
func TestImportNamesItsWarnings(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "links.csv", "source,target,latency,odd,odder\na,b,5,x,y\nb,c,5,x,y\n")
	named := regexp.MustCompile(`\[file:[^]]+\]`)
	names := named.FindAllString(meshsim("topology", "links.csv", "-v").stderr, -1)
	assert.Contains(t, names, "[file:links.csv:latency:no_unit]")
	assert.ElementsMatch(t, names, named.FindAllString(meshsim("scenario", "import", "links.csv").stderr, -1))

	write(t, "valley.csv", "name,lat,lon\na,47.0,8.0\nb,47.01,8.0\nc,47.02,8.01\nd,47.2,8.0\n")
	got := meshsim("scenario", "import", "valley.csv", "--set", "radio.preset=long_fast", "--set", "topology.range=3km")
	assert.Contains(t, got.stderr, "\nnote: valley.csv: long_fast is a Meshtastic preset")
	assert.Contains(t, got.stderr, "\nnote: valley.csv: the largest connected group has only 3 of the 4 nodes")
	for _, line := range lines(got.stderr) {
		if strings.Contains(line, "warning: ") {
			assert.Regexp(t, `\[\S+\]$`, line)
		}
	}
}

func TestImport(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("square.gv", []byte(square), 0o666))
	got := meshsim("scenario", "import", "square.gv")
	require.Equal(t, 0, got.status, got.stderr)
	const notes = "read square.gv: 4 nodes, 8 link directions\n" +
		"square.gv:2: warning: c is linked to itself; link ignored [file:square.gv:self_link]\n" +
		"note: square.gv: no latency for 8 link directions; assuming 1ms\n"
	assert.Equal(t, notes, got.stderr)
	assert.True(t, strings.HasPrefix(got.stdout, "# Imported from square.gv: 4 nodes, 4 links.\n"), got.stdout)
	assert.Contains(t, got.stdout, "# Note: line 2: c is linked to itself; link ignored\n")
	ran := meshsimReading(got.stdout, "run", "-", "-q")
	assert.Equal(t, 0, ran.status, ran.stdout+ran.stderr)

	piped := meshsimReading(square, "scenario", "import", "-", "--format", "dot", "--seed", "7", "--set", "duration=20s")
	assert.Equal(t, 0, piped.status, piped.stderr)
	assert.Contains(t, piped.stdout, "name = \"imported\"\nseed = 7\nduration = \"20s\"\n")

	assert.Equal(t, outcome{0, "wrote my.toml; run it with: meshsim run my.toml\n", notes}, meshsim("scenario", "import", "square.gv", "--out", "my.toml"))
	assert.Equal(t, got.stdout, read(t, "my.toml"))
	again := meshsim("scenario", "import", "square.gv", "--out", "my.toml")
	assert.Equal(t, 2, again.status, "an edited scenario is not overwritten")
	assert.Equal(t, got.stdout, document(t, meshsim("scenario", "import", "square.gv", "--json").stdout)["toml"])
	assert.Equal(t, "new.toml", document(t, meshsim("scenario", "import", "square.gv", "--out", "new.toml", "--json").stdout)["file"])
}

// A name that is taken, or promises another format, is refused before anything is read.
func TestNameOfNewScenario(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("square.gv", []byte(square), 0o666))
	require.NoError(t, os.WriteFile("taken.toml", []byte("mine"), 0o666))
	for line, want := range map[string]string{
		"scenario import none.gv --out taken.toml":   "taken.toml already exists and was not overwritten\n",
		"scenario import square.gv --out n.svg":      "--out n.svg: a scenario is TOML, such as village.toml; for this format use: meshsim topology square.gv --out n.svg\n",
		"scenario import square.gv -o n.GV":          "--out n.GV: a scenario is TOML, such as village.toml; for this format use: meshsim topology square.gv --out n.GV\n",
		"scenario import - --format dot --out n.dot": "n.dot: a scenario is a TOML file; use a name such as village.toml\n",
		"scenario import square.gv --out n.json":     "n.json: a scenario is a TOML file; use a name such as village.toml\n",
		"scenario import square.gv --out n.toml.gz":  "n.toml.gz: a scenario can't be compressed; use a name such as village.toml\n",
		"scenario new n.html":                        "n.html: a scenario is a TOML file; use a name such as village.toml\n",
	} {
		got := meshsim(strings.Fields(line)...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, want, line)
	}
	files, err := os.ReadDir(".")
	require.NoError(t, err)
	assert.Len(t, files, 2)
	assert.Equal(t, "mine", read(t, "taken.toml"))
	assert.Equal(t, 0, meshsim("scenario", "import", "square.gv", "-o", "square").status)
}

func TestImportOfBadInput(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("bad.gml", []byte("graph [ node [ id 1 ]\nedge [ source 1 target 2 ]\nedge [ source 1 ] ]"), 0o666))
	require.NoError(t, os.WriteFile("x.txt", []byte("graph { a }"), 0o666))
	const formats = "gml graphml dot gv csv tsv edges edgelist json cyjs geojson yaml yml intra sndlib movements ns_movements " +
		"tcl gpx one if wml glomo_mobility glomo_nodes txt log xml"
	for line, want := range map[string]string{
		"scenario import bad.gml":            "bad.gml:2: edge[0].target = \"n2\": is not a node in this file (did you mean \"n1\"?)\nbad.gml:3: edge[1].target: is missing from the edge; allowed: a node id\n",
		"scenario import none.gml":           "none.gml: there is no such file\n",
		"scenario import x.doc":              "x.doc: there is no such file\n",
		"scenario import x.txt --format gml": "x.txt:1: has no graph; allowed: graph [ node [ id 0 ] … ]\n",
		"scenario import none --format gml":  "none: no such file\n",
		"scenario import . --format gml":     ".: must be a file, not a folder\n",
		"scenario import x.txt --format doc": "x.txt: \"doc\" is not a known format (did you mean \"dot\"?); allowed: " + formats + "\n",
		"scenario import -":                  "import -: --format is missing; allowed: " + formats + "\n",
		"scenario import - --format json":    "<stdin>:1: is empty; allowed: a network with at least one node\n",
	} {
		got := meshsim(strings.Fields(line)...)
		assert.Equal(t, 2, got.status, line)
		assert.Empty(t, got.stdout, line)
		assert.Equal(t, want, strings.TrimPrefix(got.stderr, "meshsim: "), line)
	}
	got := meshsim("scenario", "import", "bad.gml", "--json")
	assert.Equal(t, 2, got.status)
	assert.Len(t, document(t, got.stdout)["errors"], 2)
	assert.Equal(t, 0, meshsim("scenario", "import", "x.txt", "--format", "gv").status)
}

// Networks where they are not read are told where they are.
func TestNetworkInTheWrongPlace(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("plan.csv", []byte("source,target,start,end\na,b,0s,1s\n"), 0o666))
	require.NoError(t, os.WriteFile("empty.csv", []byte("source,target\n"), 0o666))
	require.NoError(t, os.WriteFile("plan.txt", []byte("0 CONN a b up\n"), 0o666))
	require.NoError(t, os.WriteFile("zero.json", []byte(`{"links":[{"source":"a","target":"b","latency":0}]}`), 0o666))
	for line, want := range map[string]string{
		"topology -":                 "<stdin>:1: syntax: ",
		"topology - --format dot":    "save it, or use scenario import - --format dot\n",
		"topology - --format json":   "--format json: is not known; allowed: dot geojson graphml peers svg web4; --format is for output: to read a network file from stdin, use scenario import - --format json\n",
		"topology plan.csv":          "plan.csv:1: looks like a contact plan, which a [topology] of kind = \"contacts\" reads: write a scenario",
		"topology plan.txt":          "plan.txt:1: looks like a contact plan, which a [topology] of kind = \"contacts\" reads: write a scenario",
		"topology empty.csv":         "empty.csv:1: has no nodes; allowed: at least one\n",
		"scenario import empty.csv":  "empty.csv:1: has no nodes; allowed: at least one\n",
		"scenario import plan.csv":   "plan.csv:1: looks like a contact plan, which a [topology] of kind = \"contacts\" reads: write a scenario",
		"topology plan.csv --seed 1": "plan.csv:1: looks like",
	} {
		got := meshsimReading(square, strings.Fields(line)...)
		assert.Equal(t, 2, got.status, line)
		assert.Empty(t, got.stdout, line)
		assert.Contains(t, got.stderr, want, line)
	}
	assert.NotContains(t, meshsim("topology", "zero.json").stderr, "warning")
	got := meshsim("scenario", "import", "zero.json", "--set", "link.zero_latency=true")
	require.Equal(t, 0, got.status, got.stderr)
	assert.Equal(t, 0, meshsimReading(got.stdout, "run", "-", "-q").status)
	assert.Equal(t, 0, meshsim("topology", "zero.json", "--set", "link.zero_latency=true").status)
}

func TestImportRecognisesPlansOfIONAndHDTN(t *testing.T) {
	const ion = "m horizon +0\na contact +0 +90 7 8 5000\n"
	const hdtn = `{"contacts": [{"source": 1, "dest": 2, "startTime": 0, "endTime": 9}]}`
	for name, text := range map[string]string{"p.txt": ion, "p.ionrc": ion, "p.json": hdtn} {
		scenario(t, name, text)
		assert.Contains(t, meshsim("scenario", "import", name).stderr, "looks like a contact plan", name)
	}
}
