package library

import (
	"embed"
	"slices"
)

// FS has the scenarios, their data files, and scenarios that failed once (regress).
//
//go:embed *.toml *.csv *.gml *.gv *.json *.graphml regress
var FS embed.FS

// Group is a list of built-in scenarios on the same subject.
type Group struct {
	Name      string
	About     string // what they show
	Scenarios []string
}

// Groups has every listed scenario once, in the order in which to read them. These are templates for users
// to copy. A built-in scenario in no group is a fixture: it runs by name, but is not listed.
var Groups = []Group{
	{"start here", "a tour of the main features", []string{
		"turncoat", "three-nodes", "abilene-partition", "detour", "full-stack",
	}},
	{"networks", "generated topologies, real networks, contact plans", []string{
		"nsfnet", "geant2001", "karate", "freifunk-cloud", "small-world", "geometric", "satellite-passes",
	}},
	{"delay-tolerant networks", "moving nodes, store-carry-forward", []string{
		"village-bus", "moon-rovers", "forty-walkers",
	}},
	{"radios", "a shared channel: LoRa and IEEE 802.15.4", []string{
		"hidden-terminal", "lora-town", "sensor-handshake",
	}},
	{"links and queues", "loss, latency, bandwidth, queues", []string{
		"burst-loss", "long-tail", "bottleneck", "standing-queue", "stalled-link",
	}},
	{"faults", "link failures, node crashes, clock skew", []string{
		"flapping-link", "swizzle", "mesh-churn", "crash-restart", "pause-backlog",
	}},
	{"routing", "strategies, convergence, hop limits", []string{
		"routing-ring", "routing-geometric", "line-hop-limit",
	}},
	{"handshake", "authentication under loss, crashes and replay attacks", []string{
		"first-contact", "handshake-storm", "clock-drift", "overloaded-peer", "replay", "replay-framing",
		"identity-override",
	}},
	{"trust", "how trust is established and liars are detected", []string{
		"one-liar", "liars-partition", "on-off-liar", "equivocation", "slander", "slander-relayed", "introductions", "anchors", "decay", "override",
		"collusion", "coalition", "whitewashing",
	}},
	{"adversaries on messages", "nodes that drop or alter messages", []string{
		"blackhole", "blackhole-ring", "tamper", "rate-limit",
	}},
	{"claims, consent, memory", "verified claims, human consent, replicated notes", []string{
		"claim-partition", "false-citation", "sybils", "consent", "late-joiner",
	}},
	{"sessions", "reliable transport over unreliable links", []string{
		"bottleneck-sessions", "slow-reader", "flapping-session", "heartbeat", "peer-restarts", "overflow-block", "lossy-link-state-session",
	}},
}

// GroupOf returns the name of the group of a built-in scenario, or "" for a fixture.
func GroupOf(scenario string) string {
	for _, g := range Groups {
		if slices.Contains(g.Scenarios, scenario) {
			return g.Name
		}
	}
	return ""
}
