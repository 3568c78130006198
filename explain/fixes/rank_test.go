package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

func TestRanks(t *testing.T) {
	const text = `routing.max_hops = 2
session = { enabled = true, heartbeat_timeout = "1s" }
node = [{ id = "n0", clock_offset = "1h", lat = 1, lon = 1 }]
fault = [{ kind = "isolate", nodes = "n1", at = "2s" }]`
	c := stubSearch(t, text, "traffic.lost == 0", alwaysFails)
	for _, row := range []struct {
		key, value string
		want       rank
	}{
		{"routing.max_hops", "8", ownValue},
		{"session.heartbeat_timeout", `"500ms"`, ownValue},
		{"session.reconnect_max", `"2s"`, newKey},
		{"routing.strategy", `"link_state"`, otherService},
		{"routing.periodic", "true", onlyCause},
		{"session.heartbeat_timeout", `"4s"`, ownValue},
		{"session.heartbeat_timeout", `"40s"`, onlyCause},
		{"routing.strategy", `"direct"`, onlyCause},
		{"node[0].lat", "2", onlyCause},
		{"link.latency", `"1ms"`, onlyCause},
	} {
		assert.Equal(t, row.want, c.rankOf(tune(row.key, row.value)), "%s = %s", row.key, row.value)
	}
	assert.Equal(t, ownValue, c.rankOf(unset(c.Scenario, "node[0].clock_offset")[0]))
	assert.Equal(t, onlyCause, c.rankOf(unset(c.Scenario, "session.enabled")[0]))
}

func TestSomeChangesOnlyNameACause(t *testing.T) {
	const hellos = `routing = { strategy = "link_state", hello_interval = "1s", advertise_interval = "1m" }
fault = [{ kind = "isolate", nodes = "n1", at = "2s" }]`
	const radio = "radio = { preset = 'long_fast', duty_cycle = '1%' }\nnode = [{ id = 'n0', power = '14dBm' }]"
	for _, row := range []struct {
		text, key, value string
		want             bool
	}{
		{hellos, "routing.hello_interval", `"250ms"`, false},
		{hellos, "routing.hello_interval", `"1m"`, true},
		{radio, "node[0].power", `"20dBm"`, false},
		{radio, "node[0].power", `"26dBm"`, true},
		{radio, "radio.duty_cycle", `"10%"`, true},
	} {
		c := stubSearch(t, row.text, "traffic.lost == 0", alwaysFails)
		trial := Trial{Repair: tune(row.key, row.value), Outcome: Outcome{Verdict: scenarios.Passed}}
		assert.Equal(t, row.want, c.OnlyNamesCause(trial), "%s = %s", row.key, row.value)
	}
}

func TestTheSearchGoesOnAfterACostlyRepair(t *testing.T) {
	c := stubSearch(t, "routing.max_hops = 2", "traffic.lost == 0", func(s *schema.Scenario) Outcome {
		switch {
		case s.Routing.MaxHops != 2:
			return Outcome{Verdict: scenarios.Passed, Delivered: 1}
		case s.Routing.Strategy == "link_state":
			return Outcome{Verdict: scenarios.Passed, Delivered: 10}
		}
		return Outcome{Verdict: scenarios.Failed, Unmet: 1, Delivered: 10}
	})
	found := c.Find(nil)
	require.NotNil(t, found.Fix)
	assert.Equal(t, strategyKey, found.Fix.Repair[0].Name)
	assert.True(t, c.OnlyNamesCause(found.Trials[0]))
}

func TestTheSensibleChoiceBeatsTheShortestRun(t *testing.T) {
	c := stubSearch(t, "radio.preset = 'long_slow'", "traffic.lost == 0", alwaysFails)
	for _, row := range []struct{ key, better, worse string }{
		{"routing.strategy", `"link_state"`, `"flood"`},
		{"routing.strategy", `"distance_vector"`, `"gossip"`},
		{"radio.preset", `"long_fast"`, `"short_turbo"`},
	} {
		better := Trial{Repair: tune(row.key, row.better), Outcome: Outcome{Events: 100}}
		assert.Negative(t, c.compareChoices(better, Trial{Repair: tune(row.key, row.worse)}), row.better)
	}
}

func TestAnotherProtocolMustDeliverMore(t *testing.T) {
	c := stubSearch(t, "traffic = [{ rate = '1/s' }]", "traffic.lost == 0", alwaysFails)
	c.Original.FailedOn, c.Original.Delivered = "traffic.lost", 10
	for delivered, want := range map[int64]bool{10: false, 12: true} {
		o := Outcome{Verdict: scenarios.Passed, Delivered: delivered}
		assert.Equal(t, want, c.isFix(Trial{Repair: tune("session.enabled", "true"), Outcome: o}), delivered)
	}
}

func TestRoutesThatMissAnAttackerAreNoFix(t *testing.T) {
	c := stubSearch(t, "", "traffic.availability == 1", alwaysFails)
	c.Original.MainLoss = "adversary"
	for _, row := range []struct {
		name    string
		outcome Outcome
		want    bool
	}{
		{"no packet meets it", Outcome{}, false},
		{"other copies arrive", Outcome{Drops: map[string]int64{"adversary": 1}}, true},
		{"nodes block it first", Outcome{Caught: 1}, true},
	} {
		row.outcome.Verdict = scenarios.Passed
		assert.Equal(t, row.want, c.isFix(Trial{Repair: tune("routing.metric", `"etx"`), Outcome: row.outcome}), row.name)
	}
}

func TestOnlyTheQueueOfAnOverloadedLinkHidesAnOverload(t *testing.T) {
	c := stubSearch(t, "", "drops.queue_full == 0", alwaysFails)
	c.Original.OverloadedQueues = []run.OverloadedQueue{{Name: "link n0->n1", Size: schema.QueueSize{Unit: schema.QueueCopies, Max: 2}}}
	assert.True(t, c.hidesOverload(Trial{Repair: tune("links[0].queue", "100"), Outcome: overloadedWithoutLimit}))
	assert.False(t, c.hidesOverload(Trial{Repair: tune("links[1].queue", "100"), Outcome: c.Original}))
}

var overloadedWithoutLimit = Outcome{Verdict: scenarios.Passed, OverloadedQueues: []run.OverloadedQueue{{Name: "link n0->n1"}}}

func TestAQueueIsNotTheCauseOfAnOverload(t *testing.T) {
	const text = `link = { bandwidth = "50kbit/s", queue = 2 }
traffic = [{ from = "n0", to = "n1", rate = "10/s", size = 1000 }]`
	c := stubSearch(t, text, "traffic.lost == 0", func(s *schema.Scenario) Outcome {
		if s.Link.Queue == (schema.QueueSize{}) && s.Link.Bandwidth == 50_000 {
			return overloadedWithoutLimit
		}
		return alwaysFails(s)
	})
	require.Len(t, c.Removals(), 1, "the unlimited queue passes")
	assert.Empty(t, c.smallest(nil, nil))
}

func TestAnInterruptionOfTheLastRunCutsTheSearch(t *testing.T) {
	runs := 0
	search := func(stop func() bool) *Search {
		c := stubSearch(t, "", "traffic.lost == 0", func(s *schema.Scenario) Outcome { runs++; return alwaysFails(s) })
		runs, c.Stop = 0, stop
		require.Empty(t, c.Find(nil).Trials)
		return c
	}
	require.False(t, search(nil).Cut)
	last := runs
	assert.True(t, search(func() bool { return runs == last }).Cut)
}

func TestAllLinksGetASufficientMTU(t *testing.T) {
	c := stubSearch(t, "link.mtu = 1200", "drops.mtu == 0", func(s *schema.Scenario) Outcome {
		if mtu := s.Link.MTU; mtu != 0 && mtu < 2000 {
			return Outcome{Verdict: scenarios.Failed, Unmet: 1}
		}
		return Outcome{Verdict: scenarios.Passed}
	})
	assert.Equal(t, "2400", c.Find(nil).Trials[0].Repair[0].Value)
}

func TestAnMTUBeyondJumboFramesIsNoFix(t *testing.T) {
	c := stubSearch(t, "link.mtu = 1500", "drops.mtu == 0", alwaysFails)
	passed := Outcome{Verdict: scenarios.Passed}
	assert.True(t, c.isFix(Trial{Repair: tune("link.mtu", "6000"), Outcome: passed}))
	assert.False(t, c.isFix(Trial{Repair: tune("link.mtu", "12000"), Outcome: passed}))
	assert.False(t, c.isFix(Trial{Repair: unset(c.Scenario, "link.mtu")[0], Outcome: passed}))
}

func TestARunThatEndsBeforeItsDutyCycleIsNoFix(t *testing.T) {
	c := stubSearch(t, "radio.preset = 'short_fast'", "traffic.lost == 0", alwaysFails)
	c.Original.MainLoss, c.Original.Warnings = "duty_cycle", "duty_cycle"
	for warnings, want := range map[string]bool{"": true, "duty_cycle": false} {
		passed := Outcome{Verdict: scenarios.Passed, Warnings: warnings}
		assert.Equal(t, want, c.isFix(Trial{Repair: tune("radio.preset", `"short_turbo"`), Outcome: passed}), warnings)
	}
}
