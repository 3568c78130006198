package swarm

import (
	"slices"

	"meshsim/fuzz/traits"
)

// factor is an optional feature whose presence the covering design decides. It is either on or off,
// or it is a key that is off or has one of several words.
type factor struct {
	// name is the feature or key as edit.Features spells it. A suffix after "/" tells factors
	// of the same key apart.
	name         string
	words        []string
	large, small int // percentage of large scenarios and close-ups in which it is on, unless pinned
	needs        []condition
	likelyWith   []condition // if any of these holds, the percentage is at least likely

	// A detail is pinned in a few large scenarios, but not paired with other factors.
	detail bool
}

// likely is the percentage for a factor that interacts with an earlier one that is on.
const likely = 50

// condition restricts an earlier factor to some words, or without words to being on.
type condition struct {
	factor  string
	words   []string
	negated bool
}

func with(factor string, words ...string) condition    { return condition{factor, words, false} }
func without(factor string, words ...string) condition { return condition{factor, words, true} }

func feature(name string, large, small int, needs ...condition) factor {
	return factor{name: name, large: large, small: small, needs: needs}
}

// key returns a factor with all words of a key.
func key(name string, large, small int, needs ...condition) factor {
	return feature(name, large, small, needs...).of(words(keyOf(name))...)
}

func (f factor) of(words ...string) factor { f.words = words; return f }

func (f factor) except(words ...string) factor {
	return f.of(slices.DeleteFunc(slices.Clone(f.words), func(w string) bool { return slices.Contains(words, w) })...)
}

// first moves a word to the front, where its pairs take precedence.
func (f factor) first(word string) factor {
	return f.of(append([]string{word}, f.except(word).words...)...)
}

func detail(f factor) factor { f.detail = true; return f }

// wordNeeds holds the conditions of single words.
var wordNeeds = map[string][]condition{"routing.strategy=managed_flood": {with("radio")}}

// favourites are words that are more likely than the others of their key, in large scenarios and in
// close-ups. The close-ups' strategies have the most state. The words for trust are the defaults, which most users run.
var favourites = map[string][2][]string{
	"routing.strategy":      {{"managed_flood"}, {"shortest_path", "flood", "link_state", "distance_vector", "adaptive", "managed_flood"}},
	"topology.kind":         {{"field"}, {"field"}},
	"fault.crash.lose":      {nil, {"nothing", "state"}},
	"adversary.behaviour":   {nil, {"replay"}},
	"latency":               {nil, {"uniform"}},
	"trust.warnings":        {{"proof"}, {"proof"}},
	"trust.claims_overflow": {{"fair"}, {"fair"}},
}

// factors lists the factors, each after those that it needs. Two features are never paired if
// their conditions contradict each other.
func factors() []factor {
	return slices.Concat(networkFactors(), protocolFactors(), trustFactors(), faultFactors())
}

func networkFactors() []factor {
	large, radio, field := with("large"), with("radio"), with("topology.kind", "field")
	notPlain := without("plain")
	connected := func(kind string) factor {
		return detail(feature("topology."+kind+".connected", 60, 0, with("topology.kind/static", kind)))
	}
	return []factor{
		detail(feature("large", 100, 0)),
		feature("radio", 0, 0),                                   // see newDesign
		detail(feature("plain", 0, 0)),                           // likewise
		key("routing.strategy", 100, 100).first("managed_flood"), // which then gets every preset
		key("ties", 50, 50),

		key("topology.kind", 20, 4, notPlain).of("field", "contacts"),
		detail(key("topology.kind/static", 100, 0, large, without("topology.kind")).except("field", "contacts")),
		connected("random"), connected("geometric"), connected("small_world"), connected("scale_free"),
		feature("mobility.kind=file", 50, 50, field),
		detail(key("mobility.file.present", 50, 50, with("mobility.kind=file"))),
		feature("mobility.kind=random_waypoint", 70, 70, field),

		feature("link.geo", 2, 0, without("topology.kind", "field")),
		key("latency", 70, 40, notPlain, without("link.geo")).except("constant"),
		feature("link.loss", 35, 30, notPlain),
		feature("link.burst_loss", 20, 0, notPlain),
		feature("link.duplicate", 25, 8, notPlain),
		feature("link.reorder", 25, 3, notPlain),
		feature("link.corrupt", 20, 0, notPlain),
		feature("link.mtu", 20, 0, notPlain),
		feature("link.header", 25, 3),
		feature("link.fifo", 25, 3, notPlain),
		feature("link.zero_latency", 15, 0),
		feature("link.bandwidth", 40, 10),
		key("link.queue", 45, 60, with("link.bandwidth")).except("unlimited"),
		feature("node_defaults.uplink", 15, 3, notPlain),
		feature("node_defaults.downlink", 15, 0, notPlain),
		key("link.queue_policy", 45, 50, notPlain, with("link.bandwidth"), without("node_defaults.uplink")).except("drop_tail"),
		feature("node_defaults.start=uniform", 10, 2),
		feature("node_defaults.clock_drift_ppm", 12, 0),

		key("radio.access", 75, 75, radio),
		feature("radio.duty_cycle", 20, 15, radio),
		feature("radio.retries", 40, 40, radio),
		feature("radio.queue", 30, 30, radio),
		key("radio.preset", 0, 0, radio, large).except(RarePresets...),
		detail(feature("radio.bitrate", 60, 100, radio, without("radio.preset", loRaPresets()...))),
		detail(feature("radio.preamble", 75, 75, with("radio.bitrate"))),
		detail(feature("radio.lora.sf", 20, 0, radio, without("radio.bitrate"), without("radio.preset", "ieee802154"))),
	}
}

func loRaPresets() []string {
	return key("radio.preset", 0, 0).except(RarePresets...).except("ieee802154").words
}

// RarePresets are each generated once per period, because the design has no room for their pairs. Those
// for LoRa differ from the others only in values that radio.lora covers.
var RarePresets = []string{"medium_turbo", "lite_fast", "lite_slow", "narrow_fast", "narrow_slow", "tiny_fast", "tiny_slow", "wifi"}

func protocolFactors() []factor {
	stores, session := with("routing.strategy", storeStrategies()...), with("session.enabled")
	return []factor{
		key("registry.start", 15, 8).except("all"),
		feature("registry.announce_interval", 10, 15),
		feature("registry.expire", 60, 60, with("registry.start")),
		feature("routing.seen_max", 3, 6),
		feature("routing.rate_limit", 8, 8),
		feature("mesh.signatures=ed25519", 0, 0, with("large")), // costs 80 µs per hop
		feature("trust.on_replay=malicious", 20, 30),

		key("store.size", 55, 55, stores).except("unlimited"),
		key("store.drop", 100, 100, with("store.size")),
		feature("store.lifetime", 40, 40, stores),

		feature("session.enabled", 30, 40, without("routing.strategy", storeStrategies()...)),
		key("session.overflow", 70, 70, session),
		key("session.congestion", 60, 70, session),
		key("session.on_reconnect", 100, 100, session),
		feature("session.window", 45, 45, session),
		feature("session.mtu", 30, 30, session),
		feature("session.read_interval", 35, 35, session),
		feature("action.kind=disconnect", 50, 40, session),

		feature("traffic.kind=requests", 0, 40),
		feature("traffic.kind=handshakes", 0, 35),
		feature("traffic.kind=reflections", 20, 35),
		feature("memory.sync_interval", 60, 70, with("traffic.kind=reflections")),
		feature("memory.limit", 35, 45, with("traffic.kind=reflections")),
		feature("action.kind=set_presence", 30, 8),
		feature("action.kind=block", 10, 10),
	}
}

func trustFactors() []factor {
	knowledge, deception := with("knowledge"), "adversary.behaviour/deception"
	return []factor{
		feature("knowledge", 25, 50),
		feature("traffic.kind=facts", 85, 95, knowledge),
		feature("traffic.kind=claims", 55, 55, knowledge),
		key("trust.verify", 75, 75, knowledge),
		key("trust.warnings", 75, 75, knowledge),
		key("trust.introductions", 55, 65, knowledge).except("none"),
		key("trust.claims_overflow", 55, 55, with("traffic.kind=claims")),
		feature("trust.introduction_expire", 45, 45, with("trust.introductions")),
		feature("trust.introductions_max", 45, 55, with("trust.introductions")),
		feature("trust.decay", 15, 15, knowledge),
		feature("trust.strikes", 30, 30, knowledge),
		feature("trust.strike_expire", 35, 35, with("trust.strikes")),
		feature("trust.min_age", 20, 20, knowledge),
		feature("trust.anchors", 30, 40, knowledge),

		key("adversary.behaviour", 20, 3).except(traits.Deceptions...),
		key(deception, 30, 20, knowledge).of(traits.Deceptions...),
		feature("adversary.rejoin_after", 8, 2, without("topology.kind"), without(deception, "sybil")),
		detail(key("adversary.nodes", 50, 0, with("adversary.behaviour"), without(deception), without("adversary.rejoin_after")).except("nodes")),
	}
}

// faultFactors has a factor for each kind of fault. Close-ups have few pauses and skewed clocks,
// which exempt a node from the rules about timing.
func faultFactors() (all []factor) {
	inCloseUps := map[string]int{"crash": 65, "partition": 20, "isolate": 20, "link_down": 25}
	likelyWith := map[string][]condition{
		"crash":    {with("adversary.behaviour", "replay")},
		"link_set": {with("link.queue_policy"), with("latency", "profile")},
	}
	for _, kind := range words("fault.kind") {
		f := feature("fault.kind="+kind, 18, inCloseUps[kind])
		if f.likelyWith = likelyWith[kind]; kind != "pause" && kind != "clock_skew" { // all others affect links
			f.needs = []condition{without("plain")}
		}
		all = append(all, f)
	}
	return append(all,
		key("fault.crash.lose", 100, 100, with("fault.kind=crash")),
		detail(key("fault.link_set.set.queue", 40, 40, with("fault.kind=link_set"), without("radio"))))
}
