package msgtype

// The protocols that have message types.
const (
	Neighbours     = "neighbour discovery" // part of every protocol that learns routes
	LinkState      = "link_state"
	DistanceVector = "distance_vector"
	Adaptive       = "adaptive"
	ManagedFlood   = "managed_flood"
	Peers          = "peers"
	CIP            = "CIP"
	LIP            = "LIP"
	HCP            = "HCP"
	RTT            = "RTT"
	SharedMemory   = "shared memory"
	Store          = "store"
)

// FloodAck is the acknowledgement of managed flooding. The radio metrics count its frames as
// acknowledgements. Under other strategies, applications may use the name.
const FloodAck = "FLOOD_ACK"

// Optional has, by type, examples of the members that only some payloads have.
var Optional = map[string]map[string]any{
	"ROUTE_HELLO":        {"sum": "5d1c0e3a"},
	"LINK_STATE":         {"total": 40.0},
	"SYNC_GRAPH_REQUEST": {"sum": 7.0},
}

// All lists the message types of all protocols. It must not be modified.
var All = []Type{
	message("ROUTE_HELLO", Neighbours, `{"heard":["n2"],"seqno":7}`, "announces the sender to its neighbours, and lists the neighbours that it hears"),
	message(
		"LINK_STATE", LinkState,
		`{"age_ns":0,"links":[{"cost_ns":20000000,"to":"n2"}],"origin":"n1","seqno":7}`,
		"lists the links of a node; flooded. If it is split, each part has the number of all links in `total`",
	),
	message(
		"DISTANCE_VECTOR", DistanceVector,
		`{"routes":[{"destination":"n2","metric_ns":20000000,"seqno":1},{"destination":"n3","seqno":0}]}`,
		"advertises the sender's cost to each destination; a route without `metric_ns` is withdrawn",
	),
	message("SEQNO_REQUEST", DistanceVector, `{"destination":"n2","seqno":2}`, "requests a route with at least this sequence number"),
	message(
		"ROUTE_ACK", Adaptive,
		`{"id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","signature":"c2lnbmF0dXJl"}`,
		"proves with the destination's signature that the envelope with this id arrived; passed back hop by hop",
	),
	message(
		FloodAck, ManagedFlood,
		`{"ack":true,"id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","max_hops":3}`,
		"acknowledges the direct message with this id, and may ask for an acknowledgement itself; flooded, and 7 bytes long on a link",
	),
	message("ANNOUNCE", Peers, `{"address":"ws://n3:8765","capabilities":["relay"],"kind":"agent","peer_id":"n3"}`, "broadcasts the sender's address, kind and capabilities"),

	message("HELLO", CIP, "cip.schema.json", "begins a handshake with a challenge"),
	message("HELLO_ACK", CIP, "cip.schema.json", "answers the challenge and sends a second one; its wire type is also `HELLO`"),
	message("STATE_UPDATE", CIP, "cip.schema.json", "answers the second challenge; the receiver confirms with a message of the same type"),
	message("INTENT", CIP, "cip.schema.json", "states the goal of the handshake, introduces a third node, or warns about one"),
	message("DECISION_SHARE", CIP, "cip.schema.json", "accepts the goal, or defers it"),
	message("FACT_PROPOSE", CIP, "cip.schema.json", "states that a fact is true or false"),
	message("FACT_CONFIRM", CIP, "cip.schema.json", "agrees with the statement"),
	message("FACT_CHALLENGE", CIP, "cip.schema.json", "contradicts the statement, or reports that the sender can't evaluate it"),
	message("FACT_REJECT", CIP, "cip.schema.json", "declines to evaluate the statement"),

	message("LIP_EVIDENCE", LIP, "lip.schema.json", "makes a claim that the receiver must verify, or confirms a queried statement"),
	message("LIP_FETCH", LIP, "lip.schema.json", "asks the receiver to confirm or contradict a statement"),
	message("LIP_CONFLICT", LIP, "lip.schema.json", "contradicts a queried statement"),
	message("LIP_ACCEPT", LIP, "lip.schema.json", "accepts a claim"),
	message("LIP_REJECT", LIP, "lip.schema.json", "rejects a claim, or reports that the sender doesn't know a queried statement"),
	message("CLAIM_PENDING", LIP, `{"id":"n3/n5/1"}`, "acknowledges a claim that is still undecided; not part of the LIP standard"),

	request("HCP_HELLO", "", HCP, "hcp.schema.json", "subscribes to the state of the receiver's human"),
	request("HCP_INTENT", "", HCP, "hcp.schema.json", "makes a request to the receiver's human"),
	message("HCP_DECISION", HCP, "hcp.schema.json", "says whether the human's consent and state allow the request"),
	message("HCP_FEEDBACK", HCP, "hcp.schema.json", "confirms the request, after the decision `check_in`"),
	message("HCP_CONTEXT", HCP, "hcp.schema.json", "reports the human's state, as far as consent allows"),
	message("HCP_STATE_UPDATE", HCP, "hcp.schema.json", "reports a change in the human's state"),

	message("RTT_OPEN", RTT, "rtt.schema.json#/$defs/state", "opens or reopens a session"),
	message("RTT_DATA", RTT, "rtt.schema.json#/$defs/data", "carries a message"),
	message("RTT_ACK", RTT, "rtt.schema.json#/$defs/state", "acknowledges received segments"),
	message("RTT_HEARTBEAT", RTT, "rtt.schema.json#/$defs/state", "shows that the sender is alive; with `retry`, it asks for an acknowledgement"),
	message("RTT_CLOSE", RTT, "rtt.schema.json#/$defs/close", "ends a session, or refuses it"),

	message("PUSH_REFLECTION", SharedMemory, `{"author":"n1","id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","text":"xxxx"}`, "broadcasts a new record"),
	message("SYNC_GRAPH_REQUEST", SharedMemory, `{"end":5,"limit":32,"log":1,"position":64,"since":null}`, "asks for the records that the sender has missed; `sum` is an optional checksum of those that it has"),
	message(
		"SYNC_GRAPH_CHUNK", SharedMemory,
		`{"chunk":[{"author":"n1","id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","text":"xxxx"}],"chunk_size":1,"end":65,"log":1,"position":64,"since":64}`,
		"carries the next batch of requested records",
	),

	message("STORE_OFFER", Store, "store.schema.json#/$defs/offer", "lists stored messages that the neighbour may ask for"),
	message("STORE_WANT", Store, "store.schema.json#/$defs/want", "asks for stored messages, acknowledges an offer or a table, or both"),
	message("STORE_GONE", Store, "store.schema.json#/$defs/gone", "reports that a requested message is no longer available"),
	message("STORE_TABLE", Store, "store.schema.json#/$defs/table", "under prophet, lists the sender's delivery predictabilities"),
}

// message returns a type that only its protocol sends.
func message(name, protocol, payload, doc string) Type {
	return Type{Name: name, Protocol: protocol, Payload: payload, Doc: doc}
}

// request returns a type that applications may send.
func request(name, answer, protocol, payload, doc string) Type {
	return Type{Name: name, Protocol: protocol, Payload: payload, Doc: doc, Request: true, Answer: answer}
}
