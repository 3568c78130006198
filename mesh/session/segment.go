package session

import (
	"strconv"

	"meshsim/internal/protocol/fragment"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/trace"
)

// rttSegment is a segment of a session, the payload of an envelope:
//
//	{"ack":3,"attempt":1,"channel":"state","credit":259,"echo":1,
//	 "from":{"fingerprint":"…","incarnation":1},"index":5,
//	 "message":{"id":"…","payload":{…},"type":"MESSAGE"},"number":1,
//	 "sack":[[5,6]],"seq":9,"size":200,"to":{"fingerprint":"…","incarnation":1}}
//
// Only RTT_DATA has channel, index, message, seq and size; only RTT_CLOSE has final and
// reason. After a retransmission or probe, there are also retry and retry_echo. A
// fragment has offset and more, and only the id of its message.
type rttSegment struct {
	payload.Seal
	g segment
}

// IsSegment implements mesh.Segment.
func (*rttSegment) IsSegment() {}

func init() { usercode.MarkBuiltIn(new(rttSegment)) }

// MinMTU is the smallest MTU in which a fragment has room for data.
const MinMTU = 512

// fragmentSize returns the most bytes of a message that one segment carries.
func (s *Sessions) fragmentSize(m *mesh.Envelope) int64 { return fragment.Size(m.Type, m.Size, s.MTU) }

// AppendJSON implements mesh.Payload.
func (q *rttSegment) AppendJSON(b []byte) []byte {
	w := payload.Writer{Text: b, Keep: true}
	q.render(&w)
	return w.Text
}

// render renders the segment. It returns the bytes of data that count towards its size
// but are not rendered, and those that are rendered beyond the message's stated size.
func (q *rttSegment) render(w *payload.Writer) (omitted, excess int64) {
	g := &q.g
	m, n := g.Message, &g.Name
	w.Number(`{"ack":`, g.Ack)
	w.Number(`,"attempt":`, g.Attempt)
	if m != nil {
		w.Text = append(w.Text, `,"channel":"`...)
		w.Text = append(append(w.Text, g.Channel.String()...), '"')
	}
	w.Number(`,"credit":`, g.Credit)
	w.Number(`,"echo":`, g.Echo)
	if g.Reason != "" {
		w.Text = append(w.Text, `,"final":`...)
		w.Text = strconv.AppendBool(w.Text, g.Final)
	}
	writeEndpoint(w, `,"from":{"fingerprint":`, n.From, n.FromIncarnation)
	if m != nil {
		w.Number(`,"index":`, g.Index)
		omitted, excess = writeMessage(w, g)
	}
	w.Number(`,"number":`, n.Number)
	if isFragment(g) {
		w.Number(`,"offset":`, uint64(g.Offset))
	}
	if g.Reason != "" {
		w.Text = append(w.Text, `,"reason":`...)
		w.Text = trace.AppendJSONString(w.Text, string(g.Reason))
	}
	if g.Retry > 0 {
		w.Number(`,"retry":`, g.Retry)
	}
	if g.RetryEcho > 0 {
		w.Number(`,"retry_echo":`, g.RetryEcho)
	}
	writeSack(w, g)
	if m != nil {
		w.Number(`,"seq":`, g.Seq)
		w.Number(`,"size":`, uint64(g.Size))
	}
	writeEndpoint(w, `,"to":{"fingerprint":`, n.To, n.ToIncarnation)
	w.Text = append(w.Text, '}')
	return omitted, excess
}

func isFragment(g *segment) bool { return g.More || g.Offset > 0 }

// writeSack renders the selective ranges of a segment.
func writeSack(w *payload.Writer, g *segment) {
	w.Text = append(w.Text, `,"sack":[`...)
	for i := 0; i < len(g.Sack) && g.Sack[i].End > 0; i++ {
		if i > 0 {
			w.Text = append(w.Text, ',')
		}
		w.Number("[", g.Sack[i].First)
		w.Number(",", g.Sack[i].End)
		w.Text = append(w.Text, ']')
	}
	w.Text = append(w.Text, ']')
}

// writeEndpoint renders one end of a session, after the text that leads to its fingerprint.
func writeEndpoint(w *payload.Writer, before string, of *mesh.PublicKey, incarnation uint64) {
	w.Text = append(w.Text, before...)
	w.Text = mesh.AppendFingerprint(w.Text, of)
	w.Number(`,"incarnation":`, incarnation)
	w.Text = append(w.Text, '}')
}

// writeMessage renders the message in a segment. It returns the bytes of data that are not
// rendered: what the stated size exceeds the payload by, or all of a fragment. excess is
// what the payload exceeds the stated size by.
func writeMessage(w *payload.Writer, g *segment) (omitted, excess int64) {
	m := g.Message
	w.Text = append(w.Text, `,"message":{"id":"`...)
	w.Text, _ = m.ID.AppendText(w.Text)
	if isFragment(g) {
		w.Text = strconv.AppendBool(append(w.Text, `"},"more":`...), g.More)
		return int64(g.Size), 0
	}
	w.Text = append(w.Text, `","payload":`...)
	from := len(w.Text)
	if m.Payload == nil {
		w.Text = append(w.Text, payload.Empty...)
		omitted = m.Size
	} else {
		w.Text = m.Payload.AppendJSON(w.Text)
		if omitted = m.Size - int64(len(w.Text)-from); omitted < 0 {
			if _, binary := m.Payload.(*mesh.Bytes); !binary { // the overhead of base64 is not on the link
				omitted, excess = 0, -omitted
			}
		}
	}
	w.Text = append(w.Text, `,"type":`...)
	w.Text = append(trace.AppendJSONString(w.Text, m.Type), '}')
	return omitted, excess
}
