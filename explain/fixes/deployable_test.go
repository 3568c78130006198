package fixes

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

func TestListsNameRealKeys(t *testing.T) {
	s := stubSearch(t, "radio = { preset = 'long_fast', lora = { sf = 9 } }", "traffic.lost == 0", alwaysFails).Scenario
	s.Nodes, s.Traffic, s.Links = make([]schema.Node, 1), make([]schema.Traffic, 1), make([]schema.Links, 1)
	s.Knowledge.Sources = make([]schema.Source, 1)
	all := edit.Settings(effective.Explicit(s))
	const unlistedForThisScenario = `node.params node_defaults.params node.capabilities node.anchors node_defaults.anchors trust.anchors
		store.size store.lifetime store.copies store.retry store.drop memory.limit memory.sync_interval traffic.from traffic.to
		traffic.type traffic.domain traffic.source traffic.reply_size routing.managed`
	for key := range strings.FieldsSeq(unlistedForThisScenario) {
		all = append(all, edit.Setting{Key: key})
	}
	for _, list := range []keys{raised, lowered, timeouts, tradeOffs, choices, restorable, startTimes, assumptions, services} {
		for entry := range strings.FieldsSeq(string(list)) {
			path, _, _ := strings.Cut(entry, "=")
			assert.True(t, slices.ContainsFunc(all, func(k edit.Setting) bool { return keys(path).has(k.Key) }), path)
		}
	}
}

func TestDeployableChanges(t *testing.T) {
	const (
		fault    = "\nfault = [{ kind = 'link_set', links = 'n0->n1', set.loss = '100%', at = '2s' }]"
		learns   = "routing.strategy = 'link_state'"
		hasty    = "routing = { strategy = 'link_state', dead_interval = '2s' }"
		floods   = "routing = { strategy = 'gossip', fanout = 3 }"
		radio    = "radio = { preset = 'long_fast', power = '14dBm' }"
		managed  = radio + "\nrouting = { strategy = 'managed_flood', max_hops = 3 }"
		late     = "node = [{ id = 'n1', start = '3s' }]"
		sessions = "session = { enabled = true, mtu = 4000 }"
		reset    = ""
	)
	for _, row := range []struct {
		name, scenario, key, value string
		want                       bool
	}{
		{"the helpful direction", floods, "routing.fanout", "4", true},
		{"the other direction", floods, "routing.fanout", "1", false},
		{"a shorter timeout", learns + fault, "routing.dead_interval", `"3s"`, true},
		{"a longer timeout", learns, "routing.dead_interval", `"40s"`, true},
		{"a default that would overlook a fault", learns + fault, "routing.hello_interval", `"1100ms"`, false},
		{"an own timeout that is too short", hasty + fault, "routing.dead_interval", `"4s"`, true},
		{"an own timeout that would never expire", hasty + fault, "routing.dead_interval", `"1h"`, false},
		{"a listed choice", learns, "routing.metric", `"etx"`, true},
		{"a choice that raises a warning", learns + fault, "routing.metric", `"etx"`, false},
		{"an amount that raises a warning", managed, "routing.max_hops", "12", false},
		{"an unlisted choice", learns, "routing.strategy", `"flood"`, false},
		{"an own value undone", sessions, "session.mtu", reset, true},
		{"a protocol turned off", sessions, "session.enabled", reset, false},
		{"towards the default", radio, "radio.power", `"20dBm"`, true},
		{"beyond the default", radio, "radio.power", `"26dBm"`, false},
		{"an earlier start", late, "node[0].start", reset, true},
		{"a start that dodges a fault", late + fault, "node[0].start", reset, false},
		{"more traffic", "traffic = [{ interval = '4s' }]", "traffic[0].interval", `"1s"`, false},
		{"the simulator's own routing", learns, "routing.strategy", reset, false},
		{"an assumption", learns + "\nrouting.silent_breaks = true", "routing.silent_breaks", reset, false},
		{"a better network", "link.latency = '9ms'", "link.latency", reset, false},
	} {
		c := stubSearch(t, row.scenario, "traffic.lost == 0", alwaysFails)
		repair := tune(row.key, row.value)
		if row.value == reset {
			repair = unset(c.Scenario, row.key)[0]
		}
		assert.Equal(t, row.want, c.isDeployable(repair) && c.newLint(repair) == "", row.name)
	}
}

func TestAFixRaisesNoNewWarningInItsRun(t *testing.T) {
	c := stubSearch(t, "", "traffic.lost == 0", alwaysFails)
	c.Original.Warnings = "full_link"
	for warnings, want := range map[string]string{"": "", "full_link": "", "duty_cycle\nfull_link": "duty_cycle"} {
		trial := Trial{Repair: tune("routing.max_hops", "16"), Outcome: Outcome{Verdict: scenarios.Passed, Warnings: warnings}}
		assert.Equal(t, want, c.NewWarning(trial))
		assert.Equal(t, want == "", c.isFix(trial), warnings)
	}
}
