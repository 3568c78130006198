package main

import (
	"fmt"
	"testing"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

var options = scenarios.Options{NewPolicy: newCounter}

// In a room, all nodes hear each frame, so a message costs as many frames as the counter allows.
// Without collisions, only relays that end their back-off in the same slot add to that.
func TestFramesInARoom(t *testing.T) {
	for _, copies := range []int{2, 3, 5} {
		s, err := scenarios.Load(nil, "town.toml", scenarios.WithSet(
			"topology.area=100m", "radio.collisions=false", fmt.Sprint("node_defaults.params.copies=", copies)))
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(options)
		if err != nil {
			t.Fatal(err)
		}
		if frames := float64(r.Metrics.Radio.Frames) / float64(r.Metrics.Traffic.Sent); frames < float64(copies) || frames > float64(copies)+0.9 {
			t.Errorf("copies = %d: %.2f frames per message", copies, frames)
		}
	}
}

// The same seed gives the same run.
func TestDeterministic(t *testing.T) {
	s, err := scenarios.Load(nil, "town.toml")
	if err != nil {
		t.Fatal(err)
	}
	meshtest.SameTwice(t, s, options)
}
