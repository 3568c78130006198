package integration

import (
	"bytes"
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// meshsim 0.17.0 wrote the files in this folder.
const engine17 = "testdata/engine-17/"

func loadStored(t *testing.T, name string) *schema.Scenario {
	s, err := load.File(nil, engine17+name)
	require.NoError(t, err)
	return s
}

func storedTrace(t *testing.T, name string) *trace.Reader {
	data, err := os.ReadFile(engine17 + name)
	require.NoError(t, err)
	r, err := trace.NewReader(bytes.NewReader(data))
	require.NoError(t, err)
	return r
}

func TestStoredFilesKeepTheirEncodings(t *testing.T) {
	for _, name := range []string{"windows-1252", "mixed", "unmarked-utf-16", "utf-32", "declared-xml", "assumed", "assumed-utf-8"} {
		replayed, err := rerun.Record(loadStored(t, name+".fail.toml"), scenarios.Options{})
		require.NoError(t, err, name)
		assert.True(t, replayed.Same, name)
	}

	replayed, err := rerun.Trace(storedTrace(t, "windows-1252.mtrace"), scenarios.Options{})
	require.NoError(t, err)
	assert.True(t, replayed.Same)

	kept, failure := loadStored(t, "windows-1252.kept.toml"), loadStored(t, "windows-1252.fail.toml")
	assert.Equal(t, []string{"file:m.csv:encoding"}, kept.AllowWarnings)
	assert.Equal(t, failure.Record.Digest, scenariotest.Run(t, kept, scenarios.Options{}).Digest)
}

func TestMisreadRecordsNameTheirCommit(t *testing.T) {
	for _, name := range []string{"yed", "ion"} {
		_, err := rerun.Record(loadStored(t, name+".fail.toml"), scenarios.Options{})
		assert.ErrorContains(t, err, "use meshsim at commit 89844982", name)
	}

	// A fault in this trace names a link that has turned round. After an EngineError, commands use the recorded events.
	_, err := rerun.ScenarioOf(storedTrace(t, "yed.mtrace").Header(), scenarios.Options{})
	assert.ErrorAs(t, err, new(rerun.EngineError))
	assert.ErrorContains(t, err, "use meshsim at commit 89844982")
}

var encodingAdvice = regexp.MustCompile(`--assume (\S*encoding)=NAME`)

func TestFilesOnDiskNeedTheirEncoding(t *testing.T) {
	const (
		links = "topology = { kind = 'file', path = 'links.csv' }\n"
		field = "topology = { kind = 'field', range = '9m' }\n"
	)
	for _, c := range []struct {
		name, scenario, text string
		takesAssumptions     bool
	}{
		{"links", "topology = { kind = 'file', path = 'x.csv' }", "from,to\nK\xF6ln,b\n", true},
		{"sites", "topology = { kind = 'file', path = 'links.csv', sites = 'x.csv' }", "name,x,y\nK\xF6ln,0,0\nb,1,1\n", true},
		{"contacts", "topology = { kind = 'contacts', path = 'x.csv' }", "source,target,start,end\nK\xF6ln,b,0s,5s\n", true},
		{"flows", links + "traffic = [{ file = 'x.csv' }]", "from,to,start\nK\xF6ln,b,1s\n", true},
		{"tracks", field + "mobility = [{ kind = 'file', path = 'x.csv' }]", "time,node,x,y\n0,K\xF6ln,0,0\n0,b,1,1\n", true},
		{"samples", "link.latency.empirical.file = 'x.csv'\n" + scenariotest.Line("2"), "latency\n5\xB5s\n", false},
		{"routes", links + "routing = { strategy = 'static', file = 'x.csv' }", "node,destination,next\nK\xF6ln,b,b\n", false},
		{"include", "include = ['x.csv']\n" + links, "\nname = 'K\xF6ln'\n", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			files := []string{"x.csv", c.text, "links.csv", "from,to\nKöln,b\n"}
			_, err := scenariotest.Parse(c.scenario, files...)
			require.ErrorContains(t, err, "x.csv:2: is not UTF-8; save the file as UTF-8")
			assert.NotContains(t, err.Error(), "\n", "one cause needs one message")
			advice := encodingAdvice.FindStringSubmatch(err.Error())
			require.Equal(t, c.takesAssumptions, advice != nil, err)
			if advice != nil {
				m := scenariotest.Mesh(t, "assume = ['"+advice[1]+"=windows-1252']\n"+c.scenario, files...)
				assert.ElementsMatch(t, []string{"Köln", "b"}, m.IDs())
			}
		})
	}
}

func TestScenarioNeedsUTF8(t *testing.T) {
	_, err := scenariotest.Parse("name = 'K\xF6ln'")
	assert.EqualError(t, err, "x.toml:3: is not UTF-8; save the file as UTF-8")
}

func TestImportNamesTheFileThatNeedsAnEncoding(t *testing.T) {
	fsys := scenariotest.Files("links.csv", "from,to\nKöln,b\n", "sites.csv", "name,x,y\nK\xF6ln,0,0\nb,1,1\n")
	names := []string{"links.csv", "sites.csv"}
	_, err := edit.ImportFiles(fsys, names)
	require.ErrorContains(t, err, "--assume sites.csv:encoding=NAME")

	s, err := edit.ImportFiles(fsys, names, schema.WithAssume("sites.csv:encoding=windows-1252"))
	require.NoError(t, err)
	require.Len(t, s.Nodes, 2)
	assert.Equal(t, "Köln", s.Nodes[0].ID)
	assert.NotNil(t, s.Nodes[0].X)
}
