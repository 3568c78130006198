package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// twoFlowRing notices a silent cut within 2 s. Its busy and its rare flow share no link.
const twoFlowRing = `version = 5
name = "ring"
duration = "20s"
topology = { kind = "ring", nodes = 6 }
routing = { strategy = "link_state", hello_interval = "500ms", dead_interval = "2s" }
measure.warmup = "2s"
traffic = [{ name = "busy", from = "n0", to = "n1", arrivals = "periodic", interval = "50ms", start = "2s" },
           { name = "rare", class = "voice", from = "n3", to = "n4", arrivals = "periodic", interval = "500ms", start = "2s" }]
`

const (
	cutSearch    = "fuzz s.toml --faults --runs 1 --attempts 1"
	neverNotices = " --set routing.dead_interval=10m"
	limitOnBusy  = `expect = [{ at_end = "traffic.flows.busy.outage_ns <= '6s'" }]` + "\n"
)

func afterAnyFault(condition string) string {
	return `expect = [{ settles = "` + condition + `", after = "*", limit = "6s" }]` + "\n"
}

func TestALimitIsTimedByACutOfWhatItReads(t *testing.T) {
	testsize.FullOnly(t)
	for _, condition := range []string{
		"last('1s').traffic.flows.rare.availability > 0.9",
		"last('1s').traffic.classes.voice.availability > 0.9",
		"last('1s').traffic.flows.busy.availability > 0.1 and last('1s').traffic.flows.rare.availability > 0.9",
		"route('n4', 'n5').up",
		"all(['n5'], route('n4', #).up)",
	} {
		scenario(t, "s.toml", twoFlowRing+afterAnyFault(condition))
		outputOf(t, exitPassed, cutSearch)
		outputOf(t, exitFailed, cutSearch+neverNotices)
	}
}

func TestACutElsewhereTimesNoLimit(t *testing.T) {
	testsize.FullOnly(t)
	const search = `fuzz s.toml --faults=partition_twoway,permanent_cut --runs 1 --set fuzz.spare=["n3"]`
	const busy = "last('1s').traffic.flows.busy.availability > 0.9"
	for _, condition := range []string{
		"last('1s').traffic.flows.rare.availability > 0.9",
		"node('n3').traffic.availability > 0.1",
		"all(['n3'], node(#).traffic.availability > 0.1)",
		busy + " and last('1s').traffic.classes.voice.availability > 0.9",
	} {
		scenario(t, "s.toml", twoFlowRing+afterAnyFault(condition))
		assert.Contains(t, outputOf(t, exitVacuous, search), "has an endpoint in fuzz.spare, so remove n3 from that list", condition)
	}
	outputOf(t, exitPassed, search+" --set traffic[1].to=n5") // the second link of that route can be cut
}

func TestACrashOnTheRouteTimesTheFailoverOfTraffic(t *testing.T) {
	scenario(t, "s.toml", twoFlowRing+afterAnyFault("last('1s').traffic.flows.rare.availability > 0.9"))
	const crash = `run s.toml --no-file --set traffic[1].to=n5 --set fault=[{kind="crash",at="5s",nodes=`
	const note = "slow failover would pass"
	assert.NotContains(t, outputOf(t, exitPassed, crash+`"n4"}]`), note)
	assert.Contains(t, outputOf(t, exitVacuous, crash+`"n1"}]`), "its messages take n3 → n4 → n5")
}

func TestEachFlowOfOneLimitOnOutagesGetsItsCut(t *testing.T) {
	testsize.FullOnly(t)
	const limits = "traffic.flows.busy.outage_ns <= '6s' and traffic.flows.rare.outage_ns <= '6s'"
	scenario(t, "s.toml", twoFlowRing+`expect = [{ at_end = "`+limits+` and traffic.availability > 0.9" }]`)
	outputOf(t, exitPassed, cutSearch)
}

func TestACutTimesTheFailoverOfStoredMessages(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", twoFlowRing+`expect = [{ at_end = "traffic.flows.rare.outage_ns <= '6s'" },
	{ settles = "last('2s').traffic.flows.rare.availability > 0.1", after = "*", limit = "6s" }]`)
	const epidemic = ` --set routing={strategy="epidemic"} --set traffic[0].interval=1s`
	outputOf(t, exitPassed, cutSearch+epidemic)
	assert.Contains(t, outputOf(t, exitVacuous, cutSearch+epidemic+` --set fuzz.spare=["n3"]`), "fuzz.spare")
}

func TestTheScenariosOwnRestartsDoNotPreventTheCut(t *testing.T) {
	testsize.FullOnly(t)
	for _, restart := range []string{`at = "17s", until = "18s"`, `at = "3s", until = "3.2s", every = "5s"`} {
		scenario(t, "s.toml", twoFlowRing+limitOnBusy+`fault = [{ kind = "crash", nodes = "n3", `+restart+` }]`)
		outputOf(t, exitPassed, cutSearch)
		outputOf(t, exitFailed, cutSearch+neverNotices)
		outputOf(t, exitFailed, "run --no-file ring-1.fail.toml")
	}
	const needsRestart = `--set=expect=[{at_end="traffic.flows.busy.outage_ns <= '6s'"},{eventually="not node('n3').up"}]`
	outputOf(t, exitPassed, cutSearch, needsRestart)

	scenario(t, "s.toml", twoFlowRing+limitOnBusy+`fault = [{ kind = "link_down", links = [["n4", "n5"]], at = "17s" }]`)
	assert.Contains(t, outputOf(t, exitVacuous, cutSearch), "the scenario's own faults leave no link of its route with a backup path")
}
