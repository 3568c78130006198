package observe

// InvariantDoc describes an invariant, for the reference page.
type InvariantDoc struct {
	Name       string
	Guarantees string // in one sentence, in Markdown
	Watched    string // in which runs
}

// InvariantDocs describes the invariants, one row per checker.
var InvariantDocs = []InvariantDoc{
	{"conservation", "Every packet is accounted for: after each event, created = delivered + dropped + in flight, and the packets in flight are exactly those held by links and nodes.", "all"},
	{"hop_limit", "No honest node forwards an envelope that has reached its own hop limit, and none is delivered after more links than the scenario's highest `max_hops`. " +
		"An external node is told only `routing.max_hops`, so it may always forward up to that.", "all"},
	{"no_revisit", "No honest node processes an envelope twice, as long as it remembers the id (`routing.seen_max`). " +
		"A datagram that a link has duplicated may be processed twice.", "all without stores"},
	{"store", "No store exceeds its size, no expired message is sent, no node receives a message twice, and the " +
		"copies of `spray_and_wait` add up to at most `store.copies`, plus those of transfers that their senders " +
		"wrongly took for failed. Adversaries are exempt.", "with [stores](../spec/protocols.md#stores)"},
	{"radio", "A node's frames never overlap, it receives nothing while it sends (unless `radio.collisions = false`), and its air time in any hour is within `radio.duty_cycle`.", "with [radios](../networks/simulate-radios.md)"},
	{"loop_free", "The next hops towards a destination never form a loop. If no node reports a route, the check is omitted, " +
		"or vacuous if it comes from `trace.NewLoopFree` and the run has custom code or static routes.",
		"`routing.strategy = \"distance_vector\"` without a custom policy, or [on request](../code/test-a-routing-protocol.md)"},
	{"trust_transitions", "Trust levels change only as the [table of evidence](../spec/protocols.md#trust) allows. " +
		"Under another trust model, no peer returns to `unknown`, and only an override lifts a block.", "with handshakes"},
	{"trust_handshake", "No node trusts a peer that has not proved its identity. Anchors are exempt.", "with handshakes"},
	{"quorum", "An honest node acts on confirmations, contradictions or accusations from others only if they come from enough distinct trusted peers. These must be older than `min_age`, which is checked unless clocks drift or jump. A block by strikes rests on enough distinct statements.", "with handshakes"},
	{"blocked", "An honest node neither accepts nor forwards traffic from a peer that it has blocked.", "with handshakes"},
	{"claims", "Honest nodes never lose a claim, and decide each one according to the " +
		"[rules](../spec/protocols.md#claims).", "with claims"},
	{"session_once", "A session never delivers a message twice, even across reconnects and restarts. The check covers the last 65,536 deliveries.", "`session.enabled = true`"},
	{"channel_order", "Messages on a channel arrive in the order in which they were sent.", "`session.enabled = true`"},
}
