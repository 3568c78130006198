package main

import (
	"flag"
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

var patience = flag.Int("patience", 5, "the most truths that the liar tells first")

// With -patience 20, this finds the rule's weakness: six truths pay for three lies.
func TestThreeLiesBlock(t *testing.T) {
	meshtest.CheckProperty(t, options, func(t *rapid.T) *scenarios.Scenario {
		truths := rapid.IntRange(0, *patience).Draw(t, "truths")
		s, err := scenarios.Load(nil, "liar.toml", scenarios.WithSet(
			fmt.Sprintf("adversary[0].at=%ds", truths+1), fmt.Sprintf("traffic[0].count=%d", truths+3)))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}, nil) // the scenario's expectation is the property
}
