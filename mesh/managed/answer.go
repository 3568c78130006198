package managed

import (
	"strconv"

	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// ackBytes is the size of an acknowledgement in the firmware's encoding: the id of the request and
// a status, each with its tag.
const ackBytes = 7

// answer is the payload of an acknowledgement or a reply: {"ack":true,"id":"…","max_hops":3}. The
// firmware has the first and the last member in its header.
type answer struct {
	request trace.EnvelopeID
	maxHops int
	asks    bool // for an acknowledgement in turn
}

func newAnswer(request *mesh.Envelope, maxHops int, asks bool) *answer {
	return &answer{request.ID, maxHops, asks}
}

// AnswerLimit returns the hop limit that an acknowledgement or a reply carries, or 0 for other envelopes.
func AnswerLimit(e *mesh.Envelope) int {
	if a, ok := e.Payload.(*answer); ok {
		return a.maxHops
	}
	return 0
}

// AppendJSON implements mesh.Payload.
func (a *answer) AppendJSON(b []byte) []byte {
	b = strconv.AppendBool(append(b, `{"ack":`...), a.asks)
	b, _ = a.request.AppendText(append(b, `,"id":"`...))
	return append(strconv.AppendInt(append(b, `","max_hops":`...), int64(a.maxHops), 10), '}')
}

// Size implements mesh.SealedPayload. A reply has the size that its application gives it.
func (a *answer) Size() int64 { return ackBytes }

// Code implements mesh.SealedPayload.
func (a *answer) Code() uint64 { return sim.Hash(string(a.AppendJSON(nil))) }

func init() { usercode.MarkBuiltIn(new(answer)) }
