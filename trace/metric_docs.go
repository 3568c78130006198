package trace

// MetricDocs describes each number of the Summary, by its path in the result document.
// The numbers of a LatencySummary are under "latency", those of a LinkDetail under
// "link".
var MetricDocs = map[string]string{
	"programs":                 "Values reported by [programs](../programs.md) and [nodes written in Go](../go.md), by node and name: `.metrics.programs.n3.notes` in the result, `program('n3').notes` in expectations. Absent if there are none.",
	"traffic":                  "Application messages submitted after `[measure] warmup` and before `drain`. Each delivery of a broadcast counts. A message sent through a session counts once, from its `session_offer`.",
	"traffic.sent":             "messages submitted; a broadcast counts once",
	"traffic.expected":         "expected deliveries: one per unicast message; for a broadcast, one for each other node that was running when it was sent or that received it",
	"traffic.delivered":        "first arrivals at a destination",
	"traffic.delivery_ratio":   "delivered / (expected − undecided); 0 if the denominator is 0",
	"traffic.duplicates":       "packets dropped as `duplicate` at their destination, or at any node for a broadcast. Includes session segments, by their send time",
	"traffic.in_flight":        "expected deliveries whose message is still in flight",
	"traffic.undecided":        "the part of in_flight that is too recent to count ([rule](../verdicts.md#unfinished-work)). The rest is overdue and counts as not delivered",
	"traffic.waiting.links":    "the part of in_flight that is on a link or in a downlink at the end of the run. A message with several packets counts only in the first of these four groups that applies",
	"traffic.waiting.queues":   "the part that is queued for a busy or held link",
	"traffic.waiting.nodes":    "the part that is at a node that is paused or delays packets, or in a store",
	"traffic.waiting.sessions": "the part that is in a session, queued or unacknowledged",
	"traffic.lost":             "deliveries that can no longer happen: expected − delivered − in_flight",
	"traffic.loss":             "lost / (delivered + lost)",
	"traffic.lost_by":          "lost deliveries by cause, such as `traffic.lost_by.no_route`. The cause is the [reason](events.md#drop-reasons) for the message's last drop, and applies to all nodes that missed the message. `duplicate` is never a cause, and `no_route` only if there is no other. A `rate_limited` drop counts as `overflow`. A stored message is lost when its last copy is dropped. `unreached` means that a broadcast missed a node without such a drop. In a session, the first loss counts: `overflow` if the queue discarded the message, `session_end` if the session ended permanently, `node_down` if the sender crashed, and otherwise the reason why a node rejected it",
	"traffic.late":             "deliveries that missed the `deadline` of their `[[traffic]]` entry: delivered after it, lost, or still in flight past it. For requests, see `requests.timed_out` instead",

	"traffic.requests.sent":          "requests submitted",
	"traffic.requests.answered":      "requests whose response arrived, even after the deadline or during the drain",
	"traffic.requests.unanswered":    "requests without a response: sent − answered − undecided",
	"traffic.requests.undecided":     "requests without a response that are too recent to count ([rule](../verdicts.md#unfinished-work))",
	"traffic.requests.timed_out":     "requests without a response by the `deadline` of their `[[traffic]]` entry",
	"traffic.requests.round_trip_ns": "time from submitting a request to its first response. Overdue requests are censored, unless the request or its response was lost",

	"traffic.last_delivery_ns": "time of the last delivery",
	"traffic.latency_ns":       "time from submission to first arrival. Overdue deliveries are censored; lost ones have no latency",
	"traffic.hops.mean":        "mean hop count of first arrivals",
	"traffic.hops.max":         "maximum hop count of first arrivals",
	"traffic.classes":          "the same metrics for each traffic class, such as `traffic.classes.web.sent`",
	"traffic.honest":           "the same metrics for deliveries between honest nodes, such as `traffic.honest.delivery_ratio`; in the result only if there are adversaries",
	"traffic.flows":            "the same metrics for each `[[traffic]]` entry, such as `traffic.flows.t1.sent`. Events identify a flow from a file only by its row, so with several flow files a row counts towards the last entry whose file has that row",

	"traffic.connected.expected": "the part of `traffic.honest.expected` that a defence could deliver. It omits a unicast message if the topology connects its two ends only through adversaries. " +
		"Faults, the hop limit and the direction of links play no part in this, and broadcasts count in full. Without adversaries, it equals `traffic.expected`",
	"traffic.connected.delivered":      "first arrivals among these",
	"traffic.connected.undecided":      "those that are in flight and too recent to count",
	"traffic.connected.delivery_ratio": "delivered / (expected − undecided): the delivery ratio among honest nodes that are connected through honest nodes",

	"copies":           "Packets, including control traffic. Each packet is one copy of an envelope. After every event, created = delivered + dropped + in_flight. Packets in flight at the end of the warm-up count as created.",
	"copies.created":   "packets submitted by nodes, extra packets created by forwarding to several neighbours, and duplicates created by links",
	"copies.delivered": "packets accepted by a destination",
	"copies.dropped":   "packets dropped, for any reason",
	"copies.in_flight": "packets on links, in queues or held by nodes",

	"drops": "Dropped packets by reason, including control traffic. A reason that never occurred is 0. The result has `buffer_full` only if it occurred or the nodes have stores.",

	"store":                       "The [stores](../protocols.md#stores) in which nodes carry messages between contacts. The result has them only under a strategy with stores. Stored control messages count too, except in the transfers.",
	"store.transfers":             "packets of application messages that arrived at a neighbour after the warm-up, including the destination",
	"store.transfers_per_message": "transfers / application messages submitted after the warm-up",
	"store.held":                  "messages in all stores; a message counts once for each store that holds it, even after it was delivered",
	"store.peak":                  "most messages that one store held after the warm-up",
	"store.peak_bytes":            "most bytes that one store held after the warm-up",

	"mobility":             "The contacts in a [field](../mobility.md) after the warm-up. They ignore faults and the extra identities of adversaries. The result has them only for a field, and expectations can read them only in `at_end`.",
	"mobility.contacts":    "intervals in which a pair of nodes was linked, including those that began during the warm-up or outlasted the run",
	"mobility.contact_ns":  "length of a contact, cut off at the warm-up and at the end of the run. None is censored",
	"mobility.degree.mean": "number of neighbours, averaged over nodes and time",

	"links":               "Traffic that links accepted from nodes. Duplicates created by a link don't count.",
	"links.transmissions": "packets accepted",
	"links.bytes":         "bytes accepted, including headers",
	"links.by":            "metrics for each direction of each link, such as `n3->n7`; only with `-v`, and not available in expectations",

	"control":               "Control traffic: everything that does not come from a `[[traffic]]` entry.",
	"control.envelopes":     "envelopes submitted",
	"control.transmissions": "packets accepted by links",
	"control.bytes":         "bytes accepted by links, including headers",
	"control.drops":         "packets dropped",

	"data":               "Application traffic that links accepted after the warm-up: `links` minus `control`.",
	"data.transmissions": "packets accepted by links",
	"data.bytes":         "bytes accepted by links, including headers",

	"control_bytes": "`control.bytes` by protocol, which shows the overhead of a defence. CIP is split: `cip_facts` has the proposals, polls and votes on facts, " +
		"`cip_intents` the warnings, introductions and goals of handshakes, and `cip` the rest of the handshakes. `lip` has claims, with their polls and votes. " +
		"Messages that a session carries count as `rtt`, and those of no protocol, such as a flooder's junk, as `other`.",

	"sessions":             "Sessions between peers, counted at each of the two ends.",
	"sessions.opened":      "sessions opened, including reconnects",
	"sessions.closed":      "sessions closed, excluding those that ended because their node crashed",
	"sessions.reconnects":  "sessions reopened",
	"sessions.retransmits": "segments retransmitted",
	"sessions.overflow":    "messages that found the queue full",
	"sessions.lost":        "messages that were unread or unacknowledged (even if delivered) when a session ended permanently, and undelivered messages whose sender crashed. Includes control messages",
	"sessions.stalled":     "overdue application messages still held by sessions",
	"sessions.fairness":    "Jain's fairness index of the bytes delivered, over all ordered pairs that offered measured application messages; 0 if nothing was delivered",

	"latency":               "Statistics of a distribution of durations. A case that has not finished is [censored](../verdicts.md#censored-times).",
	"latency.count":         "finished cases",
	"latency.censored":      "unfinished cases",
	"latency.censored_mean": "mean age of the unfinished cases, rounded down",
	"latency.sum":           "sum over the finished cases; at most 2⁶³ − 1",
	"latency.min":           "minimum of the finished cases",
	"latency.mean":          "mean of the finished cases, rounded down",
	"latency.p50":           "median of all cases. Percentiles use the nearest-rank method: each is an observed value, at most 1/1024 above the exact percentile. Unfinished cases rank last, with their age or the longest finished duration, whichever is greater",
	"latency.p95":           "95th percentile",
	"latency.p99":           "99th percentile",
	"latency.max":           "maximum of all cases",

	"link":               "Metrics for one direction of a link. A packet delayed by a `hold` counts from its release. Time in an uplink or downlink does not count as transmission time.",
	"link.copies":        "packets offered to the link, plus duplicates that it created",
	"link.transmissions": "packets accepted",
	"link.bytes":         "bytes accepted, including headers",
	"link.drops":         "packets dropped by the link or by the receiver's downlink",
	"link.busy_ns":       "time spent transmitting",
	"link.wait_ns":       "total queueing delay of all packets",
	"link.wait_max_ns":   "maximum queueing delay",
	"link.queue_max":     "maximum queue length, in packets",
}
