package load_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

const (
	head     = "version = 5\nduration = \"1s\"\n"
	pair     = "topology = { kind = \"line\", nodes = 2 }\n"
	recorded = "[record]\nengine = 4\n"
	links    = "source,target\nn0,n1\n"
)

func file(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }

func link(target string) *fstest.MapFile {
	return &fstest.MapFile{Data: []byte(target), Mode: fs.ModeSymlink}
}

func TestNameDecidesConsent(t *testing.T) {
	t.Parallel()
	for mayExec, names := range map[bool]string{
		true: "node.toml|node|fail.toml|link.fail-over.toml|x.csv.toml|x.fail.toml/node.toml|v1.2",
		false: "x.fail.toml|X.Fail.TOML|x.min.fail.toml|x.fail (1).toml|x.fail.toml.|x.fail.toml.partial|x.mtrace|x.MTRACE.ZST|" +
			"x.jsonl|x.jsonl.gz.partial|run.zst|x.csv|x.GraphML.gz|x.json|x.txt",
	} {
		for name := range strings.SplitSeq(names, "|") {
			fsys := fstest.MapFS{
				name: file(head + pair), "top.toml": file(fmt.Sprintf("include = [%q]\n", name)),
				"outer.toml": file(`include = ["near.toml"]`), "near.toml": link("far.toml"), "far.toml": link(name),
			}
			for _, via := range []string{name, "top.toml", "near.toml", "outer.toml"} {
				s, err := load.File(fsys, via)
				require.NoError(t, err, "%s via %s", name, via)
				assert.Equal(t, mayExec, s.Origin().MayExec(), "%s via %s", name, via)
				for _, allow := range []bool{false, true} {
					changed, err := load.With(s, schema.WithExec(allow, "elsewhere"))
					require.NoError(t, err)
					assert.Equal(t, mayExec || allow, changed.Origin().MayExec(), "%s via %s", name, via)
				}
			}
		}
	}
}

func TestRecordReadsOnlyWhatItEmbeds(t *testing.T) {
	t.Parallel()
	const flow = "[[traffic]]\nname = \"t\"\n"
	for _, body := range []string{
		`include = ["private"]` + "\n" + pair,
		`topology = { kind = "file", path = "private.csv" }`,
		`topology = { kind = "file", path = "/private.csv" }`,
		`topology = { kind = "contacts", path = "private.csv" }`,
		pair + `routing = { file = "private.csv" }`,
		pair + `link = { latency = { empirical = "private.csv" } }`,
		pair + `link = { latency = { profile = "private.csv" } }`,
		pair + `links = [{ between = ["n0", "n1"], latency = { empirical = "private.csv" } }]`,
		pair + `fault = [{ kind = "link_set", at = "0s", links = "all", set = { latency = { profile = "private.csv" } } }]`,
		pair + flow + `file = "private.csv"`,
		pair + flow + `size = { empirical = "private.csv" }`,
	} {
		text := head + body + "\n"
		fsys := spy{t, fstest.MapFS{
			"named.fail.toml": file(text), "named.mtrace": file(text), "contents.toml": file(text + recorded),
			"includes-named.toml": file(`include = ["named.fail.toml"]`), "includes-contents.toml": file(`include = ["contents.toml"]`),
			"link.toml": link("named.fail.toml"),
		}}
		for name := range fsys.MapFS {
			_, err := load.File(fsys, name, schema.WithExec(true, ""))
			assert.ErrorContains(t, err, "reads only the files that it embeds", "%s: %s", name, body)
		}
		_, err := load.FromTrace(trace.Header{ScenarioTOML: text})
		assert.ErrorContains(t, err, "reads only the files that it embeds", body)
	}
}

// spy fails the test if a private file is opened.
type spy struct {
	t *testing.T
	fstest.MapFS
}

func (s spy) Open(name string) (fs.File, error) {
	assert.NotContains(s.t, name, "private")
	return s.MapFS.Open(name)
}

func TestRecordReadsTheUsersFiles(t *testing.T) {
	t.Parallel()
	text := head + fmt.Sprintf("topology = { kind = \"file\", path = \"net.csv\" }\nfiles = { \"net.csv\" = %q }\n", schema.Pack([]byte(links)))
	fsys := fstest.MapFS{"x.fail.toml": file(text + recorded), "mine.csv": file(links + "n1,n2\n"), "top.toml": file(`include = ["x.fail.toml"]`)}
	for set, nodes := range map[string]int{"seed=1": 2, "topology.path=mine.csv": 3, `topology={kind="file",path="mine.csv"}`: 3} {
		for _, name := range []string{"x.fail.toml", "top.toml"} {
			s, err := load.File(fsys, name, scenarios.WithSet(set))
			require.NoError(t, err, set)
			s, err = load.With(s, scenarios.WithSeed(2))
			require.NoError(t, err, set)
			m, err := topology.New(s)
			require.NoError(t, err, set)
			assert.Len(t, m.Nodes, nodes, set)
		}
	}
}

func TestTotalSizeOfEmbeddedFiles(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	files, packed := map[string]string{}, schema.Pack(bytes.Repeat([]byte{'\n'}, 16<<20))
	for i := range 16 {
		files[fmt.Sprint(i, ".csv")] = packed
	}
	_, err := load.Bytes([]byte(head+pair), "x.toml", schema.WithFiles(files))
	require.NoError(t, err)
	files["more.csv"] = schema.Pack([]byte{'\n'})
	_, err = load.Bytes([]byte(head+pair), "x.toml", schema.WithFiles(files))
	assert.ErrorContains(t, err, "allowed: 256 MiB in total")
}

func TestNetworkFileIsNoScenario(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"net.csv": "Site A,Site B\nx,y\n", "NET.GML": "graph [ ]", "net.yaml": "links: []", "empty.tsv": "",
		"latin.csv": "a,b\nK\xf6ln,Bonn\n", "large.csv": strings.Repeat("a,b\n", 5<<20),
	} {
		_, err := load.File(fstest.MapFS{name: file(text)}, name)
		assert.EqualError(t, err, name+": is a network file, not a scenario: use scenario import "+name)
	}
	_, err := load.Bytes([]byte(head+"[topology"), "typo.txt")
	assert.ErrorContains(t, err, "typo.txt:3")
}
