package mesh

import (
	"strconv"

	"meshsim/internal/protocol/fragment"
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
	seal
	g segment
}

// MinSessionMTU is the smallest MTU in which a fragment has room for data.
const MinSessionMTU = 512

// fragmentSize returns the most bytes of a message that one segment carries.
func (s *Sessions) fragmentSize(m *Envelope) int64 { return fragment.Size(m.Type, m.Size, s.MTU) }

// AppendJSON implements Payload.
func (q *rttSegment) AppendJSON(b []byte) []byte {
	w := sealer{text: b, keep: true}
	q.render(&w)
	return w.text
}

// render renders the segment. It returns the bytes of data that count towards its size
// but are not rendered, and those that are rendered beyond the message's stated size.
func (q *rttSegment) render(w *sealer) (omitted, excess int64) {
	g := &q.g
	m, n := g.Message, &g.Name
	w.number(`{"ack":`, g.Ack)
	w.number(`,"attempt":`, g.Attempt)
	if m != nil {
		w.text = append(w.text, `,"channel":"`...)
		w.text = append(append(w.text, g.Channel.String()...), '"')
	}
	w.number(`,"credit":`, g.Credit)
	w.number(`,"echo":`, g.Echo)
	if g.Reason != "" {
		w.text = append(w.text, `,"final":`...)
		w.text = strconv.AppendBool(w.text, g.Final)
	}
	w.endpoint(`,"from":{"fingerprint":`, n.From, n.FromIncarnation)
	if m != nil {
		w.number(`,"index":`, g.Index)
		omitted, excess = w.message(g)
	}
	w.number(`,"number":`, n.Number)
	if isFragment(g) {
		w.number(`,"offset":`, uint64(g.Offset))
	}
	if g.Reason != "" {
		w.text = append(w.text, `,"reason":`...)
		w.text = trace.AppendJSONString(w.text, string(g.Reason))
	}
	if g.Retry > 0 {
		w.number(`,"retry":`, g.Retry)
	}
	if g.RetryEcho > 0 {
		w.number(`,"retry_echo":`, g.RetryEcho)
	}
	w.sack(g)
	if m != nil {
		w.number(`,"seq":`, g.Seq)
		w.number(`,"size":`, uint64(g.Size))
	}
	w.endpoint(`,"to":{"fingerprint":`, n.To, n.ToIncarnation)
	w.text = append(w.text, '}')
	return omitted, excess
}

func isFragment(g *segment) bool { return g.More || g.Offset > 0 }

// sack renders the selective ranges of a segment.
func (s *sealer) sack(g *segment) {
	s.text = append(s.text, `,"sack":[`...)
	for i := 0; i < len(g.Sack) && g.Sack[i].End > 0; i++ {
		if i > 0 {
			s.text = append(s.text, ',')
		}
		s.number("[", g.Sack[i].First)
		s.number(",", g.Sack[i].End)
		s.text = append(s.text, ']')
	}
	s.text = append(s.text, ']')
}

// endpoint renders one end of a session, after the text that leads to its fingerprint.
func (s *sealer) endpoint(before string, of *PublicKey, incarnation uint64) {
	s.text = append(s.text, before...)
	s.text = appendFingerprint(s.text, of)
	s.number(`,"incarnation":`, incarnation)
	s.text = append(s.text, '}')
}

// message renders the message in a segment. It returns the bytes of data that are not
// rendered: what the stated size exceeds the payload by, or all of a fragment. excess is
// what the payload exceeds the stated size by.
func (s *sealer) message(g *segment) (omitted, excess int64) {
	m := g.Message
	s.text = append(s.text, `,"message":{"id":"`...)
	s.text, _ = m.ID.AppendText(s.text)
	if isFragment(g) {
		s.text = strconv.AppendBool(append(s.text, `"},"more":`...), g.More)
		return int64(g.Size), 0
	}
	s.text = append(s.text, `","payload":`...)
	from := len(s.text)
	if m.Payload == nil {
		s.text = append(s.text, emptyPayload...)
		omitted = m.Size
	} else {
		s.text = m.Payload.AppendJSON(s.text)
		if omitted = m.Size - int64(len(s.text)-from); omitted < 0 {
			if _, binary := m.Payload.(*Bytes); !binary { // the overhead of base64 is not on the link
				omitted, excess = 0, -omitted
			}
		}
	}
	s.text = append(s.text, `,"type":`...)
	s.text = append(trace.AppendJSONString(s.text, m.Type), '}')
	return omitted, excess
}
