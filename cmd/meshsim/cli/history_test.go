package cli

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// forgetful writes a scenario whose program acknowledges a write, and reads null after a restart.
func forgetful(t *testing.T, more string) {
	scenario(t, "s.toml", `version = 5
name = "forgetful"
duration = "4s"
topology = { kind = "line", nodes = 2 }
node = [{ id = "n1", exec = ["sh", "node.sh"], mode = "app" }]
fault = [{ kind = "crash", nodes = "n1", at = "1s", until = "1.5s" }]
`+more)
	write(t, "node.sh", `while read -r q; do case $q in
*'"incarnation":1'*) echo '{"history":[{"type":"call","id":1,"op":"put","args":["k",5]},{"type":"return","id":1}]}' ;;
*'"type":"start"'*) echo '{"history":[{"type":"call","id":1,"op":"get","args":["k"]},{"type":"return","id":1,"result":null}]}' ;;
*'"type":"stop"'*) exit ;;
*) echo '{}' ;;
esac; done`)
}

func TestLostWriteFailsEveryCommand(t *testing.T) {
	testsize.FullOnly(t)
	forgetful(t, `history = { model = "kv" }`)
	const operations = `(?s)0s \(#\d+\) to 0s \(#\d+\) +n1: put\("k", 5\) returned null\n +1.5s \(#\d+\) to 1.5s \(#\d+\) +n1: get\("k"\) returned null`
	got := meshsim("run", "s.toml", "--junit", "run.xml")
	require.Equal(t, exitFailed, got.status, got.stderr)
	assert.Regexp(t, operations, got.stdout)
	assert.Contains(t, read(t, "run.xml"), "n1: put(")
	assert.Regexp(t, `"call": ?"put\(\\"k\\", 5\)"`, meshsim("run", "s.toml", "--json").stdout)

	const file = "forgetful-1.fail.toml"
	assert.Equal(t, "same\n", meshsim("replay", file).stdout)
	assert.Regexp(t, operations, meshsim("explain", file).stdout)
	got = meshsim("shrink", file, "--allow-exec", "--attempts", "5")
	assert.Equal(t, exitPassed, got.status, got.stderr)
	assert.Contains(t, read(t, "forgetful-1.min.fail.toml"), "invariant linearizable")
	assert.Equal(t, exitFailed, meshsim("sweep", "s.toml", "--seeds", "2").status)

	got = process(t, nil, "fuzz", "s.toml", "--runs", "2", "--attempts", "1", "--out", "fails")
	assert.Equal(t, exitFailed, got.status, got.stderr)
	assert.Contains(t, got.stdout, "invariant linearizable: 2 runs")
}

func TestUncheckedHistoryIsVacuous(t *testing.T) {
	testsize.FullOnly(t)
	forgetful(t, "")
	got := meshsim("run", "s.toml", "--junit", "run.xml")
	assert.Equal(t, exitVacuous, got.status, got.stderr)
	assert.Contains(t, got.stdout, "no model checks them")
	assert.Contains(t, process(t, nil, "fuzz", "s.toml", "--runs", "2").stdout, "2 of 2 runs left a check unknown")
	assert.Contains(t, read(t, "run.xml"), `<failure type="vacuous"`)
}

func TestExternalCheckOfAHistory(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("perl"); err != nil {
		t.Skip("needs perl")
	}
	const call, end = `{"type":"call","id":1,"op":"get"}`, `{"type":"return","id":1}`
	for entries, want := range map[string]string{
		call + "," + end: "passed  pairs the calls and returns in its history",
		call:             "reuses the id 1",
		end:              "ends operation 1, which it never called",
	} {
		got := meshsim("external", "check", "--", "perl", "-e", `$| = 1; while (<STDIN>) { exit if /"type":"stop"/; print '{"history":[`+entries+`]}', "\n" }`)
		assert.Contains(t, got.stdout, want, entries)
	}
}
