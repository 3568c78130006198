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
	{"traffic.sent traffic.due traffic.expected traffic.requests.sent traffic.connected.expected", Nothing, Amount, Neither, never, NoService},
	{"traffic.delivered", SentMessages, Amount, Higher, never, Count},
	{"traffic.unsent", DueMessages, Amount, Lower, oneCause, Count},
	{"traffic.availability traffic.delivery_ratio traffic.connected.delivery_ratio traffic.in_time", Samples, Fraction, Higher, never, Quality},
	{"traffic.availability_within", Samples, Fraction, Higher, never, Quality},
	{"traffic.loss", Samples, Fraction, Lower, never, Quality},
	{"traffic.lost", ExpectedMessages, Amount, Lower, never, NoService},
	{"traffic.lost_by", ExpectedMessages, Amount, Lower, oneCause, NoService},
	{"traffic.lost_by.hop_limit traffic.out_of_hops traffic.duplicates traffic.redelivered", Deliveries, Amount, Lower, safety, NoService},
	{"traffic.in_flight traffic.undecided traffic.waiting", ExpectedMessages, Amount, Neither, never, NoService},
	{"traffic.late", Deadlines, Amount, Lower, never, Count},
	{"traffic.last_delivery_ns", Deliveries, Amount, Neither, never, NoService},
	{"traffic.latency_ns traffic.requests.round_trip_ns", Samples, Amount, Lower, never, Quality},
	{"traffic.latency_ns.min traffic.requests.round_trip_ns.min traffic.hops", Samples, Amount, Lower, achieved, NoService},
	{"traffic.requests.answered", Requests, Amount, Higher, never, Count},
	{"traffic.requests.unanswered", Requests, Amount, Lower, never, Count},
	{"traffic.requests.undecided", Requests, Amount, Neither, never, NoService},
	{"traffic.requests.timed_out", RequestDeadlines, Amount, Lower, never, Count},
	{"traffic.connected.delivered", ConnectedMessages, Amount, Higher, never, Count},
	{"traffic.connected.undecided", ConnectedMessages, Amount, Neither, never, NoService},

	{"copies.created", Nothing, Amount, Neither, never, NoService},
	{"copies.delivered", Nothing, Amount, Higher, never, NoService},
	{"copies.in_flight", Packets, Amount, Neither, never, NoService},
	{"copies.dropped control.drops drops", Packets, Amount, Lower, oneCause, NoService},
	{"drops.hop_limit", ArrivedPackets, Amount, Lower, safety, NoService},
	{"drops.collision drops.half_duplex", HeardFrames, Amount, Lower, oneCause, NoService},
	{"links control data control_bytes", Nothing, Amount, Lower, cost, NoService},
	{"link.loss", Samples, Fraction, Lower, oneCause, NoService},
	{"link.drops link.wait_ns link.wait_max_ns link.queue_max", LinkPackets, Amount, Lower, cost, NoService},
	{"routing.reachability routing.honest_reachability routing.reachability_to", Samples, Fraction, Higher, never, Quality},

	{"handshakes.started handshakes.abandoned", Nothing, Amount, Neither, never, NoService},
	{"handshakes.completed", Handshakes, Amount, Higher, achieved, NoService},
	{"handshakes.failed", Handshakes, Amount, Lower, achieved, NoService},
	{"handshakes.deferred handshakes.pending handshakes.overdue", Handshakes, Amount, Neither, never, NoService},

	{"trust.transitions trust.levels trust.met_liars trust.met_attackers trust.convinced trust.judged_lies", Nothing, Amount, Neither, never, NoService},
	{"trust.levels.trusted trust.met", Nothing, Amount, Higher, achieved, Quality},
	{"trust.levels.probing", HonestPeers, Amount, Neither, never, NoService},
	{"trust.converged", Samples, Any, Higher, achieved, Quality},
	{"trust.converged_at_ns trust.distrust_ns", Samples, Amount, Lower, achieved, NoService},
	{"trust.levels.blocked trust.false_blocked trust.false_accusations trust.evicted", HonestPeers, Amount, Lower, safety, NoService},
	{"trust.oscillations", AnyPeers, Amount, Lower, safety, NoService},
	{"trust.false_positive_ratio", HonestPeers, Fraction, Lower, safety, NoService},
	{"trust.missed_liars", MetLiars, Amount, Lower, achieved, Quality},
	{"trust.tolerated_lies", JudgedLies, Amount, Lower, safety, NoService},
	{"trust.trusted_liars", MetAttackers, Amount, Lower, safety, NoService},
	{"trust.eclipse_ratio", MetAttackers, Fraction, Lower, safety, NoService},
	{"trust.attacker_pairs", AttackerPairs, Amount, Neither, never, NoService},
	{"trust.blocked_attackers", AttackerPairs, Amount, Higher, achieved, Quality},
	{"trust.detection_ratio trust.exposed_ratio trust.trusted_ratio", Samples, Fraction, Higher, achieved, Quality},

	{"claims.sent claims.received claims.false_received", Nothing, Amount, Neither, never, NoService},
	{"claims.accepted", ReceivedClaims, Amount, Higher, never, Count},
	{"claims.decided_ratio", Samples, Fraction, Higher, never, Quality},
	{"claims.pending claims.disputed", ReceivedClaims, Amount, Neither, never, NoService},
	{"claims.rejected", ReceivedClaims, Amount, Neither, never, Count},
	{"claims.dropped", ReceivedClaims, Amount, Lower, safety, NoService},
	{"claims.false_accepted", FalseClaims, Amount, Lower, safety, NoService},
	{"claims.true_rejected claims.honest_rejected", TrueClaims, Amount, Lower, safety, NoService},
	{"claims.lost claims.overdue", SentClaims, Amount, Lower, achieved, NoService},
	{"claims.unsent claims.honest_unsent", SentClaims, Amount, Lower, oneCause, Count},
	{"claims.in_flight", SentClaims, Amount, Neither, never, NoService},
	{"claims.decision_ns claims.send_to_decision_ns", Samples, Amount, Lower, achieved, Quality},

	{"sessions.opened", Nothing, Amount, Higher, achieved, NoService},
	{"sessions.closed sessions.reconnects sessions.retransmits sessions.overflow sessions.lost sessions.stalled", Sessions, Amount, Lower, achieved, NoService},
	{"sessions.fairness", Samples, Fraction, Higher, achieved, NoService},

	{"memory.records", Nothing, Amount, Higher, Excuse{Why: "a node needs no network to write a record", FromStart: true}, NoService},
	{"memory.completeness", Samples, Fraction, Higher, achieved, NoService},
	{"memory.behind", Records, Amount, Lower, achieved, NoService},
	{"memory.sync_latency_ns", Samples, Amount, Lower, achieved, NoService},

	{"consent.accepted", ConsentDecisions, Amount, Neither, never, Count}, // see UsualDirection
	{"consent", ConsentDecisions, Amount, Neither, never, NoService},

	{"store.transfers store.transfers_per_message store.held store.peak store.peak_bytes", StoredMessages, Amount, Lower, cost, NoService},
	{"store.overhead_ratio", StoredMessages, Any, Lower, achieved, NoService},
	{"mobility.contacts mobility.contact_ns mobility.degree", Samples, Amount, Neither, never, NoService},

	{"radio.heard", SentFrames, Amount, Neither, never, NoService},
	{"radio.frames radio.acks radio.retries radio.frames_per_message radio.air_ns radio.wait_ns", SentFrames, Amount, Lower, cost, NoService},
	{"radio.duty radio.busy radio.worst_hour_duty", SentFrames, Fraction, Lower, cost, NoService},
	{"radio.collision_ratio", SentFrames, Fraction, Lower, oneCause, NoService},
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

// Parts has, for some totals, the counts that never exceed them. Their names are separated by spaces.
var Parts = map[string]string{
	"traffic.due":           "traffic.expected traffic.unsent traffic.delivered traffic.lost traffic.lost_by traffic.in_flight",
	"traffic.expected":      "traffic.delivered traffic.lost traffic.lost_by traffic.in_flight",
	"traffic.requests.sent": "traffic.requests.answered traffic.requests.unanswered traffic.requests.timed_out",
	"copies.created":        "copies.delivered copies.dropped copies.in_flight",
	"handshakes.started":    "handshakes.completed handshakes.failed handshakes.abandoned handshakes.pending",
	"claims.sent":           "claims.lost claims.in_flight",
}
