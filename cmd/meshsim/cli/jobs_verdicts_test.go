package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestVerdictsOfJobs(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	for _, c := range []struct {
		command string
		status  int
		says    string
	}{
		{"unaffected.toml", exitPassed, `fault "crash" hit another check, but not this one`},
		{`pair-cut.toml --deny-warnings --set allow_warnings=["cut_off"]`, exitPassed, ""},
		{"spur-of-0.19.kept.toml", exitFailed, ""},
		{"spur-of-0.19.kept.toml --set routing.max_hops=8", exitPassed, ""},
		{"per-site.toml", exitPassed, ""},
		{"skew.toml", exitPassed, ""},
		{"restart-hides.toml", exitVacuous, `fault "dies" missed`},
		{`restart-hides.toml --set allow_warnings=["untimed_failover"]`, exitPassed, ""},
		{"pair-cut.toml", exitFailed, "which no path joins; each_failure.may_cut_off"},
		{`pair-cut.toml --set each_failure.may_cut_off=["croft","light"]`, exitPassed, ""},
		{`pair-cut.toml --set each_failure.may_cut_off=croft`, exitFailed, "from light to hall"},
		{"pair-far.toml", exitFailed, ""},
		{`pair-far.toml --set allow_warnings=["cut_off"]`, exitPassed, ""},
		{"gateway-may.toml", exitPassed, ""},
		{"gateway-may.toml --set each_failure.may_cut_off=croft", exitFailed, "light has no working route"},
		{"spurs.toml --deny-warnings", exitPassed, ""},
		{"long-detour.toml", exitVacuous, `add "hop_limit" to allow_warnings`},
		{`long-detour.toml --set allow_warnings=["hop_limit"]`, exitPassed, ""},
		{"long-detour.toml --set routing.max_hops=16", exitFailed, ""},
		{"action-crashed.toml", exitVacuous, "its node was down at 20s"},
		{"action-crashed.toml --set action[0].at=25s", exitPassed, ""},
		{"rare-traffic.toml", exitPassed, "sends_nothing"},
		{"cut-stall.toml", exitPassed, ""},
		{"outage-stall.toml", exitFailed, ""},
		{"hearsay.toml", exitFailed, "claims.false_accepted"},
		{"pair.toml", exitFailed, ""},
		{"never-fails-over.toml --deny-warnings", exitVacuous, "[failover:"},
		{"never-fails-over.toml --deny-warnings --set topology.kind=line", exitPassed, ""}, // no route could avoid the crash
	} {
		t.Run(c.command, func(t *testing.T) {
			assert.Contains(t, job(t, c.status, "run --no-file --no-rerun "+c.command), c.says)
		})
	}
}

// ringWithTwoFlows has a flow over n1, and one from a sensor over n5.
const ringWithTwoFlows = `duration = "60s"
topology = { kind = "ring", nodes = 8 }
routing = { strategy = "link_state", dead_interval = "3s" }
traffic = [
  { name = "a", from = "n0", to = "n2", arrivals = "periodic", interval = "500ms", start = "5s" },
  { name = "sensor", from = "n6", to = "n4", arrivals = "periodic", interval = "500ms", start = "5s" },
]
`

// Simpler rules for hits, pairs, hops and actions would reject these healthy jobs, or pass the last few.
func TestRulesOfVerdictsSpareHealthyJobs(t *testing.T) {
	testsize.FullOnly(t)
	const limit = `expect = [{ at_end = "traffic.outage_ns <= '15s'" }]`
	for name, c := range map[string]struct {
		faults, rest string
		status       int
	}{
		"the spare fails, then the main link": {
			`{ kind = "link_down", links = "n0-n7", at = "10s", until = "25s" }, { kind = "link_down", links = "n0-n1", at = "30s" }`, limit, exitPassed,
		},
		"a main link and a bystander": {
			`{ kind = "link_down", links = "n5-n6", at = "10s" }, { kind = "crash", nodes = "n5", at = "30s" }`, limit, exitPassed,
		},
		"the loss of a site": {
			`{ kind = "crash", nodes = "n1", at = "20s" }, { kind = "crash", nodes = "n2", at = "20s" }, { kind = "crash", nodes = "n3", at = "20s" }`,
			limit + "\nallow_warnings = ['cut_off']", exitPassed,
		},
		"a reboot beside long work on a spare": {
			`{ kind = "crash", nodes = "n1", at = "10s", until = "12s" }, { kind = "link_down", links = "n2-n3", at = "20s", until = "55s" }`, limit, exitPassed,
		},
		"a flapping link beside a dead sensor": {
			`{ kind = "link_down", links = "n0-n1", at = "10s", until = "12s", every = "10s" }, { kind = "crash", nodes = "n6", at = "45s" }`,
			`expect = [{ at_end = "traffic.flows.a.outage_ns <= '15s'" }, { at_end = "traffic.flows.sensor.outage_ns <= '15s'" }]
allow_warnings = ["cut_off"]`, exitPassed,
		},
		"a check that needs no failover vouches for none": {
			`{ kind = "crash", nodes = "n6", at = "20s", name = "dies" }`,
			`expect = [{ at_end = "traffic.flows.a.outage_ns <= '15s'" }, { settles = "not route('n4', 'n6').up", after = "dies", limit = "9s" }]`, exitVacuous,
		},
		"another flow's counter of drops": {
			`{ kind = "crash", nodes = "n1", at = "20s" }`,
			`expect = [{ at_end = "traffic.hops.max <= 8" }, { at_end = "traffic.flows.sensor.out_of_hops == 0" }]
node = [{ id = "n0", max_hops = 4 }]`, exitVacuous,
		},
		"a failover within the hop limit": {
			`{ kind = "crash", nodes = "n1", at = "20s" }`, `expect = [{ at_end = "traffic.hops.max <= 8" }]`, exitPassed,
		},
		"one of several nodes misses an action": {
			`{ kind = "crash", nodes = "n3", at = "10s", until = "30s" }`, `handshake.auto = "neighbours"
action = [{ kind = "block", node = "n3", peer = "n4", at = "20s" }, { kind = "block", node = "n7", peer = "n0", at = "20s" }]
expect = [{ at_end = "trust('n7', 'n0') == 'blocked'" }]`, exitPassed,
		},
		"a check of all routes doesn't vouch for an outage": {
			`{ name = "x", kind = "crash", nodes = "n3", at = "20s" }`,
			`expect = [{ at_end = "traffic.outage_ns <= '15s'" }, { settles = "routing.converged", after = "x", limit = "15s" }]`, exitVacuous,
		},
		"an impairment hits, but a permanent crash misses": {
			`{ kind = "link_set", links = "n0-n1", set.latency = "1s", at = "10s", until = "15s" }, { kind = "crash", nodes = "n3", at = "30s" }`, limit, exitVacuous,
		},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", ringWithTwoFlows+"fault = ["+c.faults+"]\n"+c.rest)
			job(t, c.status, "run s.toml --no-file --no-rerun")
		})
	}
}

func TestFloodsAndBroadcastsMayEndAtTheHopLimit(t *testing.T) {
	enterJobs(t)
	const check = `run hops.toml --no-file --set expect=[{at_end="traffic.hops.max<=3"}] --set traffic[0].to=`
	job(t, exitPassed, check+"each")
	job(t, exitPassed, check+"* --set routing.strategy=shortest_path")
	job(t, exitVacuous, check+"each --set routing.strategy=shortest_path")
}

func TestASweepPoolsHitsOnlyOverFaults(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	assert.Regexp(t, `(?s)3 of 3.*"10m".* 0 of 3`, job(t, exitVacuous, "sweep missed-row.toml"))
	job(t, exitVacuous, "sweep merge missed-row-sweep --out merged")

	const sweep = `sweep dodge.toml --runs 2 --set expect[0].at_end=traffic.outage_ns<='15s' `
	job(t, exitPassed, sweep+"--vary fault[0].nodes=mill,kirk --out faults")

	// Only a flood crosses the lossy link, so the fault is idle in the other row.
	write(t, "idle.toml", `duration = "10s"
topology = { kind = "ring", nodes = 6 }
traffic = [{ from = "n0", to = "n1", rate = "5/s" }]
fault = [{ kind = "link_set", links = "n3-n4", set.loss = "50%", at = "2s" }]
expect = [{ at_end = "traffic.availability == 1" }]`)
	job(t, exitVacuous, "run idle.toml")
	job(t, exitPassed, "sweep idle.toml --runs 2 --vary routing.strategy=shortest_path,flood")
}

func TestNoFixDodgesTheFault(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	assert.NotContains(t, job(t, exitFailed, "run dodge.toml"), "routing.metric")
	assert.Contains(t, job(t, exitFailed, "run start.toml"), "the run is then vacuous: traffic[0].start has no effect")
}

func TestGeneratedCrashesMayCutOffAPair(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `duration = "40s"
topology = { kind = "line", nodes = 5 }
routing = { strategy = "link_state", dead_interval = "3s" }
measure.drain = "1s"
traffic = [{ to = "each", arrivals = "periodic", interval = "1s", start = "3s" }]
expect = [{ at_end = "traffic.worst_pair_ratio >= '90%'" }]`)
	job(t, exitPassed, "fuzz s.toml --faults=permanent_crash --seed 6 --runs 4")
}

func TestAFailedCheckVouchesForItsFault(t *testing.T) {
	enterJobs(t)
	assert.NotContains(t, job(t, exitFailed, "run unaffected.toml --no-file --no-rerun --set routing.dead_interval=30s"), "missed")
}

func TestAMissedRowIsRankedLast(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	const sweep = "sweep unaffected.toml --runs 1 --vary traffic[0].to=n7,n2 --sort traffic.outage_ns:asc"
	assert.Regexp(t, `(?s)\n +n2 .*\n +n7 `, job(t, exitVacuous, sweep))
}

func TestAFixNamesTheCheckThatStaysVacuous(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	assert.Contains(t, job(t, exitFailed, "run slow-and-far.toml --no-file"), `the run is then vacuous: nothing confirms "hops"`)
}
