package control

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"meshsim/internal/effective"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// A fix may make only the changes in these lists. Any other change is at most a trigger.
const (
	// raised may grow.
	raised keys = `routing.max_hops routing.seen_max routing.fanout routing.ack_timeout routing.rate_burst registry.expire
		node.max_hops node.store traffic.max_hops traffic.rate store.size store.lifetime store.copies memory.limit
		session.max_queue session.window session.block_timeout handshake.tries handshake.rounds
		trust.quorum trust.warners trust.claims_max trust.verify_timeout trust.timestamp_window trust.decay`

	// lowered may shrink.
	lowered keys = `routing.dead_interval routing.hello_interval registry.announce_interval store.retry memory.sync_interval
		session.heartbeat session.heartbeat_timeout session.reconnect_min session.reconnect_max session.rto_min session.rto_max
		session.mtu handshake.retry handshake.backoff trust.pacing_rate trust.strikes trust.tolerance traffic.interval`

	// timeouts may grow. With faults, which a longer one may merely overlook, that holds only for the user's own values.
	timeouts keys = `routing.dead_interval routing.hello_interval session.heartbeat_timeout`

	// tradeOffs may take any value, since each direction has its use.
	tradeOffs keys = `measure routing.advertise_interval routing.rate_limit routing.jitter trust.pacing session.overflow store.drop
		link.queue link.queue_policy links.queue links.queue_policy node.role node.params node_defaults.params
		radio.preset radio.lora radio.window radio.retries radio.queue`

	// choices may take these values.
	choices keys = `routing.strategy=link_state routing.strategy=distance_vector routing.metric=etx routing.repair=true routing.damping=true
		routing.periodic=false session.enabled=true session.on_reconnect=resume session.fast_retransmit=true handshake.auto=all traffic.to=each
		trust.repair=true trust.knowledge_first=true trust.warnings=proof trust.votes=disjoint trust.on_replay=drop trust.model=beta`

	// restorable may undo the user's own value. They may move towards their default, or return to the value that a --set replaced.
	restorable keys = `routing registry store memory
		session.max_queue session.block_timeout session.heartbeat session.reconnect_min session.reconnect_max session.jitter
		session.rto_min session.rto_max session.congestion session.window session.read_interval session.mtu
		handshake.retry handshake.tries handshake.backoff handshake.rounds handshake.jitter handshake.retry_after
		trust.verify trust.quorum trust.anchors trust.warners trust.verify_timeout trust.timestamp_window trust.decay trust.pacing_rate
		trust.model trust.threshold trust.forgetting trust.tolerance trust.strikes trust.strike_expire trust.min_age trust.claims_max
		trust.claims_overflow trust.introductions trust.introduction_hops trust.introduction_expire trust.introductions_max
		radio.bitrate radio.preamble radio.frame radio.header radio.power radio.access radio.slot radio.senses radio.sensing
		radio.spacing radio.retry_window radio.ack traffic.ack traffic.phase traffic.stop traffic.count traffic.from
		node.capabilities node.anchors node.clock_offset node.clock_drift_ppm node.uplink node.downlink
		node.max_hops node.store node.radio node.power node.gain node_defaults.anchors`

	// startTimes are restorable without faults. Otherwise an earlier start may merely dodge them.
	startTimes keys = `node.start traffic.start`
)

// isDeployable reports whether an operator could make a repair. A fix must also pass isFix.
func (c *Search) isDeployable(r Repair) bool { return len(c.Unlisted(r)) == 0 && c.newLint(r) == "" }

// Unlisted returns the changes of a repair that no list allows.
func (c *Search) Unlisted(r Repair) Repair {
	repaired := sync.OnceValue(func() *scenarios.Scenario { return r.Of(c.Scenario) }) // a default may follow another key
	return slices.DeleteFunc(slices.Clone(r), func(change Change) bool {
		if change.Kind != Setting { // an operator can't have a better network, but can mend a link that generated faults expose
			return change.Kind == Link && change.Name != AllLinks && c.inFaultCampaign()
		}
		return tradeOffs.has(change.Name) || c.isListed(change, repaired())
	})
}

// isListed reports whether a key has moved in a direction that its list allows.
func (c *Search) isListed(change Change, repaired *scenarios.Scenario) bool {
	key, hasFaults := change.Name, len(c.Scenario.Faults) > 0
	before, after := amountIn(c.Scenario, key), amountIn(repaired, key)
	switch {
	case raised.has(key) && after > before, lowered.has(key) && after < before:
		return true
	case timeouts.has(key) && after > before:
		return !hasFaults || WrittenValues(c.Scenario)[key] != "" && endsWithinRun(repaired, key)
	case choices.has(key + "=" + Unquoted(ValueOf(repaired, key))):
		return true
	case restorable.has(key), startTimes.has(key) && !hasFaults:
		return change.Value == "" || change.undoesSet || c.approachesDefault(key, before, after)
	}
	return false
}

// endsWithinRun reports whether the timeout that a key sets or implies can still expire.
func endsWithinRun(s *scenarios.Scenario, key string) bool {
	filled := (*schema.Scenario)(s).WithDefaults()
	if isUnder(key, "session") {
		return filled.Session.HeartbeatTimeout < s.Duration
	}
	return effective.DeadInterval(filled) < s.Duration
}

// approachesDefault reports whether a new amount lies between the user's own and the default.
func (c *Search) approachesDefault(key string, before, after int64) bool {
	reset := unset(c.Scenario, key)
	if reset == nil || after == before {
		return false
	}
	standard := amountIn(reset[0].Of(c.Scenario), key)
	return min(before, standard) <= after && after <= max(before, standard)
}

// NewWarning returns the name of a warning that only the repaired scenario or its run has, or "".
func (c *Search) NewWarning(t Trial) string { return cmp.Or(c.newLint(t.Repair), c.newRunWarning(t)) }

func (c *Search) newLint(r Repair) string {
	c.lintOnce.Do(func() { c.lints = c.Scenario.Warnings() })
	for _, p := range r.Of(c.Scenario).Warnings() {
		if !slices.ContainsFunc(c.lints, func(old scenarios.Problem) bool { return old.Key == p.Key && old.Lint == p.Lint }) {
			return cmp.Or(p.Lint, p.Key)
		}
	}
	return ""
}

func (c *Search) newRunWarning(t Trial) string {
	known := strings.Split(c.Original.Warnings, "\n")
	for name := range strings.SplitSeq(t.Warnings, "\n") {
		if name != "" && !slices.Contains(known, name) {
			return name
		}
	}
	return ""
}
