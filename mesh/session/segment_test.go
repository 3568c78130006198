package session

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/protocol/fragment"
	"meshsim/mesh"
	"meshsim/rtt"
	"meshsim/tests/nodetest"
)

// The overheads are exactly those of segments with the longest numbers that they allow for.
func TestSessionSegmentsFitTheMTU(t *testing.T) {
	t.Parallel()
	const count, rare, mtu = 99_999_999, 999, 9_000_000
	s := New(Config{MTU: mtu})
	m := &mesh.Envelope{Type: "MESSAGE", Size: mtu - fragment.MessageOverhead - int64(len("MESSAGE"))}
	key := nodetest.Identity(2, 0).Public()
	g := segment{
		Kind: rtt.Data, Name: rtt.Name[*mesh.PublicKey]{From: key, To: key, FromIncarnation: rare, ToIncarnation: rare, Number: rare},
		Attempt: rare, Echo: rare, Ack: count, Credit: count, Retry: count, RetryEcho: count, Seq: count, Index: count,
		Channel: rtt.Knowledge, Size: int(m.Size), Message: m, Sack: [4]rtt.Range{{First: 7, End: 8}, {First: 5, End: 6}},
	}
	assert.Equal(t, m.Size, s.fragmentSize(m), "the largest message that is sent whole")
	assert.EqualValues(t, mtu, s.seal(&rttSegment{g: g}))

	m.Size++
	assert.Less(t, s.fragmentSize(m), m.Size)
	m.Size = 1 << 30
	g.Size, g.Offset = int(s.fragmentSize(m)), 1<<30-1
	assert.EqualValues(t, mtu, s.seal(&rttSegment{g: g}))

	g.Size -= len("[7,8]")
	q := &rttSegment{g: g}
	assert.EqualValues(t, mtu, s.seal(q))
	assert.Equal(t, [4]rtt.Range{{First: 7, End: 8}}, q.g.Sack, "the latest range is kept")
}
