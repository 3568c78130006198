package cli

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// backwards is a policy of a user's own that sends to the neighbour with the highest
// number, which is wrong for most destinations.
type backwards struct{}

func (backwards) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	all := v.Neighbours()
	return append(buf, all[len(all)-1])
}

// own runs a command line of a program with that policy.
func own(args ...string) outcome { return ownWith(backwards{}, args...) }

func ownWith(policy mesh.ForwardingPolicy, args ...string) outcome {
	var stdout, stderr bytes.Buffer
	a := &app{in: strings.NewReader(""), out: &stream{w: &stdout}, err: &stderr, program: "mine"}
	a.code.NewPolicy = func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return policy, nil }
	status := a.execute(args, false)
	return outcome{status, stdout.String(), stderr.String()}
}

// Every command of a user's program runs his policy. meshsim itself, which lacks it, says
// so instead of finding a difference, and what meshsim recorded stays what it was.
func TestCommandsForOwnNodes(t *testing.T) {
	testsize.FullOnly(t)
	folder := t.TempDir()
	recorded := filepath.Join(folder, "detour-7.fail.toml")
	mine := own("run", "detour", "--out", folder, "--set", `expect=[{ name = "arrive", at_end = "traffic.delivery_ratio > 0.9" }]`)
	require.Equal(t, exitFailed, mine.status, mine.stderr)
	assert.Contains(t, mine.stdout, "policy cli.backwards")
	assert.Contains(t, mine.stdout, "mine explain "+recorded)

	file := filepath.Join(folder, "run.jsonl")
	require.Equal(t, exitFailed, own("run", recorded, "--no-file", "--trace", file).status)
	for _, from := range []string{recorded, file} {
		same := own("replay", from)
		assert.Equal(t, "same\n", same.stdout, same.stderr)
		changed := ownWith(mesh.Direct(), "replay", from) // the user has gone on with his code
		assert.Equal(t, exitNotDeterministic, changed.status)
		assert.Contains(t, changed.stdout+changed.stderr, "which may have changed since")
		refused := meshsim("replay", from)
		assert.Equal(t, exitBadInput, refused.status)
		assert.Contains(t, refused.stderr, "was recorded with custom Go nodes")
		assert.Contains(t, own("explain", from).stdout, `why "arrive" failed`)
		assert.Contains(t, own("inspect", from, "--at", "2s", "--json").stdout, `"routes"`)
	}
	for _, verb := range []string{"run", "shrink", "blame", "fuzz"} {
		assert.Contains(t, meshsim(verb, recorded).stderr, "was recorded with custom Go nodes", verb)
	}
	small := own("shrink", recorded, "--out", folder, "--attempts", "30")
	assert.Equal(t, exitPassed, small.status, small.stderr)

	built := meshsim("run", "detour", "--out", folder, "--trace", file, "--set", `expect=[{ name = "lost", at_end = "traffic.sent == 0" }]`)
	require.Equal(t, exitFailed, built.status, built.stderr)
	for _, from := range []string{recorded, file} {
		assert.Equal(t, "same\n", own("replay", from).stdout)
	}
	assert.Contains(t, own("run", "--help").stdout, "  mine run my.toml")
}

// lost is a policy that crashes, or sends to a stranger.
type lost struct{ crash bool }

func (l lost) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if l.crash {
		return append(buf, v.Neighbours()[99])
	}
	return append(buf, v.Self())
}

// A crash in a user's code is not called a bug of meshsim.
func TestCrashOfOwnNodes(t *testing.T) {
	got := ownWith(lost{crash: true}, "run", "detour", "--no-file")
	assert.Equal(t, exitInternal, got.status)
	assert.Contains(t, got.stderr, "\nThe bug is probably in the custom Go nodes (policy cli.lost).")
	assert.Contains(t, ownWith(lost{}, "run", "detour", "--no-file").stderr, "n0 sends to n0, to which it has no link")
}
