package cli

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestAKeyThatOnlyClaimsReadIsAWarning(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitPassed, "run spare-limit.toml"), "[scenario:trust.claims_max:no_effect]")
	job(t, exitBadInput, "run spare-limit.toml --set trust.claims_max=9")

	write(t, "beta.toml", read(t, "spare-limit.toml")+"trust.tolerance = 9\n")
	assert.Contains(t, job(t, exitVacuous, "run beta.toml"), "trust.tolerance has no effect")
}

func TestAFailedRunShowsTheKeysThatItIgnored(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	const ignored = "trust.tolerance has no effect"
	assert.Contains(t, job(t, exitFailed, "run tolerance.toml --no-rerun --junit junit.xml"), ignored)
	assert.Contains(t, read(t, "junit.xml"), ignored)
	assert.Regexp(t, `(?m)^::error .*`+ignored, job(t, exitFailed, "run tolerance.toml --no-rerun --annotate"))
	assert.Contains(t, job(t, exitFailed, "fuzz tolerance.toml --runs 1 --attempts 1"), ignored)
	assert.Contains(t, meshsim("report", "tolerance.toml", "--out", "-").stdout, ignored)
	assert.Contains(t, job(t, exitFailed, "run start.toml --no-rerun"), "the table replaces this key")
}

func TestAFailedCheckIsNeverCalledMissed(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	job(t, exitPassed, "scenario new f.toml --network town.csv --example failover")
	assert.NotContains(t, job(t, exitFailed, "run f.toml --no-rerun --set routing.dead_interval=34s"), "missed the expectation")
}

func TestDiffAcceptsEqualSweepsOfEachStarter(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	for name, flags := range map[string]string{
		"plain": "", "map": "--network town.csv", "failover": "--network town.csv --example failover", "trust": "--example trust",
	} {
		t.Run(name, func(t *testing.T) {
			if name == "trust" {
				testsize.ExtraExample(t)
			}
			job(t, exitPassed, "scenario new "+name+".toml "+flags)
			job(t, exitPassed, "sweep "+name+".toml --runs 6 --out "+name+"-base")
			require.NoError(t, os.CopyFS(name+"-pr", os.DirFS(name+"-base")))
			job(t, exitPassed, "diff "+name+"-base "+name+"-pr")
		})
	}
}

func TestAStarterAcceptsLengthsButNoOtherNumbers(t *testing.T) {
	testsize.FullOnly(t)
	for header, status := range map[string]int{
		"km": exitPassed, "dist": exitPassed, "Length (km)": exitPassed, "cable_length_m": exitPassed,
		"delay2": exitVacuous, "length_ms": exitVacuous,
	} {
		scenario(t, "map.csv", "from,to,latency_ms,"+header+"\na,b,2,12\nb,c,3,40\nc,d,2,9\nd,a,4,51\n")
		job(t, exitPassed, "scenario new s.toml --network map.csv")
		assert.Equal(t, status, meshsim("run", "s.toml", "--deny-warnings").status, header)
	}
}

func TestTheOutageOfAFailureIncludesItsRoutes(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	job(t, exitPassed, "scenario new f.toml --network ring.csv --example failover")
	isLong := func(f failureDocument) bool { return f.Outage > 8*time.Second }
	assert.Subset(t, failuresWhere(eachFailure(t, exitPassed, "f.toml"), isLong), []string{"s7", "s5<->s6"}, "neither failure hits a probe")
}

func TestRunNamesItsFailureFilesInJSON(t *testing.T) {
	enterJobs(t)
	run := func(args ...string) map[string]any {
		return document(t, meshsim(append([]string{"run", "hops.toml", "--json", "--no-rerun"}, args...)...).stdout)
	}
	assert.Equal(t, "hops-1.fail.toml", run()["failure_file"])
	assert.Equal(t, "hops-2.fail.toml", run("--seeds", "2..3")["failure_file"])
	assert.Equal(t, "a/hops-1.fail.toml", run("--out", "a", "--set", `each_failure={at="5s",nodes=["n1","n2"]}`)["failure_file"])
	assert.Equal(t, "b/hops-1.fail.toml", run("--out", "b", "tolerance.toml")["runs"].([]any)[0].(map[string]any)["failure_file"])
	assert.NotContains(t, run("--no-file"), "failure_file")
}

func TestNoPagePassesBesideAFailureFile(t *testing.T) {
	testsize.FullOnly(t)
	enterJobs(t)
	for range 2 { // the second time, the failure file exists already
		job(t, exitPassed, "report hops.toml --set routing.max_hops=8")
		require.FileExists(t, "hops-1.html")
		job(t, exitFailed, "run hops.toml --no-rerun")
		assert.NoFileExists(t, "hops-1.html")
	}
	require.NoError(t, os.Remove("hops-1.fail.toml"))
	meshsim("report", "hops.toml")
	job(t, exitFailed, "run hops.toml --no-rerun")
	assert.FileExists(t, "hops-1.html", "it shows this very run")
}
