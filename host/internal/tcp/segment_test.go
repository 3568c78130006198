package tcp

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var fullSegment = Segment{
	SrcPort: 0xf102, DstPort: 0xf304, Flags: ACK | FIN, SrcID: 0xf50607080910, DstID: 0xf11213141516,
	Seq: 0xf71819202122, Ack: 0xf32425262728, Window: 0xf93031, Number: 0xf2333435, Echo: 0xf6373839, Data: make([]byte, MSS),
}

func TestSegmentRoundTrip(t *testing.T) {
	assert.Len(t, Segment{Flags: SYN}.Marshal(), 40)
	packet := fullSegment.Marshal()
	assert.Len(t, packet, 1500)
	s, err := Parse(packet)
	require.NoError(t, err)
	assert.Equal(t, fullSegment, s)
}

func TestParseErrors(t *testing.T) {
	for want, packet := range map[string][]byte{
		"tcp: packet of 39 bytes; must have 40 to 1500":   fullSegment.Marshal()[:39],
		"tcp: packet of 1501 bytes; must have 40 to 1500": append(fullSegment.Marshal(), 0),
		"tcp: invalid flags 0x5":                          Segment{Flags: SYN | FIN}.Marshal(),
		"tcp: a segment with flags 0x8 cannot carry data": Segment{Flags: RST, Data: []byte{1}}.Marshal(),
	} {
		_, err := Parse(packet)
		assert.EqualError(t, err, want)
	}
}

// FuzzParse checks that a packet is either refused or has exactly one binary form, and that
// a connection with data in flight survives it.
func FuzzParse(f *testing.F) {
	f.Add(fullSegment.Marshal())
	for flags := range Probe << 1 {
		f.Add(Segment{Flags: flags, SrcID: 2, DstID: 1, Ack: 2, Echo: 1, Window: 1}.Marshal())
	}
	f.Fuzz(func(t *testing.T, packet []byte) {
		s, err := Parse(packet)
		if err != nil {
			return
		}
		require.Equal(t, packet, s.Marshal())
		n := newNetwork(t)
		c, _ := n.connect()
		n.write(c, "data")
		c.Receive(n.now, s)
		n.run(2 * silenceTimeout)
		require.Equal(t, Never, c.Deadline())
	})
}
