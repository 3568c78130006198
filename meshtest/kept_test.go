package meshtest_test

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

const twoHops = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", interval = "100ms", arrivals = "periodic", count = 2 }]
expect = [{ at_end = "traffic.delivered == 2" }]
`

func TestKeptFailuresRunFirst(t *testing.T) {
	buggy := scenarios.Options{NewPolicy: lazy}
	oneHop := func(r *scenarios.Result) error {
		if r.Metrics.Traffic.Hops.Max > 1 {
			return errors.New("too far")
		}
		return nil
	}
	for name, c := range map[string]struct {
		file, text, log string
		options         scenarios.Options
		holds           func(*scenarios.Result) error
		fails           bool
	}{
		"bug":      {file: "a.kept.toml", text: twoHops, options: buggy, fails: true, log: "no route"},
		"fixed":    {file: "a.kept.toml", text: twoHops, log: "passed "},
		"property": {file: "a.kept.toml", text: twoHops, holds: oneHop, fails: true, log: "a.kept.toml fails: property: too far"},
		"vacuous":  {file: "a.kept.toml", text: twoHops + "history = { model = 'kv' }", fails: true, log: "is vacuous"},
		"damaged":  {file: "a.kept.toml", text: "[", fails: true, log: "can't be read"},
		"not kept": {file: "a.fail.toml", text: twoHops, options: buggy, log: "a.fail.toml; meshsim keep"},
	} {
		t.Run(name, func(t *testing.T) {
			r := try(t, func(r *recorder) {
				saveFor(r, c.file, c.text)
				meshtest.Check(r, c.options, func(t *rapid.T) *scenarios.Scenario {
					return meshtest.Scenarios(meshtest.Limits{Nodes: 2}).Draw(t, "scenario") // too small for the bug
				}, c.holds)
			})
			assert.Equal(t, c.fails, r.failed)
			assert.Contains(t, r.log.String(), c.log)
		})
	}
	r := try(t, func(r *recorder) {
		saveFor(r, "a.kept.toml", twoHops)
		meshtest.Fuzz(r, "detour", 1, buggy)
	})
	assert.Contains(t, r.log.String(), "a.kept.toml fails")
}

func saveFor(r *recorder, file, text string) {
	require.NoError(r, os.MkdirAll("testdata/recorded", 0o777))
	require.NoError(r, os.WriteFile("testdata/recorded/"+file, []byte(text), 0o666))
}

func TestCauseAndFileComeFirst(t *testing.T) {
	testsize.FullOnly(t)
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{NewPolicy: lazy}, func(t *rapid.T) *scenarios.Scenario {
			s := meshtest.Scenarios(meshtest.Limits{Nodes: 4}).Draw(t, "scenario")
			s.Expects = []schema.Expect{{AtEnd: "traffic.delivery_ratio == 1"}}
			return s
		}, nil)
	})
	require.True(t, r.failed)
	head := strings.Join(strings.Split(r.log.String(), "\n")[:8], "\n") // go test and skipped files add a line each
	assert.Contains(t, head, "cause: it passes with built-in nodes")
	assert.Contains(t, head, "drawn.fail.toml")
	assert.NotContains(t, r.log.String(), "[rapid] draw")
}
