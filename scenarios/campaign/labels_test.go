package campaign

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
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

const attackByName = `version = 5
duration = "2s"
topology = { kind = "file", path = %q }
handshake.auto = "all"
knowledge.facts = [{ id = "sky", known_by = "*" }]
adversary = [{ %s }]
traffic = [{ from = "Oslo", to = "Riga", rate = "5/s" }]
fault = [{ kind = "link_down", links = ["Bergen-Oslo"], at = "1s" }]
expect = [{ at_end = "traffic.delivery_ratio >= '99%%'" }]
`

// allIDs is like nodeIDs, but includes the further identities of adversaries.
func allIDs(t *testing.T, s *schema.Scenario) []string {
	m, err := topology.New(s)
	require.NoError(t, err)
	return m.IDs()
}

func TestAdversariesThatAddNodesNeedIDs(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const sybil, rejoin = `behaviour = "sybil", count = 2, `, `behaviour = "blackhole", rejoin_after = "1s", `
	path := filepath.Join(writeTownFiles(t), "attack.toml")
	for name, c := range map[string]struct {
		file, keys, suggestedID string
		nodes                   int
	}{
		"sybil by label":    {"towns.gml", sybil + `nodes = "Bergen"`, "n1", 4},
		"sybil by number":   {"towns.gml", sybil + `nodes = "1"`, "n1", 4},
		"sybil by address":  {"towns.json", sybil + `nodes = "Bergen"`, "b", 4},
		"rejoin by address": {"towns.json", rejoin + `nodes = ["Bergen", "d"]`, "b", 5},
		"rejoin by label":   {"towns.gml", rejoin + `nodes = "Bergen"`, "", 5},
	} {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, attackByName, c.file, c.keys), 0o666))
			s, err := load.File(nil, path)
			require.NoError(t, err)
			assert.Len(t, allIDs(t, s), c.nodes)
			if x, err := edit.Explicit(s); c.file == "towns.json" {
				assert.ErrorContains(t, err, "by its address")
			} else if assert.NoError(t, err) {
				assert.Equal(t, allIDs(t, s), allIDs(t, x))
			}
			_, err = Shrinker{Attempts: 20}.Shrink(s)
			require.NoError(t, err)

			s.Expects = nil
			r, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 4, Runs: 1}).Run()
			require.NoError(t, err)
			assert.Empty(t, r.Signatures)
			if warnings := fmt.Sprint(r.AllWarnings); c.suggestedID == "" {
				assert.NotContains(t, warnings, "no identities")
			} else {
				assert.Contains(t, warnings, fmt.Sprintf("no identities are created for it; write %q", c.suggestedID))
			}
		})
	}
}

func TestNodesNamedByLabel(t *testing.T) {
	testsize.FullOnly(t)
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
			s, err := load.File(nil, path)
			require.NoError(t, err)
			shrunk, err := Shrinker{Attempts: 60}.Shrink(s)
			require.NoError(t, err)
			assert.Len(t, nodeIDs(shrunk.Scenario), 2)

			s.Expects = nil
			r, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 4, Runs: 1}).Run() // written_out checks every fourth seed
			require.NoError(t, err)
			assert.Empty(t, r.Signatures)
		})
	}
}
