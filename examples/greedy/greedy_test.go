package main

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// torus draws a torus that loses copies, and up to three faults.
func torus(t *rapid.T) *scenarios.Scenario {
	s := &scenarios.Scenario{
		Name: "torus", Duration: 10 * time.Second,
		Topology: schema.Topology{Kind: schema.Torus{Rows: rows, Columns: columns}},
		Link:     meshtest.Links().Draw(t, "links"),
		Routing:  schema.Routing{MaxHops: 32},
		Traffic:  []schema.Traffic{{Kind: schema.Messages{}, Interval: time.Second}},
	}
	for range rapid.IntRange(0, 3).Draw(t, "faults") {
		s.Faults = append(s.Faults, meshtest.Faults(s).Draw(t, "fault"))
	}
	return s
}

// Whatever fails, no message goes in circles until it reaches the hop limit.
func TestNoCircles(t *testing.T) {
	meshtest.Check(t, scenarios.Options{NewPolicy: newGreedy}, torus, func(r *scenarios.Result) error {
		if n := r.Metrics.Drops["loop"] + r.Metrics.Drops["hop_limit"]; n > 0 {
			return fmt.Errorf("%d messages go in circles", n)
		}
		return nil
	})
}

// The same seed gives the same run.
func TestDeterministic(t *testing.T) {
	s, err := scenarios.Load(nil, "torus.toml")
	if err != nil {
		t.Fatal(err)
	}
	meshtest.SameTwice(t, s, scenarios.Options{NewPolicy: newGreedy})
}
