package fixes

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"sync"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// A fix may make only the changes in these lists. Any other change is at most a trigger.
const (
	// raised may grow.
	raised keys = `routing.max_hops routing.seen_max routing.fanout routing.ack_timeout routing.rate_burst registry.expire
		node.max_hops node.store traffic.max_hops store.size store.lifetime store.copies memory.limit
		session.max_queue session.window session.block_timeout handshake.tries handshake.rounds
		trust.quorum trust.warners trust.claims_max trust.verify_timeout trust.timestamp_window trust.decay`

	// lowered may shrink.
	lowered keys = `routing.dead_interval routing.hello_interval registry.announce_interval store.retry memory.sync_interval
		session.heartbeat session.heartbeat_timeout session.reconnect_min session.reconnect_max session.rto_min session.rto_max
		session.mtu handshake.retry handshake.backoff trust.pacing_rate trust.strikes trust.tolerance`

	// timeouts may grow. With faults, which a longer one may merely overlook, that holds only for the user's own values.
	timeouts keys = `routing.dead_interval routing.hello_interval session.heartbeat_timeout`

	// tradeOffs may take any value, since each direction has its use.
	tradeOffs keys = `measure routing.advertise_interval routing.rate_limit routing.jitter trust.pacing session.overflow store.drop
		link.queue link.queue_policy links.queue links.queue_policy node.role node.params node_defaults.params
		radio.preset radio.lora radio.window radio.retries radio.queue`

	// choices may take these values.
	choices keys = `routing.strategy=link_state routing.strategy=distance_vector routing.metric=etx
		routing.periodic=false session.enabled=true session.on_reconnect=resume session.fast_retransmit=true handshake.auto=all
		trust.warnings=proof trust.votes=disjoint trust.on_replay=drop trust.model=beta
		knowledge.sources.tier=medium knowledge.sources.tier=high`

	// againstLosses are further choices if messages are missing. Other checks would lose their subject, such as the routes.
	againstLosses keys = `routing.strategy=flood routing.strategy=gossip routing.strategy=adaptive`

	// restorable may undo the user's own value. They may move towards their default, or return to the value that a --set replaced.
	restorable keys = `registry store memory routing.max_hops routing.fanout routing.file routing.seen_max
		routing.periodic routing.metric routing.ack_timeout routing.rate_burst routing.managed
		session.max_queue session.block_timeout session.heartbeat session.reconnect_min session.reconnect_max session.jitter
		session.rto_min session.rto_max session.congestion session.window session.read_interval session.mtu
		handshake.retry handshake.tries handshake.backoff handshake.rounds handshake.jitter handshake.retry_after
		trust.verify trust.quorum trust.anchors trust.warners trust.verify_timeout trust.timestamp_window trust.decay trust.pacing_rate
		trust.model trust.threshold trust.forgetting trust.tolerance trust.strikes trust.strike_expire trust.min_age trust.claims_max
		trust.claims_overflow trust.introductions trust.introduction_hops trust.introduction_expire trust.introductions_max
		radio.bitrate radio.preamble radio.frame radio.header radio.power radio.access radio.slot radio.senses radio.sensing
		radio.spacing radio.retry_window radio.ack
		traffic.from traffic.to traffic.arrivals traffic.phase traffic.rate traffic.interval traffic.size traffic.stop traffic.count
		traffic.max_hops traffic.ack traffic.type traffic.domain traffic.source traffic.reply_size
		node.capabilities node.anchors node.clock_offset node.clock_drift_ppm node.uplink node.downlink
		node.max_hops node.store node.radio node.power node.gain node_defaults.anchors`

	// startTimes are restorable without faults and adversaries. Otherwise an earlier start may merely dodge them.
	startTimes keys = `node.start traffic.start`
)

// jumboFrame is the largest mtu that an operator can choose.
const jumboFrame = 9000

// isDeployable reports whether an operator could make a repair. See isFix for the other conditions.
func (c *Search) isDeployable(r Repair) bool { return len(c.Unlisted(r)) == 0 }

// Unlisted returns the changes of a repair that no list allows.
func (c *Search) Unlisted(r Repair) Repair {
	// A default may follow another changed key. A large mesh has too many keys to list them for each of its own.
	after := sync.OnceValue(func() values { return valuesOf(c.repaired(r)) })
	return slices.DeleteFunc(slices.Clone(r), func(change Change) bool { return c.isListed(change, after) })
}

func (c *Search) isListed(change Change, after func() values) bool {
	switch {
	case change.IsDoubtful(): // its right value is unknown
		return false
	case change.Kind == Link && change.restores: // it corrects a slip in the map
		return true
	case change.Kind != Setting: // an operator can't have a better network, but can mend a link that generated faults expose
		return change.Kind == Link && change.Name != AllLinks && c.inFaultCampaign()
	case isUnder(change.Name, "links") && change.restores && c.inFaultCampaign():
		return true
	}
	key, hasFaults := change.Name, len(c.Scenario.Faults) > 0
	isChoice := func() bool {
		choice := key + "=" + Unquoted(after().text(key))
		missesMessages := c.Original.ByLoss() && isUnder(c.Original.FailedOn, "traffic")
		return choices.has(choice) || againstLosses.has(choice) && missesMessages
	}
	isUndisturbed := !hasFaults && len(c.Scenario.Adversaries) == 0
	switch {
	case key == "routing.rate_limit": // without an attacker, a new limit can only drop honest packets
		return len(c.Scenario.Adversaries) > 0 || c.writtenValues()[key] != ""
	case mtus.has(key): // milderRepairs needs the extreme, which liftsLimit then rejects
		old, now := c.originalValues().limit(key), after().limit(key)
		return old < now && (now <= jumboFrame || change.isReset())
	case tradeOffs.has(key):
		return true
	case key == strategyKey:
		return (change.restores || isChoice()) && c.isRealistic(Repair{change})
	case (restorable.has(key) || startTimes.has(key) && isUndisturbed) && c.undoesOwnValue(change, after):
		return true
	case raised.has(key) && after().limit(key) > c.originalValues().limit(key):
		return true
	case lowered.has(key) && after().limit(key) < c.originalValues().limit(key):
		return true
	case timeouts.has(key):
		isOwn := change.restores || c.writtenValues()[key] != ""
		return !hasFaults || isOwn && endsWithinRun(after().scenario, key)
	}
	return !isEnvironment(key) && isChoice()
}

// endsWithinRun reports whether the timeout that a key sets or implies can still expire.
func endsWithinRun(s *schema.Scenario, key string) bool {
	filled := s.WithDefaults()
	if isUnder(key, "session") {
		return effective.Session(filled).HeartbeatTimeout < s.Duration
	}
	return effective.DeadInterval(filled) < s.Duration
}

// undoesOwnValue reports whether a change resets a key, takes back a --set, or lies between the user's value and the default.
func (c *Search) undoesOwnValue(change Change, after func() values) bool {
	if change.Value == "" || change.restores {
		return true
	}
	key := change.Name
	own, now := c.originalValues().amount(key), after().amount(key)
	if own == now || c.writtenValues()[key] == "" {
		return false
	}
	return slices.ContainsFunc(unset(c.Scenario, key), func(reset Repair) bool {
		standard := valuesOf(reset.Of(c.Scenario)).amount(key)
		return standard != 0 && min(own, standard) <= now && now <= max(own, standard)
	})
}

// NewWarning returns the name of a warning that only the repaired scenario or its run has, or "".
func (c *Search) NewWarning(t Trial) string { return cmp.Or(c.newRunWarning(t), c.newLint(t.Repair)) }

func (c *Search) newLint(r Repair) string {
	if lints := c.newLints(r); len(lints) > 0 {
		return lints[0].Key
	}
	return ""
}

// newLints returns the warnings that only the repaired scenario has.
func (c *Search) newLints(r Repair) []diagnostic.Diagnostic {
	if c.known.lints == nil {
		c.known.lints = new(run.InputWarnings(c.Scenario))
	}
	lints, err := run.Validate(c.repaired(r))
	var problems schema.Errors
	errors.As(err, &problems)
	for _, p := range problems {
		if p.Mistake != "" { // a lint that is an error unless the scenario accepts it
			lints = append(lints, p)
		}
	}
	return slices.DeleteFunc(lints, func(p diagnostic.Diagnostic) bool {
		isRefusal := !p.Warning && p.Mistake != "" // which the original can't have had
		return !isRefusal && slices.ContainsFunc(*c.known.lints, func(old diagnostic.Diagnostic) bool { return old.Key == p.Key })
	})
}

func (c *Search) newRunWarning(t Trial) string {
	for name := range strings.SplitSeq(t.Warnings, "\n") {
		isSideEffect := name == "full_link" && t.changesQueue() // a shorter queue drops more; hidesOverload judges the load
		if name != "" && !isSideEffect && !c.Original.warnsOf(name) {
			return name
		}
	}
	return ""
}

func (o Outcome) warnsOf(name string) bool {
	return slices.Contains(strings.Split(o.Warnings, "\n"), name)
}
