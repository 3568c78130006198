package mesh

import (
	"slices"

	"meshsim/rtt"
)

// MessageType describes a message type of a protocol. All other types belong to the
// application.
type MessageType struct {
	Name     string // in traces and expectations; WireType has the one on the wire
	Protocol string // that handles it
	// Payload is an example, from which the JSON Schema is derived, or the schema in the
	// folder mesh/schema. Keys that are missing in one of several elements are optional.
	Payload string
	Doc     string // what the message does, in Markdown
	Request bool   // applications may send it, and the protocol answers
}

// Protocols in the table of message types.
const (
	ofNeighbours     = "neighbour discovery" // by any protocol that learns routes
	ofLinkState      = "link_state"
	ofDistanceVector = "distance_vector"
	ofPeers          = "peers"
	ofCIP            = "CIP"
	ofLIP            = "LIP"
	ofHCP            = "HCP"
	ofRTT            = "RTT"
	ofSharedMemory   = "shared memory"
)

// messageTypes is the table of the message types of all protocols, whether or not a node
// speaks them. Protocols register their types from it, and nodes refuse those of
// protocols that they do not speak. Schemas and the reference page are generated from it.
var messageTypes = []MessageType{
	messageType(typeHello, ofNeighbours, `{"heard":["n2"],"seqno":7}`, "announces the sender to its neighbours, and lists the neighbours that it hears"),
	messageType(typeLinkState, ofLinkState, `{"age_ns":0,"links":[{"cost_ns":20000000,"to":"n2"}],"origin":"n1","seqno":7}`, "lists the links of a node; flooded"),
	messageType(
		typeDistanceVector, ofDistanceVector,
		`{"routes":[{"destination":"n2","metric_ns":20000000,"seqno":1},{"destination":"n3","seqno":0}]}`,
		"advertises the sender's cost to each destination; a route without `metric_ns` is withdrawn",
	),
	messageType(typeSeqnoRequest, ofDistanceVector, `{"destination":"n2","seqno":2}`, "requests a route with at least this sequence number"),
	messageType(typeAnnounce, ofPeers, `{"address":"ws://n3:8765","capabilities":["relay"],"kind":"agent","peer_id":"n3"}`, "broadcasts the sender's address, kind and capabilities"),

	messageType(typeCIPHello, ofCIP, "cip.schema.json", "begins a handshake with a challenge"),
	messageType(typeHelloAck, ofCIP, "cip.schema.json", "answers the challenge and sends a second one; its wire type is also `HELLO`"),
	messageType(typeStateUpdate, ofCIP, "cip.schema.json", "answers the second challenge; the receiver confirms with a message of the same type"),
	messageType(typeIntent, ofCIP, "cip.schema.json", "states the goal of the handshake, introduces a third node, or warns about one"),
	messageType(typeDecisionShare, ofCIP, "cip.schema.json", "accepts the goal, or defers it"),
	messageType(typeFactPropose, ofCIP, "cip.schema.json", "states that a fact is true or false"),
	messageType(typeFactConfirm, ofCIP, "cip.schema.json", "agrees with the statement"),
	messageType(typeFactChallenge, ofCIP, "cip.schema.json", "contradicts the statement, or reports that the sender can't evaluate it"),
	messageType(typeFactReject, ofCIP, "cip.schema.json", "declines to evaluate the statement"),

	messageType(typeLIPEvidence, ofLIP, "lip.schema.json", "makes a claim that the receiver must verify, or confirms a queried statement"),
	messageType(typeLIPFetch, ofLIP, "lip.schema.json", "asks the receiver to confirm or contradict a statement"),
	messageType(typeLIPConflict, ofLIP, "lip.schema.json", "contradicts a queried statement"),
	messageType(typeLIPAccept, ofLIP, "lip.schema.json", "accepts a claim"),
	messageType(typeLIPReject, ofLIP, "lip.schema.json", "rejects a claim, or reports that the sender doesn't know a queried statement"),
	messageType(typeClaimPending, ofLIP, `{"id":"n3/n5/1"}`, "acknowledges a claim that is still undecided; not part of the LIP standard"),

	requestType(typeHCPHello, ofHCP, "hcp.schema.json", "subscribes to the state of the receiver's human"),
	requestType(typeHCPIntent, ofHCP, "hcp.schema.json", "makes a request to the receiver's human"),
	messageType(typeHCPDecision, ofHCP, "hcp.schema.json", "says whether the human's consent and state allow the request"),
	messageType(typeHCPFeedback, ofHCP, "hcp.schema.json", "confirms the request, after the decision `check_in`"),
	messageType(typeHCPContext, ofHCP, "hcp.schema.json", "reports the human's state, as far as consent allows"),
	messageType(typeHCPStateUpdate, ofHCP, "hcp.schema.json", "reports a change in the human's state"),

	messageType(rtt.Open.String(), ofRTT, "rtt.schema.json#/$defs/state", "opens or reopens a session"),
	messageType(rtt.Data.String(), ofRTT, "rtt.schema.json#/$defs/data", "carries a message"),
	messageType(rtt.Ack.String(), ofRTT, "rtt.schema.json#/$defs/state", "acknowledges received segments"),
	messageType(rtt.Heartbeat.String(), ofRTT, "rtt.schema.json#/$defs/state", "shows that the sender is alive"),
	messageType(rtt.Close.String(), ofRTT, "rtt.schema.json#/$defs/close", "ends a session, or refuses it"),

	messageType(TypePushReflection, ofSharedMemory, `{"author":"n1","id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","text":"xxxx"}`, "broadcasts a new record"),
	messageType(typeSyncRequest, ofSharedMemory, `{"end":5,"limit":32,"log":1,"position":64,"since":null}`, "asks for the records that the sender has missed"),
	messageType(
		typeSyncChunk, ofSharedMemory,
		`{"chunk":[{"author":"n1","id":"7c9e6679-7425-40de-944b-e07fc1f90ae7","text":"xxxx"}],"chunk_size":1,"end":65,"log":1,"position":64,"since":64}`,
		"carries the next batch of requested records",
	),
}

func messageType(name, protocol, payload, doc string) MessageType {
	return MessageType{Name: name, Protocol: protocol, Payload: payload, Doc: doc}
}

func requestType(name, protocol, payload, doc string) MessageType {
	return MessageType{Name: name, Protocol: protocol, Payload: payload, Doc: doc, Request: true}
}

// messageTypeByName is an index of messageTypes.
var messageTypeByName = func() map[string]*MessageType {
	index := make(map[string]*MessageType, len(messageTypes))
	for i := range messageTypes {
		index[messageTypes[i].Name] = &messageTypes[i]
	}
	return index
}()

// MessageTypes returns the message types of all protocols.
func MessageTypes() []MessageType { return slices.Clone(messageTypes) }

// typesOf has the names of the message types of each protocol.
var typesOf = func() map[string][]string {
	of := map[string][]string{}
	for _, m := range messageTypes {
		of[m.Protocol] = append(of[m.Protocol], m.Name)
	}
	return of
}()

// IsProtocolType reports whether a message type belongs to a protocol. Nodes that don't
// speak the protocol refuse it.
func IsProtocolType(typ string) bool { return messageTypeByName[typ] != nil }

// RequestTo returns the protocol that answers messages of a type when applications send
// them, such as "HCP"; "" if there is none.
func RequestTo(typ string) string {
	if m := messageTypeByName[typ]; m != nil && m.Request {
		return m.Protocol
	}
	return ""
}

// ForApplications reports whether applications may send messages of a type: one of their
// own, or a request to a protocol. Nodes refuse other types if they don't come from the
// protocol.
func ForApplications(typ string) bool { return !IsProtocolType(typ) || RequestTo(typ) != "" }
