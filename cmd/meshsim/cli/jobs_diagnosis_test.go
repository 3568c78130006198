package cli

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestTheExceptionIsTriedBeforeTheDefault(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	for file, want := range map[string]struct {
		cause string
		isFix bool
	}{
		"slow-link.toml": {"links[0].latency", true},
		"thin-link.toml": {"links[0].bandwidth", true},
		"weak.toml":      {"hut – quay", false}, // its loss was measured
	} {
		repair := diagnosisOfRun(t, file).Repair
		assert.Equal(t, []string{want.cause}, namesOf(repair), file)
		assert.Equal(t, want.isFix, !repair.OnlyCause, file)
		assert.Nil(t, repair.Fix, file)
		assert.True(t, passesWithOverrides(repair.Set, file), repair.Set)
	}
}

func TestALossyLinkStaysTheTriggerIfSessionsCope(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `duration = "30s"
topology = { kind = "line", nodes = 3 }
links = [{ between = ["n1", "n2"], loss = "20%" }]
measure.drain = "10s"
traffic = [{ from = "n0", to = "n2", rate = "4/s" }]
expect = [{ at_end = "traffic.availability >= '99%'" }]
`)
	repair := diagnosisOfRun(t, "s.toml").Repair
	assert.Equal(t, []string{"links[0].loss"}, namesOf(repair))
	require.NotNil(t, repair.Fix)
	assert.Equal(t, []string{"session.enabled=true"}, repair.Fix.Set)
}

func TestAHigherQuorumIsTriedEarlyAgainstColluders(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	repair := diagnosisOfRun(t, "colluders.toml").Repair
	assert.Equal(t, []string{"trust.quorum=3"}, cmp.Or(repair.Fix, repair).Set)
	assert.Contains(t, job(t, exitPassed, "blame colluders.toml --attempts 6"), "trust.quorum")
}
