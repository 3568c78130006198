package validate

import (
	"strings"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// Condition is a premise under which a run reads a key. The schema's tag needs names it.
//
// A condition may hold although the key changes nothing, as a generous hop limit does. But if it is false, the key
// must be unable to change the run. A law in tests/laws checks both directions.
type Condition struct {
	Name     string
	Needs    string   // completes "it needs"
	Switches []string // the keys that decide it, without indexes; * stands for the name of the key that needs it

	remedy string
	holds  func(k *givenKey) bool
}

// Conditions returns the table of conditions. The caller must not modify it.
func Conditions() []Condition { return conditions }

func condition(name, switches, needs, remedy string, holds func(*givenKey) bool) Condition {
	return Condition{name, needs, strings.Fields(switches), remedy, holds}
}

// ofStrategies returns the condition that the routing strategy has a property.
func ofStrategies(name string, has func(strategy.Strategy) bool) Condition {
	names := strings.Replace(strategy.List(has), " and ", " or ", 1)
	return condition(name, "routing.strategy", "the strategy "+names, "set routing.strategy",
		func(k *givenKey) bool { return has(k.strategy) })
}

func ofStrategy(name string) Condition {
	return ofStrategies(name, func(s strategy.Strategy) bool { return s.Name == name })
}

// Switches that several conditions share.
const (
	linkSwitches    = "topology.kind topology.path topology.assume assume links.between links.from links.to links.where "
	mediumSwitches  = "radio.preset radio.bitrate radio.lora links.wired "
	programSwitches = "node.exec node_defaults.exec "
	hostSwitches    = "node.go node.command node_defaults.go node_defaults.command "
	senderSwitches  = "traffic.kind action.kind adversary.behaviour " + programSwitches
	messageSwitches = "traffic.to traffic.file registry.announce_interval memory " + senderSwitches + hostSwitches
	trustSwitches   = "handshake.auto trust.anchors node.anchors node_defaults.anchors " + senderSwitches
)

var conditions = []Condition{
	condition("link_default", linkSwitches+"link.geo links.*", "a link without a value of its own",
		"to change all links, set it in an entry of [[links]] with where = {}", func(k *givenKey) bool { return k.links().Taken }),
	condition("unreplaced", linkSwitches, "a link whose value no other entry with where replaces",
		"narrow that entry, or put a narrower where before it", (*givenKey).isUnreplaced),
	condition("wire", mediumSwitches, "a wired link", "set wired = true in [[links]]",
		func(k *givenKey) bool { return k.links().Wire || !k.links().Taken }),
	condition("wires", mediumSwitches, "a wired link in the mesh", "set wired = true in [[links]]", (*givenKey).hasWires),
	condition("bandwidth", linkSwitches+"link.bandwidth links.bandwidth link.latency.profile links.latency.profile fault.set.bandwidth",
		"a link with a limited bandwidth, since no other link queues", "set bandwidth", (*givenKey).mayQueue),
	condition("limited", linkSwitches+"link.bandwidth", "a link with a limited bandwidth to multiply", "set a bit rate instead",
		func(k *givenKey) bool { return k.links().Bandwidth || !k.links().Taken }),
	condition("no_profile", "link.latency links.latency", "a link whose latency profile has no such column", "edit the profile",
		func(k *givenKey) bool { return k.links().Unrecorded || !k.links().Taken }),
	condition("coordinates", linkSwitches+mediumSwitches+"links.latency node.lat",
		"a wire between nodes with lat and lon that has no latency of its own",
		"remove the latencies of such links", func(k *givenKey) bool { return k.links().Taken }),
	condition("random_positions", "topology.nodes topology.sites node.x node.lat mobility.kind", "a node without a position, or [[mobility]]",
		"add such a node", (*givenKey).hasRandomPositions),

	condition("radio", mediumSwitches, "[radio]", "set radio.preset", func(k *givenKey) bool { return k.s.Radio != nil }),
	condition("radio_link", mediumSwitches, "a radio link", "remove wired",
		func(k *givenKey) bool { return !entryOf[schema.Links](k).Wired }),
	condition("node_radio", "node.radio", "a node with a radio", "remove radio = false",
		(*givenKey).nodeHasRadio),
	condition("power", "topology.kind topology.range radio.loss_1m node.power links.path_loss",
		"a range that follows from the power, but topology.range fixes it", "replace topology.range with radio.loss_1m",
		(*givenKey).powerMatters),
	condition("noise", mediumSwitches+"routing.strategy "+programSwitches, "LoRa, or nodes that use the SNR, as under managed_flood",
		"set radio.sensitivity instead", (*givenKey).noiseMatters),
	condition("field", "topology.kind", `a topology of kind "field"`, "set path_loss in [[links]] instead", (*givenKey).isField),
	condition("csma", "radio.access", `radio.access = "csma"`, "set that", func(k *givenKey) bool { return k.s.Radio.Access == "csma" }),
	condition("collisions", "radio.collisions", "collisions", "set radio.collisions = true",
		func(k *givenKey) bool { return k.Mesh.Radio.Collisions }),
	condition("retries", "radio.retries radio.preset", "retries", "set radio.retries above 0",
		func(k *givenKey) bool { return k.Mesh.Radio.Retries > 0 }),

	condition("node_default", "topology.kind topology.nodes topology.path node.*", "a node without a value of its own",
		"change the entries of [[node]]", func(k *givenKey) bool { return k.someNodeLacks(k.field.Key) }),
	condition("programs", programSwitches, "an external node", "set exec", (*givenKey).hasPrograms),
	condition("hosts", hostSwitches, "a Go daemon or library node", "set command or go",
		func(k *givenKey) bool { return assemble.HasHosts(k.s) }),
	condition("new_peers", "registry.start "+senderSwitches, "peers that are unknown at the start", "set registry.start",
		func(k *givenKey) bool {
			return k.s.Registry.Start != "all" || len(k.s.Adversaries) > 0 || k.hasPrograms()
		}),

	condition("path_checks", "expect", "an expectation on outages, reachability or traffic.worst_pair_ratio", "add one", (*givenKey).checksPaths),

	ofStrategy("static"),
	ofStrategy("link_state"),
	ofStrategy("adaptive"),
	ofStrategy("managed_flood"),
	ofStrategy("spray_and_wait"),
	ofStrategy("prophet"),
	ofStrategies("hellos", func(s strategy.Strategy) bool { return s.Learns }),
	ofStrategies("costs", func(s strategy.Strategy) bool { return s.Weighs }),
	ofStrategies("stores", func(s strategy.Strategy) bool { return s.Stores }),
	condition("forwarding", "routing.strategy", "a strategy that stores no messages", "set routing.max_hops instead",
		func(k *givenKey) bool { return !k.strategy.Stores }),
	condition("offers", "routing.strategy "+trustSwitches, "a strategy that offers its stored messages, or handshakes", "set routing.strategy",
		func(k *givenKey) bool { return k.strategy.Offers || k.hasTrust() }),
	condition("roles", "routing.strategy", "the strategy managed_flood, or for a mute node also flood or gossip", "set routing.strategy",
		(*givenKey).roleApplies),
	condition("fanout", "routing.strategy "+messageSwitches,
		"the strategy flood or gossip, or broadcasts under adaptive or a strategy with a single path",
		"set routing.strategy", (*givenKey).hasFanout),
	condition("floods", "routing.strategy "+messageSwitches, "flooded messages", "choose a strategy that floods, or send broadcasts",
		func(k *givenKey) bool { return !k.strategy.SinglePath || k.strategy.Learns || k.mayBroadcast() }),
	condition("default_hops", "routing.strategy traffic.max_hops session.enabled handshake.auto "+messageSwitches,
		"a message without a hop limit of its own", "change max_hops in [[traffic]]", (*givenKey).usesDefaultHops),
	condition("contacts", "topology.kind mobility.kind adversary.rejoin_after",
		"a contact plan or moving nodes, since it doesn't apply to faults", "add one", (*givenKey).hasContacts),
	condition("rate_limit", "routing.rate_limit", "a rate limit", "set routing.rate_limit",
		func(k *givenKey) bool { return k.s.Routing.RateLimit != 0 }),
	condition("store_default", "topology.nodes node.store", "a node without a buffer size of its own", "change store in [[node]]",
		func(k *givenKey) bool { return k.someNodeLacks("store") }),
	condition("store_limit", "store.size node.store", "a buffer that can be full", "set store.size", (*givenKey).hasStoreLimit),

	condition("trust", trustSwitches, "handshakes, anchors, facts or claims", `set handshake.auto = "neighbours"`, (*givenKey).hasTrust),
	condition("polls", "trust.verify "+senderSwitches, "polls about facts, or claims", `set trust.verify = "local_or_quorum"`,
		func(k *givenKey) bool { return k.s.Trust.Verify != "local" || k.hasClaims() }),
	condition("accusations", "trust.warnings", "accusations without proof, since one valid proof convicts",
		`set trust.warnings = "first_hand"`, func(k *givenKey) bool { return !effective.Proofs(k.s) }),
	condition("pacing", "trust.pacing", "pacing", "set trust.pacing = true", func(k *givenKey) bool { return effective.Paces(k.s) }),
	condition("beta", "trust.model", "the beta model", `set trust.model = "beta"`,
		func(k *givenKey) bool { return k.s.Trust.Model == "beta" }),
	condition("strikes", "trust.strikes", "strikes", "set trust.strikes", func(k *givenKey) bool { return k.s.Trust.Strikes > 0 }),
	condition("introductions", "trust.introductions "+senderSwitches, "introductions", "set trust.introductions",
		(*givenKey).hasIntroductions),
	condition("claims", senderSwitches, "claims", `add traffic of kind "claims"`, (*givenKey).hasClaims),
	condition("statements", senderSwitches, "facts, claims or an adversary", `add traffic of kind "facts"`,
		func(k *givenKey) bool {
			return schema.HasTraffic[schema.Facts](k.s) || k.hasClaims() || len(k.s.Adversaries) > 0
		}),
	condition("citations", "traffic.source action.source "+senderSwitches, "a claim that cites a source",
		"set source in a claim", (*givenKey).hasCitations),
	condition("rejoins", "adversary.rejoin_after", "an adversary that rejoins", "set rejoin_after",
		func(k *givenKey) bool { return entryOf[schema.Adversary](k).RejoinAfter != 0 }),

	condition("sessions", "session.enabled", "sessions", "set session.enabled = true", func(k *givenKey) bool { return k.s.Session.Enabled }),
	condition("unicast", messageSwitches, "unicast messages, facts or claims", "add such traffic", (*givenKey).mayUseSessions),
	condition("blocking", "session.overflow", `session.overflow = "block"`, "set that",
		func(k *givenKey) bool { return k.s.Session.Overflow == "block" }),

	condition("flow_default", "traffic.file",
		"an entry without a table of flows, since the table replaces this key; only rate, phase and stop apply to the rows that lack them, "+
			"and a factor to those that repeat",
		"give the value in a column of that table", (*givenKey).someFlowLacksKey),
	condition("periodic", "traffic.arrivals", "periodic arrivals, since Poisson arrivals are random already", `set arrivals = "periodic"`,
		(*givenKey).isPeriodic),
	condition("payload", "traffic.kind", "traffic of kind messages, requests or reflections", "change kind",
		func(k *givenKey) bool { return entryOf[schema.Traffic](k).Counts() }),
}
