//go:build full

package faultmatrix

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }

// signs has, for each kind of fault, the observation by which a probe recognises it.
var signs = map[string]string{
	"crash_keep_state": "restart",
	"crash_lose_state": "restart",
	"crash_kill":       "restart",
	"pause":            "time",
	"stall":            "time",
	"clock_jump":       "time",
	"partition_twoway": "gap",
	"partition_oneway": "gap",
	"link_down":        "gap",
	"oneway_link":      "gap",
	"loss":             "gap",
	"delay":            "late",
	"hold":             "late",
	"duplicate":        "repeat",
	"permanent_crash":  "silence",
	"permanent_cut":    "silence",
	"disk":             "disk",
}

var needHosts = []string{"crash_kill", "stall", "disk"}

// code is a kind of users' code that runs the probe on every node.
type code struct {
	name     string
	keys     string // of [node_defaults]
	options  scenarios.Options
	isHost   bool
	untested []string // the kinds of faults that must be listed as untested; it must see all others
}

const probeScenario = `version = 5
name = "probe"
duration = "6s"
epoch = 2025-01-01T00:00:00Z
topology = { kind = "ring", nodes = 3 }
link = { latency = "5ms" }
routing = { strategy = "direct" }
measure = { warmup = "1s" }
fuzz = { kinds = [%q], judge = "all" }
expect = [{ name = "sees nothing", stays = "all(nodes, program(#).%s == 0)", from = "500ms" }]

[node_defaults]
%s
`

func TestEachKindOfFaultHasASign(t *testing.T) {
	assert.ElementsMatch(t, allKinds(t), slices.Collect(maps.Keys(signs)))
}

// allKinds returns the documented kinds. A test in package nemesis keeps that list complete.
func allKinds(t *testing.T) []string {
	field, _ := reflect.TypeFor[schema.Fuzz]().FieldByName("Kinds")
	list := regexp.MustCompile(`: ([^.]*)\.`).FindStringSubmatch(field.Tag.Get("doc"))
	require.NotNil(t, list)
	return strings.Split(list[1], ", ")
}

func TestCodeSeesEachFaultOrTheCampaignSaysSo(t *testing.T) {
	for _, c := range codes(t) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			for _, kind := range allKinds(t) {
				t.Run(kind, func(t *testing.T) {
					isRestart := kind == "crash_lose_state" && c.name == "whole node"
					if needsThisCode := c.isHost && slices.Contains(needHosts, kind); !isRestart && !needsThisCode {
						testsize.OneIn(t, 3)
					}
					c.check(t, kind)
				})
			}
		})
	}
}

func (c code) check(t *testing.T, kind string) {
	text := fmt.Sprintf(probeScenario, kind, signs[kind], c.keys)
	s, err := load.Bytes([]byte(text), "probe.toml", scenarios.WithNodes(c.options))
	require.NoError(t, err, kind)
	isUntested := slices.Contains(c.untested, kind)
	search := &campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 2, Runs: 8, Workers: 1, Faults: true, FailFast: true, Attempts: 1}
	if isUntested {
		search.Runs = 1
	}
	r, err := search.Run()
	if !c.isHost && slices.Contains(needHosts, kind) {
		assert.ErrorContains(t, err, "host", "%s must be refused", kind)
		return
	}
	require.NoError(t, err, kind)
	if isUntested {
		assert.Empty(t, r.Signatures, kind)
		assert.Contains(t, strings.Join(r.Faults.Untested(), "\n"), kind)
	} else if assert.Len(t, r.Signatures, 1, kind) {
		assert.EqualValues(t, "expectation sees nothing", r.Signatures[0].Signature, "%s: %s", kind, r.Signatures[0].Detail)
		assert.Positive(t, r.Faults.Injected[kind], "%s: the probe saw something without a fault", kind)
	}
}
