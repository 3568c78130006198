package main

import (
	"fmt"
	"strings"
	"testing"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

func load(t *testing.T, name string, m mistake) *scenarios.Scenario {
	t.Helper()
	set := fmt.Sprintf("node_defaults.params.mistake=%q", m)
	s, err := scenarios.Load(nil, "testdata/"+name+".toml", scenarios.WithSet(set))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func run(t *testing.T, name string, m mistake) *scenarios.Result {
	t.Helper()
	r, err := load(t, name, m).Run(options)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestCorrectCodePasses(t *testing.T) {
	for _, name := range []string{
		"reboot_forgets", "no_increment", "rerr_copies", "drop_rrep", "detour", "expiry", "one_way", "contacts",
	} {
		if r := run(t, name, ""); !r.OK {
			t.Errorf("%s: %s", name, r.Failure())
		}
	}
}

func TestEachMistakeFailsItsScenario(t *testing.T) {
	for m, want := range map[mistake]string{
		rebootForgets: "loop_free",
		noIncrement:   "loop_free",
		rerrCopies:    "loop_free",
		dropRREP:      "traffic.in_time",
	} {
		if got := run(t, string(m), m).Failure(); !strings.Contains(got, want) {
			t.Errorf("%s: got the failure %q, want %s", m, got, want)
		}
	}
}

func TestDeterministic(t *testing.T) { meshtest.SameTwice(t, load(t, "detour", ""), options) }
