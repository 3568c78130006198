//go:build linux && amd64 && (full || meshsim_host)

package commands

import "testing"

// Unlike other faults, a crash point strikes after some events of its instant. The oracles must accept those.

func TestOraclesAcceptPacketThatCausesCrash(t *testing.T) {
	const crash = `fault = [{ kind = "crash", nodes = ["n0"], before = "write", at = "3s", until = "6s" }]`
	const wire = `link = { latency = "20ms" }`
	for name, medium := range map[string]string{
		"wire":                 wire,
		"radio":                `radio = { preset = "ieee802154" }`,
		"unacknowledged radio": `radio = { preset = "ieee802154", retries = 0 }`,
	} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t)
			p.tiny(wire, medium+"\n"+crash)
			p.meshsim(passed, "fuzz tiny.toml --set fuzz.sample_oracles=false --seed 1 --runs 1")
		})
	}
}

// The first packet and the server's first sync both take 1 ms, and the seed decides which ends first.
func TestOraclesAcceptTransmissionJustBeforeCrash(t *testing.T) {
	p := newProject(t)
	p.scenario(`node = [{ id = "n0", command = ["bin/tiny", "serve"] }]
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100us", size = 125, count = 4 }]
fault = [{ kind = "crash", nodes = ["n0"], before = "sync", skip = 1, at = "0s", until = "1s" }]`)
	p.meshsim(passed, "fuzz s.toml --set fuzz.sample_oracles=false --set link.bandwidth=1Mbit/s --set link.queue_policy=codel --seed 1 --runs 4")
}
