package trustlaws

import (
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trust"
)

type newModel func(world.NodeEnv) trust.Model

// firstReport uses fixed seeds.
func firstReport(rule Rule, create newModel, checks uint64) string {
	c, err := New(rule, Judge{LargeMesh(), func(env world.NodeEnv) (trust.Model, error) { return create(env), nil }})
	if err != nil {
		return err.Error()
	}
	for seed := range checks {
		if report := c.Search(seed); report != "" {
			return report
		}
	}
	return ""
}

func TestCorrectRulesKeepTheLaws(t *testing.T) {
	testsize.FullOnly(t)
	boundedRule := Rule{Except: []string{string(lawCrowds)}, Promise: func(r Record) error {
		return demand(r.Level == trust.Blocked || r.Lies < 3+r.Truths/100 || r.Peers > 64, "three lies block, unless the table is full")
	}}
	for name, c := range map[string]struct {
		rule   Rule
		create newModel
	}{
		"state machine": {Rule{}, func(world.NodeEnv) trust.Model { return trust.StateMachine{} }},
		"beta": {Rule{}, func(world.NodeEnv) trust.Model {
			return &trust.Beta{Threshold: sim.Percent(65), Forgetting: sim.Percent(5), Tolerance: 4}
		}},
		"gossip":   {gossipRule, newGossip("")},
		"bucket":   {bucketRule, newBucket("")},
		"rank":     {rankRule, newRank("")},
		"core":     {coreRule, newCore("")},
		"strikes":  {strikesRule, strikes{}.new},
		"bounded":  {boundedRule, strikes{capacity: 64}.new},
		"election": {electionRule, strikes{elects: true}.new},
	} {
		t.Run(name, func(t *testing.T) { assert.Empty(t, firstReport(c.rule, c.create, testsize.Pick[uint64](10, 1000))) })
	}
}

func TestEachPlantedBugBreaksALaw(t *testing.T) {
	testsize.FullOnly(t)
	falsePromise, unstored := rankRule, coreRule
	falsePromise.Promise = func(r Record) error { return demand(r.Lies >= 3 == (r.Level == trust.Blocked), "three lies block") }
	unstored.Stored = false
	panics := Rule{Promise: func(Record) error { panic("planted") }}
	for name, c := range map[string]struct {
		rule   Rule
		create newModel
		want   string
	}{
		"no decay":           {gossipRule, newGossip("nodecay"), "rare lies don't block"},
		"uncapped":           {gossipRule, newGossip("uncapped"), "× truth"},
		"busy peer":          {gossipRule, newGossip("busy"), "truth"},
		"wall clock":         {gossipRule, newGossip("wallclock"), string(lawClock)},
		"reconnect":          {gossipRule, newGossip("reconnect"), "+ handshake"},
		"shared":             {gossipRule, newGossip("shared"), "independent records"},
		"panic":              {gossipRule, newGossip("panic"), "it panics: planted"},
		"lost remainder":     {bucketRule, newBucket("remainder-lost"), "tokens"},
		"overflowing bucket": {bucketRule, newBucket("bucket-overflows"), "the promise says"},
		"no escalation":      {bucketRule, newBucket("no-escalation"), "an offence suspends trust"},
		"own median":         {rankRule, newRank("median-includes-self"), "three of the only peer"},
		"unsorted median":    {rankRule, newRank("median-unsorted"), string(lawTwice)},
		"skipped vote":       {rankRule, newRank("count-skips"), string(lawVotes)},
		"false promise":      {falsePromise, newRank(""), "three lies block"},
		"half an override":   {coreRule, newCore("unjail"), "override"},
		"no decrement":       {coreRule, newCore("nodecrement"), "among eight"},
		"prefix":             {coreRule, newCore("prefix"), "override about"},
		"hearsay":            {coreRule, newCore("hearsay"), "warning"},
		"skipped on disk":    {coreRule, newCore("skip"), string(lawVotes)},
		"amnesty":            {coreRule, newCore("amnesty"), string(lawRestart)},
		"not Stored":         {unstored, newCore(""), "set TrustRule.Stored"},
		"not stored":         {Rule{Stored: true}, strikes{}.new, string(lawRestart)},
		"overflow":           {strikesRule, strikes{bug: "overflow"}.new, "6553"},
		"bounded table":      {Rule{}, strikes{capacity: 64}.new, string(lawCrowds)},
		"election":           {Rule{}, strikes{elects: true}.new, string(lawVotes)},
		"worst voters":       {electionRule, strikes{elects: true, bug: "worst"}.new, "the most truths count"},
		"panicking promise":  {panics, strikes{}.new, "TrustRule.Promise panics: planted"},
		"unknown law":        {Rule{Except: []string{string(lawPromise)}}, strikes{}.new, "allowed:"},
	} {
		t.Run(name, func(t *testing.T) {
			testsize.OneIn(t, 3)
			report := firstReport(c.rule, c.create, 100)
			assert.Contains(t, report, c.want)
			assert.Less(t, strings.Count(report, "\n"), 12)
		})
	}
}

func TestWarnersHaveRecords(t *testing.T) {
	var warnings, strangers int
	firstReport(Rule{}, func(world.NodeEnv) trust.Model {
		levels := map[sim.NodeID]trust.Level{}
		return judgeFunc{judge: func(e trust.Evidence) trust.Level {
			for _, voter := range e.Voters {
				warnings++
				if levels[voter] != trust.Trusted {
					strangers++
				}
			}
			levels[e.Peer] = trust.Next(e.Level, e.Kind)
			return levels[e.Peer]
		}}
	}, 20)
	assert.Positive(t, warnings)
	assert.Zero(t, strangers)
}

func TestTheDocumentationListsEveryLaw(t *testing.T) {
	doc, err := os.ReadFile("../../trust.go")
	require.NoError(t, err)
	for _, l := range slices.Concat(optionalLaws, []law{lawPromise, lawIgnores, lawVolatile, lawTwice, lawReads, lawContract}) {
		assert.Contains(t, string(doc), "//   - "+strconv.Quote(string(l)))
	}
}

type judgeFunc struct {
	trust.StateMachine
	judge func(trust.Evidence) trust.Level
}

func (j judgeFunc) Judge(e trust.Evidence) trust.Level { return j.judge(e) }

func demand(holds bool, promise string) error {
	if holds {
		return nil
	}
	return errors.New(promise)
}

func liesWithin(r Record, d time.Duration) int { return MostWithin(r.LieTimes, int64(d)) }

func liesInLast(r Record, d time.Duration) int {
	older, _ := slices.BinarySearch(r.LieTimes, int64(r.Now.Add(1-d)))
	return len(r.LieTimes) - older
}

func warning(e trust.Evidence) bool { return e.Kind == trust.Conflict && e.By == "warnings" }
func lie(e trust.Evidence) bool     { return e.Kind == trust.Conflict && e.By != "warnings" }

// promote trusts a peer that has authenticated.
func promote(e trust.Evidence) trust.Level {
	if e.Authenticated && e.Level == trust.Probing {
		return trust.Trusted
	}
	return e.Level
}

// demote takes trust away.
func demote(e trust.Evidence) trust.Level {
	if e.Level == trust.Trusted {
		return trust.Probing
	}
	return e.Level
}
