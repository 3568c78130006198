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

// Groups has every built-in scenario once, in the order in which to read them.
var Groups = []Group{
	{"start here", "a tour of the main features", []string{
		"turncoat", "three-nodes", "abilene-partition", "detour", "full-stack", "workload",
	}},
	{"networks", "generated topologies, real networks, contact plans", []string{
		"nsfnet", "geant2001", "karate", "freifunk-cloud", "small-world", "geometric", "satellite-passes", "store-and-forward",
	}},
	{"delay-tolerant networks", "moving nodes, store-carry-forward", []string{
		"village-bus", "moon-rovers", "forty-walkers",
	}},
	{"radios", "a shared channel: LoRa and IEEE 802.15.4", []string{
		"hidden-terminal", "lora-town", "sensor-handshake",
	}},
	{"links and queues", "loss, latency, bandwidth, queues", []string{
		"burst-loss", "long-tail", "bottleneck", "shared-uplink", "standing-queue", "stalled-link",
	}},
	{"faults", "link failures, node crashes, clock skew", []string{
		"flapping-link", "flapping-mesh", "swizzle", "mesh-churn", "crash-restart", "pause-backlog", "clock-ahead", "partition-heals",
	}},
	{"routing", "strategies, convergence, hop limits", []string{
		"routing-ring", "routing-geometric", "routing-geant", "flood-abilene", "torus-flood", "torus-gossip", "hop-limit-flood", "line-hop-limit",
	}},
	{"handshake", "authentication under loss, crashes and replay attacks", []string{
		"first-contact", "simultaneous-open", "handshake-storm", "handshake-crash", "clock-drift", "overloaded-peer", "replay", "replay-framing",
		"identity-override",
	}},
	{"trust", "how trust is established and liars are detected", []string{
		"one-liar", "liars-partition", "on-off-liar", "equivocation", "slander", "slander-relayed", "introductions", "anchors", "decay", "override",
		"collusion", "coalition", "whitewashing", "liar",
	}},
	{"adversaries on messages", "nodes that drop or alter messages", []string{
		"blackhole", "blackhole-ring", "tamper", "rate-limit",
	}},
	{"claims, consent, memory", "verified claims, human consent, replicated notes", []string{
		"claim-partition", "forgetful-claims", "false-citation", "sybils", "sybils-quorum-3", "consent", "late-joiner",
	}},
	{"web4", "the Web4 mesh's promises, checked on built-in nodes", []string{
		"web4-handshake", "web4-trust", "web4-late-joiner", "web4-replay", "web4-partition", "web4-liar",
	}},
	{"sessions", "reliable transport over unreliable links", []string{
		"bottleneck-sessions", "slow-reader", "flapping-session", "late-not-lost", "heartbeat", "peer-restarts", "overflow-block", "overflow-drop-newest",
		"overflow-drop-oldest", "overflow-error", "lossy-flood-session", "lossy-gossip-session", "lossy-link-state-session", "session-replay",
		"slow-forwarder",
	}},
}

// GroupOf returns the name of the group of a built-in scenario, or "".
func GroupOf(scenario string) string {
	for _, g := range Groups {
		if slices.Contains(g.Scenarios, scenario) {
			return g.Name
		}
	}
	return ""
}
