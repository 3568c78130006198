package mesh

import "meshsim/mesh/internal/payload"

// Payload is the payload of an envelope, a JSON object. It is rendered only when it is
// traced, signed with Ed25519, or given to a program. It is immutable, because all
// copies of the envelope share it.
type Payload interface {
	AppendJSON([]byte) []byte // canonical: keys sorted, no white space
}

// SealedPayload is a Payload that knows length and hash of its JSON, so that sending
// and verifying copies need not render it again.
type SealedPayload interface {
	Payload
	Size() int64  // length of the JSON in bytes
	Code() uint64 // XXH3-64 of the JSON
}

// seal implements SealedPayload for the types that embed it. Its name keeps the field from users' code.
type seal = payload.Seal
