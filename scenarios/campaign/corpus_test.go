package campaign_test

import (
	"flag"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/selfcheck"
	"meshsim/sim"
)

var corpusSeed = flag.Uint64("corpus-seed", 0, "TestNoSettingFailsAnOracle fuzzes each mesh with three seeds from this one on")

// Users' searches skip the self-checks, so this test runs them on such meshes. It also checks the reason
// for skipping them: they pass even if the settings are wrong.
func TestNoSettingFailsAnOracle(t *testing.T) {
	if *corpusSeed == 0 {
		t.Skip("needs -corpus-seed")
	}
	for _, folder := range []string{"corpus", "recovery/healthy", "recovery/broken"} {
		files, _ := filepath.Glob("testdata/" + folder + "/*.toml")
		require.NotEmpty(t, files)
		for _, file := range files {
			t.Run(file, func(t *testing.T) {
				// A failed expectation would keep the oracles from checking its run.
				s, err := load.File(nil, file, scenarios.WithSet("fuzz.sample_oracles=false", "expect=[]"))
				require.NoError(t, err)
				r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: sim.Seed(*corpusSeed), Runs: 3, Faults: true, AllOracles: selfcheck.Oracles()}).Run()
				require.NoError(t, err)
				for _, f := range r.Signatures {
					assert.Failf(t, string(f.Signature), "seed %d: %s", f.Seeds[0], f.Detail)
				}
				assert.Positive(t, r.Faults.Runs)
			})
		}
	}
}
