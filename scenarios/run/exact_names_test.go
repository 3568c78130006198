package run_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func scenarioWith(t *testing.T, kind, table string, entries ...string) *schema.Scenario {
	text := "version = 5\nduration = '1s'\nlink.latency = '2ms'\ntopology = { kind = '" + kind + "', path = 'l.csv' }"
	text += "\nfiles.'l.csv' = " + strconv.Quote(table+"\n") // In an embedded file, no guess is an error.
	s, err := load.File(scenariotest.Files("s.toml", text), "s.toml")
	require.NoError(t, err)
	s.AllowWarnings = entries
	return s
}

// rejected returns the mistakes in a table that the entries don't accept.
func rejected(t *testing.T, kind, table string, entries ...string) []run.Notice {
	all := tally.Lints(scenarioWith(t, kind, table, entries...))
	return slices.DeleteFunc(all, func(n run.Notice) bool { return n.Allowed })
}

func TestAnAcceptedGuessAcceptsNoOther(t *testing.T) {
	const links, plan = "source,target,%\np,q,%\nq,r,%\nr,p,", "source,target,start,end,%\np,q,0s,9s,%\nq,r,0s,9s,%\nr,p,0s,9s,"
	for _, c := range []struct{ cells, otherCells, stored, guess string }{
		{"loss 0.5 1", "loss 0.5 0.9", "loss:no_unit", "percent"},
		{"loss 0.5 0.9", "loss 0.5 1", "loss:no_unit", "fraction"},
		{"bandwidth 100 2000", "bandwidth 1500 2000", "bandwidth:no_unit", "mbit/s"},
		{"status planned up", "status planned testing", "status:unknown_value", "planned"},
		{"status Planned up", "status disabled up", "status:unknown_value", "planned"},
		{"status disabled up", "status disabled planned", "status:unknown_value", "switched_off"},
		{"status x#1 up", "status x#2 up", "status:unknown_value", "x%231"},
	} {
		for kind, form := range map[string]string{"file": links, "contacts": plan} {
			fill := func(cells string) string {
				table := form
				for cell := range strings.FieldsSeq(cells) {
					table = strings.Replace(table, "%", cell, 1)
				}
				return table
			}
			table, other := fill(c.cells), fill(c.otherCells)
			stored := "file:l.csv:" + c.stored
			exact := stored + "=" + c.guess
			found := rejected(t, kind, table)
			require.Len(t, found, 1, table)
			assert.Equal(t, [2]string{stored, exact}, [2]string{found[0].Name, found[0].ExactName}, table)
			assert.Empty(t, rejected(t, kind, table, exact), table)
			assert.Len(t, rejected(t, kind, other, exact), 1, other)
			assert.Empty(t, rejected(t, kind, other, stored), other)
		}
	}
}

func TestAWarningsNameDoesNotDependOnTheOrderOfRows(t *testing.T) {
	const header, client, mute = "source,target,Source Role\n", "gate,cafe,client\n", "cafe,hall,mute\n"
	for table, stored := range map[string]string{header + client + mute: "node[1]", header + mute + client: "node[0]"} {
		found := rejected(t, "file", table)
		require.Len(t, found, 1)
		assert.Equal(t, "scenario:node.role:no_effect", found[0].Kind)
		assert.Empty(t, rejected(t, "file", table, "scenario:node.role:no_effect"))
		assert.Empty(t, rejected(t, "file", table, "scenario:"+stored+".role:no_effect"))
	}
}

func TestEachMistakeIsOneWarningWhoseKindIsItsName(t *testing.T) {
	var kinds []string
	for _, w := range rejected(t, "file", "source,target,note,owner,status\np,q,1,2,planned\nq,r,1,2,spare") {
		kinds = append(kinds, strings.TrimPrefix(w.Kind, "file:l.csv:"))
	}
	assert.ElementsMatch(t, []string{"note:unknown", "owner:unknown", "status:unknown_value=planned", "status:unknown_value=spare"}, kinds)
}

func TestAcceptedRowHidesNoOtherInATally(t *testing.T) {
	const kind = "scenario:links.loss:almost_zero"
	var all tally.Warnings
	all.Add(1, "", []run.Notice{{Kind: kind, Allowed: true}, {Kind: kind}})
	require.Len(t, all, 1)
	assert.False(t, all[0].Allowed)
	assert.Equal(t, 1, all[0].Runs)
}

func TestThousandsOfUnknownColumnsAreNoError(t *testing.T) {
	testsize.FullOnly(t)
	header, row := "source,target", "p,q"
	for i := range 1500 {
		header += ",extra_" + strconv.Itoa(i)
		row += ",1"
	}
	assert.NotEmpty(t, rejected(t, "file", header+"\n"+row))
}

func TestAcceptedEndsDoNotAcceptCellsThatContradictThem(t *testing.T) {
	namesOf := func(table string) (names []string) {
		for _, n := range rejected(t, "file", table) {
			if n.Source == run.FromDataFile {
				names = append(names, strings.TrimPrefix(n.Kind, "file:l.csv:"))
			}
		}
		return names
	}
	for table, want := range map[string]string{
		"p,q,wifi\nq,r,wifi":                 "no_header=columns_1_2",
		"north,p,q\nnorth,q,r":               "no_header=columns_1_2_despite_2_3",
		"Near,Far,Kind\np,q,wifi\nq,r,wifi":  "no_header=columns_1_2_despite_odd_row",
		"barn,well,lora\np,q,wifi\nq,r,wifi": "no_header=columns_1_2_despite_odd_row",
		"p,q,wifi\nq,r,wifi\nbarn,well,lora": "no_header=columns_1_2_despite_odd_row",
		"Near,Far,km\np,q,1\nq,r,2":          "unknown_header=columns_1_2",
		"Area,Near,Far,km\nx,p,q,1\nx,q,r,2": "unknown_header=columns_1_2_despite_2_3",
	} {
		assert.Equal(t, []string{want}, namesOf(table), table)
	}
}
