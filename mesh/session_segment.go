package mesh

import (
	"strconv"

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
// reason. Once a message was sent again, there are also retry and retry_echo.
type rttSegment struct {
	seal
	g segment
}

// AppendJSON implements Payload.
func (q *rttSegment) AppendJSON(b []byte) []byte {
	w := sealer{text: b, keep: true}
	q.render(&w)
	return w.text
}

// render renders the segment. It returns by how many bytes the message's stated size
// exceeds its rendered payload.
func (q *rttSegment) render(w *sealer) (omitted int64) {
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
		omitted = w.message(m)
	}
	w.number(`,"number":`, n.Number)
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
	w.text = append(w.text, `,"sack":[`...)
	for i := 0; i < len(g.Sack) && g.Sack[i].End > 0; i++ {
		if i > 0 {
			w.text = append(w.text, ',')
		}
		w.text = append(w.text, '[')
		w.text = strconv.AppendUint(w.text, g.Sack[i].First, 10)
		w.text = append(w.text, ',')
		w.text = strconv.AppendUint(w.text, g.Sack[i].End, 10)
		w.text = append(w.text, ']')
	}
	w.text = append(w.text, ']')
	if m != nil {
		w.number(`,"seq":`, g.Seq)
		w.number(`,"size":`, uint64(g.Size))
	}
	w.endpoint(`,"to":{"fingerprint":`, n.To, n.ToIncarnation)
	w.text = append(w.text, '}')
	return omitted
}

// endpoint renders one end of a session, after the text that leads to its fingerprint.
func (s *sealer) endpoint(before string, of *PublicKey, incarnation uint64) {
	s.text = append(s.text, before...)
	s.text = appendFingerprint(s.text, of)
	s.number(`,"incarnation":`, incarnation)
	s.text = append(s.text, '}')
}

// message renders the message in a segment. It returns by how many bytes its stated
// size exceeds its rendered payload.
func (s *sealer) message(m *Envelope) (omitted int64) {
	s.text = append(s.text, `,"message":{"id":"`...)
	s.text, _ = m.ID.AppendText(s.text)
	s.text = append(s.text, `","payload":`...)
	from := len(s.text)
	if m.Payload == nil {
		s.text = append(s.text, emptyPayload...)
		omitted = m.Size
	} else {
		s.text = m.Payload.AppendJSON(s.text)
		omitted = max(0, m.Size-int64(len(s.text)-from))
	}
	s.text = append(s.text, `,"type":`...)
	s.text = append(trace.AppendJSONString(s.text, m.Type), '}')
	return omitted
}
