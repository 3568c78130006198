package selfcheck

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// contact_graph skips the searches that would confirm a booking, while the model of stores makes them all.
// Generated scenarios seldom have a backlog that needs several contacts.
func TestBacklogsOfContactGraphFollowTheModel(t *testing.T) {
	t.Parallel()
	stores := slices.DeleteFunc(Oracles(), func(o oracle.Oracle) bool { return o.Name != "stores" })
	require.Len(t, stores, 1)
	for seed := range uint64(testsize.Pick(10, 600)) {
		r := rand.New(rand.NewPCG(seed, 0))
		plan := filepath.Join(t.TempDir(), "plan.csv")
		require.NoError(t, os.WriteFile(plan, []byte(shortContacts(r)), 0o600))
		text := backlogScenario(r, plan)
		s, err := load.Bytes([]byte(text), "backlog.toml")
		require.NoError(t, err, text)
		c, found, finished := oracle.Examine(s, stores, oracle.Options{Thorough: true})
		oracle.Release(c)
		assert.True(t, finished)
		require.Empty(t, found.Signature, "seed %d: %s\n%s", seed, found.Detail, text)
	}
}

// shortContacts returns a plan in which a can reach z directly or through b.
func shortContacts(r *rand.Rand) string {
	var plan strings.Builder
	plan.WriteString("source,target,start,end\n")
	for _, pair := range []string{"a,b", "b,z", "a,z"} {
		for start := r.IntN(10); start < 190; {
			end := start + 1 + r.IntN(4)
			fmt.Fprintf(&plan, "%s,%ds,%ds\n", pair, start, end)
			start = end + 1 + r.IntN(15)
		}
	}
	return plan.String()
}

func backlogScenario(r *rand.Rand, plan string) string {
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	const wire = "link.bandwidth = '8kbit/s'"
	lines := []string{
		"duration = '200s'",
		fmt.Sprintf("topology = { kind = 'contacts', path = '%s' }", plan),
		"routing.strategy = 'contact_graph'",
		pick("", "", "store.lifetime = '40s'", "store.size = 15"),
	}
	sizes := []string{"100", "250", "500", "1000", "1700"}
	faults := []string{"kind = 'crash'\nnodes = 'a'\nlose = 'nothing'", "kind = 'pause'\nnodes = 'a'", "kind = 'link_down'\nlinks = 'a<->z'"}
	if r.IntN(4) == 0 {
		lines = append(lines, "radio.preset = 'medium_slow'")
		sizes = []string{"20", "60", "150"}
	} else {
		lines = append(lines, wire, pick("", "node_defaults.uplink = '10kbit/s'"))
		faults = append(faults, "kind = 'link_set'\nlinks = 'a<->z'\nset.bandwidth = '16kbit/s'")
	}
	for range 3 {
		lines = append(lines, fmt.Sprintf("[[traffic]]\nfrom = 'a'\nto = '%s'\narrivals = 'periodic'\ninterval = '%s'\ncount = %d\nsize = %s",
			pick("z", "z", "b"), pick("1ms", "500ms", "3s"), 3+r.IntN(25), pick(sizes...)))
	}
	for range r.IntN(3) {
		at := 1 + r.IntN(60)
		lines = append(lines, fmt.Sprintf("[[fault]]\n%s\nat = '%ds'\nuntil = '%ds'", pick(faults...), at, at+1+r.IntN(20)))
	}
	return strings.Join(lines, "\n")
}
