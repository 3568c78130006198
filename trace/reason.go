package trace

import "meshsim/sim"

// Reason is why a copy was dropped.
type Reason uint8

// The reasons, in the order of the result document. Each has a row in reasons.
const (
	NoReason Reason = iota
	Loss
	BurstLoss
	QueueFull
	MTU
	Corrupt
	Partition
	LinkIsDown
	NodeIsDown
	HopLimit
	Loop
	NoRoute
	UnknownPeer
	Blocked
	Duplicate
	BadSignature
	Stale
	Replay
	IdentityConflict
	UnknownType
	Expired
	Session
	Adversary
	Program
	RateLimited
	BufferFull
	Collision
	HalfDuplex
	ChannelBusy
	DutyCycle
	Unheard
	Cancelled
	Mute
	BadPath
	ReasonCount
)

// stage is the point on a packet's way at which it is dropped.
type stage uint8

const (
	onTheWay        stage = iota // on a link, or on arrival because it is invalid
	beforeProtocols              // on arrival, so that the node's protocols never see it
	atRelay                      // by a node that had accepted it, and could have passed it on
	byProtocol                   // at its destination, by the protocol of its message type
)

// The subjects of reasons; see Reason.Subject.
const (
	OfStores    = "stores"
	OfRadios    = "radios"
	ofMuteNodes = "mute nodes"
	ofPaths     = "checked paths"
)

// reasons is the table of reasons. Metrics, names in expectations, reports, explanations
// and the reference page are made from it.
var reasons = [ReasonCount]struct {
	name  string
	stage stage
	brief string // what became of such copies, for lists
	doc   string // what happened to a copy, in Markdown

	subject string
}{
	Loss: {name: "loss", stage: onTheWay, brief: "random loss",
		doc: "the link lost the packet at random (`loss`)"},
	BurstLoss: {name: "burst_loss", stage: onTheWay, brief: "burst loss",
		doc: "the link lost the packet in a burst (`burst_loss`)"},
	QueueFull: {name: "queue_full", stage: onTheWay, brief: "queue full",
		doc: "the queue of the link, uplink or downlink was full"},
	MTU: {name: "mtu", stage: onTheWay, brief: "MTU exceeded",
		doc: "the packet was larger than the link's `mtu`"},
	Corrupt: {name: "corrupt", stage: onTheWay, brief: "corrupted",
		doc: "the packet was corrupted on the link and discarded by the receiver"},
	Partition: {name: "partition", stage: onTheWay, brief: "partition",
		doc: "a partition separated the two ends of the link"},
	LinkIsDown: {name: "link_down", stage: onTheWay, brief: "link down",
		doc: "the link was down, or went down while the packet was in flight"},
	NodeIsDown: {name: "node_down", stage: beforeProtocols, brief: "node down",
		doc: "the node that received or held the packet was down, or the sender crashed while transmitting it"},
	HopLimit: {name: "hop_limit", stage: atRelay, brief: "hop limit",
		doc: "the packet had already crossed `routing.max_hops` links"},
	Loop: {name: "loop", stage: atRelay, brief: "routing loop",
		doc: "the packet's path already contained its destination"},
	NoRoute: {name: "no_route", stage: atRelay, brief: "no route",
		doc: "the node had no usable next hop"},
	UnknownPeer: {name: "unknown_peer", stage: atRelay, brief: "unknown destination",
		doc: "the node did not know the destination"},
	Blocked: {name: "blocked", stage: onTheWay, brief: "blocked peer",
		doc: "the node had blocked the previous hop, the origin or the destination"},
	Duplicate: {name: "duplicate", stage: onTheWay, brief: "duplicate",
		doc: "the node had already seen the envelope"},
	BadSignature: {name: "bad_signature", stage: onTheWay, brief: "bad signature",
		doc: "the signature or the response to a challenge was invalid"},
	Stale: {name: "stale", stage: byProtocol, brief: "stale",
		doc: "the timestamp, incarnation or session was too old"},
	Replay: {name: "replay", stage: byProtocol, brief: "replay",
		doc: "the packet reused a message id, nonce or segment"},
	IdentityConflict: {name: "identity_conflict", stage: byProtocol, brief: "identity conflict",
		doc: "the sender's id belongs to a different key"},
	UnknownType: {name: "unknown_type", stage: byProtocol, brief: "unknown type",
		doc: "no protocol on the node handles the message type"},
	Expired: {name: "expired", stage: atRelay, brief: "expired",
		doc: "the message was older than `store.lifetime`"},
	Session: {name: "session", stage: byProtocol, brief: "no open session",
		doc: "the packet belonged to no open session"},
	Adversary: {name: "adversary", stage: atRelay, brief: "dropped by an adversary",
		doc: "an adversary dropped the packet"},
	Program: {name: "program", stage: byProtocol, brief: "dropped by a program",
		doc: "the node's program neither accepted nor forwarded the packet"},
	RateLimited: {name: "rate_limited", stage: beforeProtocols, brief: "rate limit",
		doc: "the previous hop had exceeded `routing.rate_limit`"},
	BufferFull: {name: "buffer_full", stage: atRelay, brief: "store full", subject: OfStores,
		doc: "the node's store had no room for the message, or dropped it to make room (`store.size`)"},
	Collision: {name: "collision", stage: onTheWay, brief: "collision", subject: OfRadios,
		doc: "another frame overlapped the packet's frame at the receiver"},
	HalfDuplex: {name: "half_duplex", stage: onTheWay, brief: "receiver was sending", subject: OfRadios,
		doc: "the receiver's radio was sending during the packet's frame"},
	ChannelBusy: {name: "channel_busy", stage: onTheWay, brief: "channel busy", subject: OfRadios,
		doc: "the radio found the channel busy `radio.senses` times and gave up"},
	DutyCycle: {name: "duty_cycle", stage: onTheWay, brief: "duty cycle exceeded", subject: OfRadios,
		doc: "the packet's frame would have exceeded `radio.duty_cycle`"},
	Unheard: {name: "unheard", stage: onTheWay, brief: "no receiver in range", subject: OfRadios,
		doc: "no intended receiver was in range of the packet's frame"},
	Cancelled: {name: "cancelled", stage: onTheWay, brief: "cancelled", subject: OfRadios,
		doc: "the node took the packet out of its radio's queue, usually because it heard another node relay it"},
	Mute: {name: "mute", stage: atRelay, brief: "mute node", subject: ofMuteNodes,
		doc: "the node's `role` is `mute`, so it did not relay the packet"},
	BadPath: {name: "bad_path", stage: onTheWay, brief: "forged path", subject: ofPaths,
		doc: "`trust.votes` is `disjoint`, and the packet's path did not end with the neighbour that sent it"},
}

// reasonNames are the names by number, for the decoder.
var reasonNames = func() (names [ReasonCount]string) {
	for r, row := range reasons {
		names[r] = row.name
	}
	return names
}()

func (r Reason) String() string { return reasons[r].name }

// Brief says in a few words what became of copies that were dropped for the reason.
func (r Reason) Brief() string { return reasons[r].brief }

// Doc describes the reason, in Markdown.
func (r Reason) Doc() string { return reasons[r].doc }

// ByHandler reports whether the handler of the message type refused an otherwise valid
// message at its destination. A broadcast is still forwarded from there.
func (r Reason) ByHandler() bool { return reasons[r].stage == byProtocol }

// BeforeProtocols reports whether a node drops a packet for this reason before its protocols see it.
func (r Reason) BeforeProtocols() bool { return reasons[r].stage == beforeProtocols }

// AtRelay reports whether the node had accepted the packet, and could have passed it on.
func (r Reason) AtRelay() bool { return reasons[r].stage == atRelay }

// Subject names what a scenario must have for the reason to occur, as an expect.Subject. It is ""
// if every sweep has the reason's metrics.
func (r Reason) Subject() string { return reasons[r].subject }

// Outranks reports whether a drop for this reason replaces an earlier one as the cause of a
// message's loss. The earlier reason is NoReason if there is none. A duplicate is no loss. The
// dead ends of a flood and its cancelled relays are normal too, so they count only if nothing
// else does.
func (r Reason) Outranks(earlier Reason) bool {
	return r.Weight() > earlier.Weight() || r.Weight() == fullWeight
}

const fullWeight = 3

// Weight says how well a drop for this reason explains a loss.
func (r Reason) Weight() int {
	switch r {
	case NoReason, Duplicate:
		return 0
	case Cancelled:
		return 1
	case NoRoute, Unheard:
		return 2
	}
	return fullWeight
}

// Reasons lists every reason in order.
func Reasons() []Reason {
	all := make([]Reason, 0, ReasonCount-1)
	for r := Loss; r < ReasonCount; r++ {
		all = append(all, r)
	}
	return all
}

// ByReceiver reports whether a drop by a link was recorded at the receiving end,
// because the copy was corrupt or exceeded that node's downlink, rather than at the
// sending end. A copy that could not be queued for sending back to the previous hop
// looks the same as one that exceeded a downlink; only the kind of its cause tells them
// apart.
func (e *Event) ByReceiver() bool {
	last := len(e.Path) - 1
	return e.Layer == Wire && (e.Reason == Corrupt || e.Reason == QueueFull) && last > 0 && e.Node == e.Path[last] && e.Peer == e.Path[last-1]
}

// MissesReceiver reports whether the event drops a broadcast by a collision or half duplex. Such a
// drop is harmless if its peer gets the message from another frame.
func (e *Event) MissesReceiver() bool {
	return (e.Reason == Collision || e.Reason == HalfDuplex) && e.Kind == EnvelopeDropped && e.Destination == sim.Everyone
}
