package metricdef

var (
	never    = Excuse{}
	achieved = Excuse{Why: "it describes work that was finished while the network lived"}
	safety   = Excuse{Why: "it counts mistakes, and the nodes made none while they could"}
	oneCause = Excuse{Why: "it counts only some kinds of loss", FromStart: true}
	cost     = Excuse{Why: "it measures a cost, and a dead network is cheap", FromStart: true}
)

// Table has a row for every metric.
var Table = []Row{
	{"traffic.sent traffic.due traffic.expected traffic.requests.sent traffic.connected.expected", Nothing, Amount, Neither, never},
	{"traffic.delivered", SentMessages, Amount, Higher, never},
	{"traffic.unsent", DueMessages, Amount, Lower, oneCause},
	{"traffic.availability traffic.delivery_ratio traffic.connected.delivery_ratio traffic.in_time", Samples, Fraction, Higher, never},
	{"traffic.loss", Samples, Fraction, Lower, never},
	{"traffic.lost", ExpectedMessages, Amount, Lower, never},
	{"traffic.lost_by", ExpectedMessages, Amount, Lower, oneCause},
	{"traffic.lost_by.hop_limit traffic.out_of_hops traffic.duplicates traffic.redelivered", Deliveries, Amount, Lower, safety},
	{"traffic.in_flight traffic.undecided traffic.waiting", ExpectedMessages, Amount, Neither, never},
	{"traffic.late", Deadlines, Amount, Lower, never},
	{"traffic.last_delivery_ns", Deliveries, Amount, Neither, never},
	{"traffic.latency_ns traffic.requests.round_trip_ns", Samples, Amount, Lower, never},
	{"traffic.latency_ns.min traffic.requests.round_trip_ns.min traffic.hops", Samples, Amount, Lower, achieved},
	{"traffic.requests.answered", Requests, Amount, Higher, never},
	{"traffic.requests.unanswered", Requests, Amount, Lower, never},
	{"traffic.requests.undecided", Requests, Amount, Neither, never},
	{"traffic.requests.timed_out", RequestDeadlines, Amount, Lower, never},
	{"traffic.connected.delivered", ConnectedMessages, Amount, Higher, never},
	{"traffic.connected.undecided", ConnectedMessages, Amount, Neither, never},

	{"copies.created", Nothing, Amount, Neither, never},
	{"copies.delivered", Nothing, Amount, Higher, never},
	{"copies.in_flight", Packets, Amount, Neither, never},
	{"copies.dropped control.drops drops", Packets, Amount, Lower, oneCause},
	{"drops.hop_limit", ArrivedPackets, Amount, Lower, safety},
	{"drops.collision drops.half_duplex", HeardFrames, Amount, Lower, oneCause},
	{"links control data control_bytes", Nothing, Amount, Lower, cost},
	{"link.loss", Samples, Fraction, Lower, oneCause},
	{"link.drops link.wait_ns link.wait_max_ns link.queue_max", LinkPackets, Amount, Lower, cost},
	{"routing.reachability", Samples, Fraction, Higher, never},

	{"handshakes.started handshakes.abandoned", Nothing, Amount, Neither, never},
	{"handshakes.completed", Handshakes, Amount, Higher, achieved},
	{"handshakes.failed", Handshakes, Amount, Lower, achieved},
	{"handshakes.deferred handshakes.pending handshakes.overdue", Handshakes, Amount, Neither, never},

	{"trust.transitions trust.levels trust.met_liars trust.met_attackers trust.convinced trust.judged_lies", Nothing, Amount, Neither, never},
	{"trust.levels.trusted trust.met", Nothing, Amount, Higher, achieved},
	{"trust.levels.probing", HonestPeers, Amount, Neither, never},
	{"trust.converged", Samples, Any, Higher, achieved},
	{"trust.converged_at_ns trust.distrust_ns", Samples, Amount, Lower, achieved},
	{"trust.levels.blocked trust.false_blocked trust.false_accusations trust.evicted", HonestPeers, Amount, Lower, safety},
	{"trust.oscillations", AnyPeers, Amount, Lower, safety},
	{"trust.false_positive_ratio", HonestPeers, Fraction, Lower, safety},
	{"trust.missed_liars", MetLiars, Amount, Lower, achieved},
	{"trust.tolerated_lies", JudgedLies, Amount, Lower, safety},
	{"trust.trusted_liars", MetAttackers, Amount, Lower, safety},
	{"trust.eclipse_ratio", MetAttackers, Fraction, Lower, safety},
	{"trust.attacker_pairs", AttackerPairs, Amount, Neither, never},
	{"trust.blocked_attackers", AttackerPairs, Amount, Higher, achieved},
	{"trust.detection_ratio", Samples, Fraction, Higher, achieved},

	{"claims.sent claims.received claims.false_received", Nothing, Amount, Neither, never},
	{"claims.accepted", ReceivedClaims, Amount, Higher, never},
	{"claims.pending claims.rejected claims.disputed", ReceivedClaims, Amount, Neither, never},
	{"claims.dropped", ReceivedClaims, Amount, Lower, safety},
	{"claims.false_accepted", FalseClaims, Amount, Lower, safety},
	{"claims.true_rejected", TrueClaims, Amount, Lower, safety},
	{"claims.lost claims.overdue", SentClaims, Amount, Lower, achieved},
	{"claims.unsent", SentClaims, Amount, Lower, oneCause},
	{"claims.in_flight", SentClaims, Amount, Neither, never},
	{"claims.decision_ns claims.send_to_decision_ns", Samples, Amount, Lower, achieved},

	{"sessions.opened", Nothing, Amount, Higher, achieved},
	{"sessions.closed sessions.reconnects sessions.retransmits sessions.overflow sessions.lost sessions.stalled", Sessions, Amount, Lower, achieved},
	{"sessions.fairness", Samples, Fraction, Higher, achieved},

	{"memory.records", Nothing, Amount, Higher, Excuse{Why: "a node needs no network to write a record", FromStart: true}},
	{"memory.completeness", Samples, Fraction, Higher, achieved},
	{"memory.behind", Records, Amount, Lower, achieved},
	{"memory.sync_latency_ns", Samples, Amount, Lower, achieved},

	{"store.transfers store.transfers_per_message store.held store.peak store.peak_bytes", StoredMessages, Amount, Lower, cost},
	{"store.overhead_ratio", StoredMessages, Any, Lower, achieved},
	{"mobility.contacts mobility.contact_ns mobility.degree", Samples, Amount, Neither, never},

	{"radio.heard", SentFrames, Amount, Neither, never},
	{"radio.frames radio.acks radio.retries radio.frames_per_message radio.air_ns radio.wait_ns", SentFrames, Amount, Lower, cost},
	{"radio.duty radio.busy radio.worst_hour_duty", SentFrames, Fraction, Lower, cost},
	{"radio.collision_ratio", SentFrames, Fraction, Lower, oneCause},
}

// Totals are the metrics that count a subject.
var Totals = map[string]Subject{
	"traffic.due":                DueMessages,
	"traffic.sent":               SentMessages,
	"traffic.expected":           ExpectedMessages,
	"traffic.connected.expected": ConnectedMessages,
	"traffic.requests.sent":      Requests,
	"copies.created":             Packets,
	"handshakes.started":         Handshakes,
	"trust.met":                  HonestPeers,
	"trust.met_liars":            MetLiars,
	"trust.judged_lies":          JudgedLies,
	"trust.met_attackers":        MetAttackers,
	"claims.sent":                SentClaims,
	"claims.received":            ReceivedClaims,
	"sessions.opened":            Sessions,
	"memory.records":             Records,
}
