package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestFuzzSaysWhatItLeftOut(t *testing.T) {
	scenario(t, "ring.toml", `version = 5
duration = "1s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ rate = "20/s" }]
fuzz.sample_oracles = false`)
	got := meshsim("fuzz", "ring.toml", "--runs", "1", "--max-events", "300", "--junit", "junit.xml")
	assert.Equal(t, 0, got.status, got.stderr)
	assert.Contains(t, got.stdout, "partly checked 1 run")
	assert.Contains(t, read(t, "junit.xml"), `<skipped message="partly checked 1 run`)
	assert.Regexp(t, `"reason": ?"prefix"`, meshsim("fuzz", "ring.toml", "--runs", "1", "--max-events", "300", "--json").stdout)

	assert.NotContains(t, meshsim("fuzz", "ring.toml", "--runs", "1", "--junit", "junit.xml").stdout, "partly")
	assert.NotContains(t, read(t, "junit.xml"), "<skipped")
	assert.Contains(t, meshsim("fuzz", "ring.toml", "--max-events", "0").stderr, "must be between 1 and 1000000")
}

func TestFuzzPrintsTheGeneratedSizes(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	assert.Regexp(t, `sizes of the large scenarios:.* 1 with \d+–`, meshsim("fuzz", "--runs", "1").stdout)
}
