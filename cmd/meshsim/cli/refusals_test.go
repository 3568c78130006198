package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testmem"
	"meshsim/tests/testsize"
)

// Memory stands in for time here: building any of these networks takes gigabytes.
func TestHugeJobsAreRefusedBeforeTheyAreBuilt(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "torus.toml", "version = 5\nduration = '1s'\ntopology = { kind = 'torus', rows = 1000, columns = 1000 }\n")
	write(t, "dense.toml", "version = 5\nduration = '1s'\nradio.preset = 'long_fast'\n"+
		"topology = { kind = 'field', nodes = 1000000, area = '1km', range = '500m' }\n")
	for line, want := range map[string]string{
		"topology torus.toml --rank":                          "use --all to run it anyway",
		"topology torus.toml --rank --cut n5":                 "use --all to run it anyway",
		"topology torus.toml --suggest 1":                     "allowed: at most 5000",
		"topology torus.toml --rank --set topology.rows=2000": "at most 1000000 nodes",
		"run dense.toml":                                      "links more than 2097152 pairs",
	} {
		allocated := testmem.Allocated(func() {
			got := meshsim(strings.Fields(line)...)
			assert.Equal(t, 2, got.status, line)
			assert.Contains(t, got.stderr, want, line)
		})
		assert.Less(t, allocated, 200<<20, line)
	}
}
