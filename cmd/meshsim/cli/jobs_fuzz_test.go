package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestFuzzJudgesACarriedBatchDuringTheFaults(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	const stores = "fuzz batch.toml --faults --runs 3 --attempts 1"
	job(t, exitFailed, stores)
	job(t, exitFailed, stores+` --set expect=[{eventually="traffic.delivered==12"}]`)
	assert.Contains(t, job(t, exitPassed, stores+" --set store.lifetime=1h"), "at the scenario's end, counted from its start")

	const sessions = `fuzz two-mistakes.toml --faults --runs 4 --attempts 1 --set session.max_queue=64 --set traffic[0].stop=24s`
	const arrive = ` --set expect=[{at_end="traffic.delivery_ratio==1"}]`
	job(t, exitFailed, sessions+arrive)
	job(t, exitPassed, sessions+arrive+" --set session.on_reconnect=resume")
	job(t, exitPassed, sessions+arrive+" --set traffic[0].stop=30s") // it lasts beyond 60 % of the run

	job(t, exitFailed, "fuzz early-batch.toml --faults=permanent_cut --runs 4 --attempts 1") // only its repetition meets the cut
	job(t, exitPassed, "fuzz batch-and-beacon.toml --faults --runs 2 --attempts 1")          // nothing carries the beacon

	// No session keeps its latency during an outage.
	job(t, exitPassed, sessions+` --set session.on_reconnect=resume --set expect=[{at_end="traffic.latency_ns.p50<'100ms'"}]`)
}

func TestFuzzCountsHandshakesFromTheStart(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	const search = "fuzz handshakes.toml --faults --runs 2 --attempts 1"
	assert.Contains(t, job(t, exitPassed, search), `"neighbours shake hands" was checked at the scenario's end, counted from its start`)
	job(t, exitFailed, search+` --set expect[0].eventually=handshakes.completed>=500`)
}

func TestFuzzUndoesTwoWrongSettings(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	const search, fix = "fuzz two-mistakes.toml --faults --seed 3 --runs 1", " --set session.max_queue=32 --set session.on_reconnect=resume"
	assert.Contains(t, job(t, exitFailed, search), fix)
	job(t, exitPassed, search+fix)
}
