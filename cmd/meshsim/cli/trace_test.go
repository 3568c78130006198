package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestSecondWriterOfATraceIsRefused(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "endless.toml", endless)
	end := start(t, "t.jsonl", "run", "endless.toml", "--trace", "t.jsonl")
	got := meshsim("run", "detour", "--trace", "t.jsonl")
	assert.Equal(t, outcome{2, "", "t.jsonl: another run is writing this file\n"}, got)
	assert.Equal(t, 130, end(os.Interrupt).status)
	replayed := meshsim("replay", "t.jsonl")
	assert.Equal(t, 0, replayed.status, replayed.stderr)
	assert.Contains(t, replayed.stdout, "same\n")
}

func TestTraceFormats(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	for path, want := range map[string]string{
		"run.csv":        "meshsim export detour --to csv --out run.csv",
		"a b.parquet":    "meshsim export detour --to parquet --out 'a b.parquet'",
		"run.PCAPNG.zst": "meshsim export detour --to pcapng --out run.PCAPNG.zst",
		"run.html":       "meshsim report detour --out run.html",
	} {
		got := meshsim("run", "detour", "--trace", path)
		assert.Equal(t, outcome{2, "", "meshsim: --trace " + path + ": traces are JSON Lines (run.jsonl.zst) or binary (run.mtrace); for this format, use: " + want + "\n"}, got)
		assert.Contains(t, sh(t, want+" && echo made"), "made", "the command works")
	}
	for _, path := range []string{"run.txt", "run.json", "run.jsonl.gz", "RUN.GZ", "run.zst", "run"} {
		require.Equal(t, 0, meshsim("run", "detour", "-q", "--trace", path).status)
		assert.Equal(t, outcome{0, "same\n", ""}, meshsim("replay", path), path)
	}
	assert.Equal(t, "\x1f\x8b", read(t, "run.jsonl.gz")[:2])
	assert.Equal(t, "{", read(t, "run.txt")[:1])
}

// Some tools put a skippable frame first. One of those begins with the byte of a bracket.
func TestReplayAfterASkippableFrame(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("run", "detour", "-q", "--trace", "run.jsonl.zst").status)
	write(t, "b.jsonl.zst", "\x5b\x2a\x4d\x18\x00\x00\x00\x00"+read(t, "run.jsonl.zst"))
	assert.Equal(t, outcome{0, "same\n", ""}, meshsim("replay", "b.jsonl.zst"))
	assert.Equal(t, 0, meshsim("inspect", "b.jsonl.zst", "--at", "1s").status)
}
