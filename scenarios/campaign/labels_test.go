package campaign

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

var townFiles = map[string]string{
	"towns.gml": `graph [
node [ id 0 label "Oslo" ] node [ id 1 label "Bergen" ] node [ id 2 label "Riga" ] node [ id 3 label "Kiel" ]
edge [ source 0 target 1 ] edge [ source 1 target 2 ] edge [ source 2 target 3 ] ]`,
	"towns.json": `{"type": "NetworkGraph", "nodes": [
{"id": "a", "local_addresses": ["Oslo"]}, {"id": "b", "local_addresses": ["Bergen"]},
{"id": "c", "local_addresses": ["Riga"]}, {"id": "d", "local_addresses": ["Kiel"]}],
"links": [{"source": "a", "target": "b"}, {"source": "b", "target": "c"}, {"source": "c", "target": "d"}]}`,
	"flows.csv": "source,destination,start,interval,count,size\nOslo,Bergen,0s,1s,1,10\n",
	"plan.csv":  "source,target,start,end\na,b,0s,9s\nb,c,0s,9s\nc,d,0s,1s\n",
}

const townEntries = `
node = [{ id = "a", label = "Oslo" }, { id = "b", label = "Bergen" }, { id = "c", label = "Riga" }, { id = "d", label = "Kiel" }]`

const namedByLabel = `version = 5
duration = "2s"
%s
traffic = [{ from = "Oslo", to = "Bergen", rate = "5/s" }, { file = "flows.csv" }]
action = [{ at = "1s", kind = "warn", node = "Riga", peer = "Bergen", subject = "Kiel" }]
fault = [{ kind = "link_down", links = ["Bergen-Oslo", "Riga->Bergen"], at = "1s" }]
fuzz = { spare = ["Kiel"] }
expect = [{ at_end = "traffic.delivery_ratio >= '99%%'" }]
`

func writeTownFiles(t *testing.T) string {
	dir := t.TempDir()
	for name, text := range townFiles {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	return dir
}

// These names would create no further ids, so a defence would pass without an attack.
func TestAdversariesThatAddNodesNeedIDs(t *testing.T) {
	path := filepath.Join(writeTownFiles(t), "attack.toml")
	for file, keys := range map[string]string{
		"towns.gml":  `behaviour = "sybil", count = 2`,
		"towns.json": `behaviour = "blackhole", rejoin_after = "1s"`,
	} {
		require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, `version = 5
duration = "2s"
topology = { kind = "file", path = %q }
adversary = [{ nodes = "Oslo", %s }]`, file, keys), 0o666))
		_, err := scenarios.Load(nil, path)
		assert.ErrorContains(t, err, "must be the node's id", file)
	}
}

func TestNodesNamedByLabel(t *testing.T) {
	t.Parallel()
	dir := writeTownFiles(t)
	for name, topology := range map[string]string{
		"labels":    `topology = { kind = "file", path = "towns.gml" }`,
		"addresses": `topology = { kind = "file", path = "towns.json" }`,
		"plan":      `topology = { kind = "contacts", path = "plan.csv" }` + townEntries,
		"links": `topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["b", "c"] }, { between = ["c", "d"] }]` + townEntries,
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(dir, name+".toml")
			require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, namedByLabel, topology), 0o666))
			s, err := scenarios.Load(nil, path)
			require.NoError(t, err)
			shrunk, err := Shrinker{Attempts: 60}.Shrink(s)
			require.NoError(t, err)
			assert.Len(t, nodeIDs(shrunk.Scenario), 2)

			s.Expects = nil
			r, err := (&Campaign{Scenario: s, Seed: 4, Runs: 1}).Run() // written_out checks every fourth seed
			require.NoError(t, err)
			assert.Empty(t, r.Signatures)
		})
	}
}
