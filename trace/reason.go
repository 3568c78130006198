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
	BufferFull // from here on, each reason also has a row in generalCauses
	Collision
	HalfDuplex
	ChannelBusy
	DutyCycle
	Unheard
	Cancelled
	Mute
	reasonCount
)

// stage is the point on a packet's way at which it is dropped.
type stage uint8

const (
	onTheWay   stage = iota // on a link, or on arrival because it is invalid
	atRelay                 // by a node that had accepted it, and could have passed it on
	byProtocol              // at its destination, by the protocol of its message type
)

// reasons is the table of reasons. Metrics, names in expectations, reports, explanations
// and the reference page are made from it.
var reasons = [reasonCount]struct {
	name  string
	stage stage
	brief string // what became of such copies, for lists
	doc   string // what happened to a copy, in Markdown
}{
	Loss:             {"loss", onTheWay, "random loss", "the link lost the packet at random (`loss`)"},
	BurstLoss:        {"burst_loss", onTheWay, "burst loss", "the link lost the packet in a burst (`burst_loss`)"},
	QueueFull:        {"queue_full", onTheWay, "queue full", "the queue of the link, uplink or downlink was full"},
	MTU:              {"mtu", onTheWay, "MTU exceeded", "the packet was larger than the link's `mtu`"},
	Corrupt:          {"corrupt", onTheWay, "corrupted", "the packet was corrupted on the link and discarded by the receiver"},
	Partition:        {"partition", onTheWay, "partition", "a partition separated the two ends of the link"},
	LinkIsDown:       {"link_down", onTheWay, "link down", "the link was down, or went down while the packet was in flight"},
	NodeIsDown:       {"node_down", onTheWay, "node down", "the node that received or held the packet was down, or the sender crashed while transmitting it"},
	HopLimit:         {"hop_limit", atRelay, "hop limit", "the packet had already crossed `routing.max_hops` links"},
	Loop:             {"loop", atRelay, "routing loop", "the packet's path already contained its destination"},
	NoRoute:          {"no_route", atRelay, "no route", "the node had no usable next hop"},
	UnknownPeer:      {"unknown_peer", atRelay, "unknown destination", "the node did not know the destination"},
	Blocked:          {"blocked", onTheWay, "blocked peer", "the node had blocked the previous hop, the origin or the destination"},
	Duplicate:        {"duplicate", onTheWay, "duplicate", "the node had already seen the envelope"},
	BadSignature:     {"bad_signature", onTheWay, "bad signature", "the signature or the response to a challenge was invalid"},
	Stale:            {"stale", byProtocol, "stale", "the timestamp, incarnation or session was too old"},
	Replay:           {"replay", byProtocol, "replay", "the packet reused a message id, nonce or segment"},
	IdentityConflict: {"identity_conflict", byProtocol, "identity conflict", "the sender's id belongs to a different key"},
	UnknownType:      {"unknown_type", byProtocol, "unknown type", "no protocol on the node handles the message type"},
	Expired:          {"expired", atRelay, "expired", "the message was older than `store.lifetime`"},
	Session:          {"session", byProtocol, "no open session", "the packet belonged to no open session"},
	Adversary:        {"adversary", atRelay, "dropped by an adversary", "an adversary dropped the packet"},
	Program:          {"program", byProtocol, "dropped by a program", "the node's program neither accepted nor forwarded the packet"},
	RateLimited:      {"rate_limited", onTheWay, "rate limit", "the previous hop had exceeded `routing.rate_limit`"},
	BufferFull:       {"buffer_full", atRelay, "store full", "the node's store had no room for the message, or dropped it to make room (`store.size`)"},
	Collision:        {"collision", onTheWay, "collision", "another frame overlapped the packet's frame at the receiver"},
	HalfDuplex:       {"half_duplex", onTheWay, "receiver was sending", "the receiver's radio was sending during the packet's frame"},
	ChannelBusy:      {"channel_busy", onTheWay, "channel busy", "the radio found the channel busy `radio.senses` times and gave up"},
	DutyCycle:        {"duty_cycle", onTheWay, "duty cycle exceeded", "the packet's frame would have exceeded `radio.duty_cycle`"},
	Unheard:          {"unheard", onTheWay, "no receiver in range", "no intended receiver was in range of the packet's frame"},
	Cancelled:        {"cancelled", onTheWay, "cancelled", "the node took the packet out of its radio's queue, usually because it heard another node relay it"},
	Mute:             {"mute", atRelay, "mute node", "the node's `role` is `mute`, so it did not relay the packet"},
}

// reasonNames are the names by number, for the decoder.
var reasonNames = func() (names [reasonCount]string) {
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

func (r Reason) ofRadios() bool { return r >= Collision && r <= Cancelled }

// Outranks reports whether a drop for this reason replaces an earlier one as the cause of a
// message's loss. The earlier reason is NoReason if there is none. A duplicate is no loss. The
// dead ends of a flood and its cancelled relays are normal too, so they count only if nothing
// else does.
func (r Reason) Outranks(earlier Reason) bool {
	return r.weight() > earlier.weight() || r.weight() == fullWeight
}

const fullWeight = 3

// weight says how well a drop for this reason explains a loss.
func (r Reason) weight() int {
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
	all := make([]Reason, 0, reasonCount-1)
	for r := Loss; r < reasonCount; r++ {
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
