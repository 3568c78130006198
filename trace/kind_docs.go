package trace

// kindDocs describes the kinds of events, for the reference page. "Node" and "peer" are
// the event's keys that name nodes.
var kindDocs = [KindCount]string{
	NodeUp:              "the node starts, for the first time or after a crash",
	LinkUp:              "the link from node to peer recovers, or its contact begins",
	LinkDown:            "the link from node to peer fails, or its contact ends",
	FaultBegin:          "a `[[fault]]` begins",
	FaultEnd:            "a `[[fault]]` ends",
	EnvelopeSent:        "the node submits an envelope",
	EnvelopeTransmitted: "the link from node to peer accepts a packet, which arrives later unless it is dropped in flight",
	EnvelopeForwarded:   "the node forwards a packet received from peer",
	EnvelopeDelivered:   "an envelope reaches a destination for the first time, via peer",
	EnvelopeDropped:     "a packet is dropped",
	RouteChanged:        "the node's route to a destination changes; under shortest_path also at custom nodes, which ignore that route",
	ExpectationFailed:   "an `[[expect]]` fails; not part of the digest",
	NodeDown:            "the node crashes, or an adversary abandons this id",
	HandshakeStarted:    "the node starts a handshake with peer",
	HandshakeCompleted:  "the node has verified peer's identity",
	HandshakeFailed:     "the node gives up on a handshake with peer",
	HandshakeDeferred:   "the node asks peer to wait",
	TrustUpdated:        "the node's trust level for peer changes",
	MemoryUpdated:       "the node receives a shared memory record from peer, or creates one",
	Action:              "an `[[action]]` is applied to the node",
	Introduced:          "the node accepts an introduction from peer",
	Warned:              "the node accepts an accusation from peer",
	ClaimReceived:       "the node receives a claim from peer",
	ClaimResolved:       "the node decides on a claim that it received from peer",
	SessionOpen:         "the node's session with peer opens",
	SessionClose:        "the node's session with peer closes",
	HeartbeatTimeout:    "the node has received nothing from peer within the timeout, so the session closes",
	SessionRetransmit:   "the node retransmits a segment to peer",
	SessionOverflow:     "the session's queue is full when a message for peer is submitted",
	SessionOffer:        "the node submits a message for peer to the session",
	SessionDeliver:      "the session delivers a message from peer to the node",
	SessionDrop:         "the session drops a message for peer",
	PayloadBytes:        "Go code sends a payload of plain bytes; precedes its envelope_sent or session_offer",
	ProgramEvent:        "the node's program or Go code emits a custom event",
	ProgramAnswer:       "the node's program responds to a request; recorded at every trace level, so that a replay does not need the program",

	TransmissionRescheduled: "a packet that is not yet fully transmitted from node to peer gets new times, " +
		"because a fault changes the link's rate or an outage frees the uplink; " +
		"the cause is the packet's `envelope_transmitted`",
	Evicted:            "one of the node's bounded lists is full and evicts its oldest entry, which was unfinished work involving peer",
	StorePut:           "the node puts a message into its store, where it waits for a contact; also records each later change of its copies. With none, it leaves the store, and peer is set if its transfer has just ended",
	RadioFrame:         "the node's radio commits to sending a frame; peer is the addressee, or * for all nodes in range",
	RadioMissed:        "one try of a unicast frame, or an acknowledgement, from node fails to reach peer",
	EnvelopeSuppressed: "the node doesn't relay an envelope that it got from peer (layer node), or a fault keeps it from sending to peer (layer wire); counts as a drop, but is not part of the digest",
	DeliveryMissed:     "the last packet of a message that took several paths has ended, and these receivers missed it because it was stopped at the node, or on its link to peer (layer wire); a later event for the same receiver replaces this one; not part of the digest",

	RequestQueued: "with trust.pacing, the node has a new statement, question, accusation, introduction or claim for peer; " +
		"if it replaces one that waits, it has the same index",
	RequestDequeued: "a queued request is sent for the first time, has lapsed because it is needless, or is an evicted claim; " +
		"a crash ends all waits without this event",

	MessageUnsent: "a message to peer is due, but the node is down or paused; if it is sent after the pause, it counts from this event; not part of the digest",

	ConsentDecided: "the node decides on a request from peer to its human; not part of the digest",
}

// Doc describes events of this kind, in Markdown.
func (k Kind) Doc() string { return kindDocs[k] }
