package cli

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/export"
)

const lossyFlood = `version = 5
duration = "3s"
topology = { kind = "ring", nodes = 4 }
link = { latency = "20ms", loss = "20%" }
routing.strategy = "flood"
traffic = [{ rate = "2/s" }, { to = "*", rate = "2/s" }]
`

// rowsWithout returns the rows of a CSV file without the columns in a comma-separated list.
func rowsWithout(t *testing.T, text, columns string) (rows []string) {
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	require.NoError(t, err)
	omitted := strings.Split(columns, ", ")
	require.Subset(t, records[0], omitted)
	for _, record := range records[1:] {
		for _, name := range omitted {
			record[slices.Index(records[0], name)] = ""
		}
		rows = append(rows, strings.Join(record, ","))
	}
	return rows
}

func TestExportRerunsALowerLevelOrNamesTheUnreliableColumns(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", lossyFlood)
	for _, level := range []trace.Level{trace.LevelSummary, trace.LevelProtocol} {
		run := meshsim("run", "s.toml", "--trace", "t.jsonl", "--trace-level", level.String(), "--json")
		digest := document(t, run.stdout)["digest"].(string)
		write(t, "other.jsonl", strings.ReplaceAll(read(t, "t.jsonl"), digest, strings.Repeat("0", len(digest))))
		assert.NotContains(t, meshsim("export", "t.jsonl", "--to", "csv").stdout, "envelope_transmitted", "events stay as recorded")
		for _, table := range export.TableNames()[1:] {
			exportOf := func(file string) outcome { return meshsim("export", file, "--to", "csv", "--table", table) }
			want := exportOf("s.toml").stdout
			assert.Equal(t, want, exportOf("t.jsonl").stdout, "%s at level %s", table, level)
			columns := unreliableColumns[level][table]
			if columns == "" {
				continue
			}
			unconfirmed := exportOf("other.jsonl")
			require.Equal(t, exitPassed, unconfirmed.status, unconfirmed.stderr)
			assert.Contains(t, unconfirmed.stderr, "may be wrong: "+columns)
			if columns != allColumns {
				assert.Subset(t, rowsWithout(t, want, columns), rowsWithout(t, unconfirmed.stdout, columns), "%s at level %s", table, level)
			}
		}
	}
}

func TestExportOfAnIncompleteTraceSaysSoInEveryFormat(t *testing.T) {
	scenario(t, "s.toml", lossyFlood+`expect = [{ always = "traffic.sent < 5" }]`)
	require.Equal(t, exitFailed, meshsim("run", "s.toml", "--trace", "interrupted.jsonl", "--fail-fast", "--no-rerun").status)
	events, _, _ := strings.Cut(read(t, "interrupted.jsonl"), `{"end":`)
	write(t, "truncated.jsonl", events)
	assert.Contains(t, meshsim("export", "truncated.jsonl", "--to", "csv", "-q").stderr, "the trace is truncated")
	for _, format := range export.Formats {
		coverage := "only the recorded part"
		if format.Envelopes {
			coverage = "the complete run"
		}
		for _, state := range []string{"interrupted", "truncated"} {
			got := meshsim("export", state+".jsonl", "--to", format.Name, "--out", "out", "--json")
			assert.Contains(t, fmt.Sprint(document(t, got.stdout)["notes"]), state+"; this export covers "+coverage, format.Name)
		}
	}
}

func TestExportOfAStoppedRunEndsWithItsTrace(t *testing.T) {
	scenario(t, "s.toml", lossyFlood+`expect = [{ always = "traffic.sent < 5" }]`)
	record := func(flags ...string) string {
		args := append([]string{"run", "s.toml", "--no-rerun", "--trace", "t.jsonl"}, flags...)
		require.Equal(t, exitFailed, meshsim(args...).status)
		return read(t, "t.jsonl")
	}
	messagesOf := func(text string) outcome {
		write(t, "t.jsonl", text)
		got := meshsim("export", "t.jsonl", "--to", "csv", "--table", "messages")
		require.Equal(t, exitPassed, got.status, got.stderr)
		assert.Contains(t, got.stderr, "covers only the recorded part")
		return got
	}
	want := messagesOf(record("--fail-fast")).stdout
	for _, level := range []string{"summary", "protocol"} {
		assert.Equal(t, want, messagesOf(record("--fail-fast", "--trace-level", level)).stdout, level)
	}

	truncated, _, _ := strings.Cut(record("--fail-fast", "--trace-level", "protocol"), `{"end":`)
	got := messagesOf(truncated)
	assert.Equal(t, strings.Count(want, "\n"), strings.Count(got.stdout, "\n"))
	assert.Contains(t, got.stderr, "may be wrong")

	whole := strings.Replace(record("--trace-level", "protocol"), `,"interrupted":false`, "", 1)
	interruptedLater := strings.TrimSuffix(whole, "}\n") + `,"interrupted":true}` + "\n"
	assert.Greater(t, strings.Count(messagesOf(interruptedLater).stdout, "\n"), strings.Count(want, "\n"))
}
