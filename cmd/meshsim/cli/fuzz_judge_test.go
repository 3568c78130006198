package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// lineWithoutBackup delivers nothing while its only relay is down, and everything once that is back.
const lineWithoutBackup = `name = "line"
duration = "4s"
topology = { kind = "line", nodes = 3 }
fuzz = { kinds = ["crash"], spare = ["n0", "n2"] }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
expect = [{ name = "arrives", at_end = "traffic.availability >= '99%'" }]
`

const searchOfLine = "fuzz s.toml --faults --runs 1 --seed 2 --attempts 1"

func TestFuzzJudgesRecoveryByDefault(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", lineWithoutBackup)
	const postponed = `"arrives" was checked only after the faults had ended`
	for _, flags := range []string{
		" --deny-warnings",
		` --deny-warnings --set allow_warnings=["fault_advice"]`,
		" --set fuzz.judge=all --judge recovery",
	} {
		assert.Contains(t, outputOf(t, exitPassed, searchOfLine+flags), postponed, flags)
	}
	outputOf(t, exitFailed, searchOfLine+" --set fuzz.judge=all")
	assert.NotContains(t, outputOf(t, exitFailed, searchOfLine+" --judge all"), postponed)
	assert.Contains(t, read(t, "line-2.fail.toml"), `judge = "all"`)
}

// An attack that lasts harms the service with and without generated faults, so postponing the check can't hide it.
func TestJudgeOfRecoveryHidesNoAttack(t *testing.T) {
	scenario(t, "s.toml", strings.Replace(lineWithoutBackup, "fuzz = {", `fuzz = { behaviours = ["blackhole"],`, 1))
	const search = searchOfLine + " --adversaries 1"
	assert.Regexp(t, "attack:.* drops", outputOf(t, exitFailed, search))

	const withBackup = " --set topology.kind=full --set routing.strategy=flood --set topology.nodes=4 --set fuzz.max_down=1"
	assert.Contains(t, outputOf(t, exitPassed, search+withBackup), "only after the faults had ended")
}
