package integration

import (
	"testing"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

// walkers is a workload of docs/dev/performance.md: about 120 messages and 5,000 transfers an hour.
const walkers = `duration = "1h"
topology = { kind = "field", nodes = 50, area = ["1km", "1km"], range = "50m" }
mobility = [{ kind = "random_waypoint" }]
link = { bandwidth = "80Mbit/s" }
routing = { strategy = "epidemic" }
traffic = [{ interval = "1463s", size = 10000 }]
`

func BenchmarkWalkers(b *testing.B) {
	for _, set := range []string{"duration=1h", "duration=10h", "traffic[0].interval=146s", "routing.strategy=prophet"} {
		b.Run(set, func(b *testing.B) {
			s, err := load.Bytes([]byte("version = 5\n"+walkers), "walkers.toml", scenarios.WithSet(set))
			for err == nil && b.Loop() {
				_, err = run.Run(s, scenarios.Options{})
			}
			if err != nil {
				b.Fatal(err)
			}
		})
	}
}
