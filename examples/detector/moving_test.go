package main

import (
	"testing"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
)

func TestFutureContactsChangeNothing(t *testing.T) {
	s, err := scenarios.Load(nil, "crash.toml", scenarios.WithSet("duration=10s", "fault=[]",
		`topology={ kind = "field", nodes = 20, area = "300m", range = "90m" }`,
		`mobility=[{ kind = "random_waypoint", speed = "3m/s", pause = "0s" }]`,
		`expect=[{ always = "all(programs, program(#).suspects == 0)" }]`))
	if err != nil {
		t.Fatal(err)
	}
	f, err := rerun.Fork(s, 9*time.Second, []string{"duration=20s"}, scenarios.Options{NewProtocols: newDetector})
	if err != nil {
		t.Fatal(err)
	}
	if !f.B.OK {
		t.Error(f.B.Failure())
	}
}
