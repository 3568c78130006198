package trace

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
	reasonCount
)

// Where copies are dropped, for ByHandler.
const (
	onTheWay   = false // or on arrival, because they are invalid
	byProtocol = true  // at their destination, by the protocol of their message type
)

// reasons is the table of reasons. Metrics, names in expectations, reports, explanations
// and the reference page are made from it.
var reasons = [reasonCount]struct {
	name      string
	byHandler bool
	brief     string // what became of such copies, for lists
	doc       string // what happened to a copy, in Markdown
}{
	Loss:             {"loss", onTheWay, "random loss", "the link lost the packet at random (`loss`)"},
	BurstLoss:        {"burst_loss", onTheWay, "burst loss", "the link lost the packet in a burst (`burst_loss`)"},
	QueueFull:        {"queue_full", onTheWay, "queue full", "the queue of the link, uplink or downlink was full"},
	MTU:              {"mtu", onTheWay, "MTU exceeded", "the packet was larger than the link's `mtu`"},
	Corrupt:          {"corrupt", onTheWay, "corrupted", "the packet was corrupted on the link and discarded by the receiver"},
	Partition:        {"partition", onTheWay, "partition", "a partition separated the two ends of the link"},
	LinkIsDown:       {"link_down", onTheWay, "link down", "the link was down, or went down while the packet was in flight"},
	NodeIsDown:       {"node_down", onTheWay, "node down", "the node that received or held the packet was down, or the sender crashed while transmitting it"},
	HopLimit:         {"hop_limit", onTheWay, "hop limit", "the packet had already crossed `routing.max_hops` links"},
	Loop:             {"loop", onTheWay, "routing loop", "the packet's path already contained its destination"},
	NoRoute:          {"no_route", onTheWay, "no route", "the node had no usable next hop"},
	UnknownPeer:      {"unknown_peer", onTheWay, "unknown destination", "the node did not know the destination"},
	Blocked:          {"blocked", onTheWay, "blocked peer", "the node had blocked the previous hop, the origin or the destination"},
	Duplicate:        {"duplicate", onTheWay, "duplicate", "the node had already seen the envelope"},
	BadSignature:     {"bad_signature", onTheWay, "bad signature", "the signature or the response to a challenge was invalid"},
	Stale:            {"stale", byProtocol, "stale", "the timestamp, incarnation or session was too old"},
	Replay:           {"replay", byProtocol, "replay", "the packet reused a message id, nonce or segment"},
	IdentityConflict: {"identity_conflict", byProtocol, "identity conflict", "the sender's id belongs to a different key"},
	UnknownType:      {"unknown_type", byProtocol, "unknown type", "no protocol on the node handles the message type"},
	Expired:          {"expired", onTheWay, "expired", "the message was older than `store.lifetime`"},
	Session:          {"session", byProtocol, "no open session", "the packet belonged to no open session"},
	Adversary:        {"adversary", onTheWay, "dropped by an adversary", "an adversary dropped the packet"},
	Program:          {"program", byProtocol, "dropped by a program", "the node's program neither accepted nor forwarded the packet"},
	RateLimited:      {"rate_limited", onTheWay, "rate limit", "the previous hop had exceeded `routing.rate_limit`"},
	BufferFull:       {"buffer_full", onTheWay, "store full", "the node's store had no room for the message, or dropped it to make room (`store.size`)"},
	Collision:        {"collision", onTheWay, "collision", "another frame overlapped the packet's frame at the receiver"},
	HalfDuplex:       {"half_duplex", onTheWay, "receiver was sending", "the receiver's radio was sending during the packet's frame"},
	ChannelBusy:      {"channel_busy", onTheWay, "channel busy", "the radio found the channel busy `radio.senses` times and gave up"},
	DutyCycle:        {"duty_cycle", onTheWay, "duty cycle exceeded", "the packet's frame would have exceeded `radio.duty_cycle`"},
	Unheard:          {"unheard", onTheWay, "no receiver in range", "no intended receiver was in range of the packet's frame"},
	Cancelled:        {"cancelled", onTheWay, "cancelled", "the node took the packet out of its radio's queue, usually because it heard another node relay it"},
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
func (r Reason) ByHandler() bool { return reasons[r].byHandler }

func (r Reason) ofRadios() bool { return r >= Collision && r <= Cancelled }

// Outranks reports whether a drop for this reason replaces an earlier one as the cause of a
// message's loss. The earlier reason is NoReason if there is none. A duplicate is no loss. The
// dead ends of a flood and its cancelled relays are normal too, so they count only if nothing
// else does.
func (r Reason) Outranks(earlier Reason) bool {
	switch r {
	case Duplicate:
		return false
	case Cancelled:
		return earlier == NoReason
	case NoRoute, Unheard:
		return earlier == NoReason || earlier == Cancelled
	}
	return true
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
