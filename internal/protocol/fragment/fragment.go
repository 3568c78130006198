// Package fragment decides how sessions split messages that exceed their MTU, and matches
// segments with their messages.
package fragment

// The most bytes that a segment without selective ranges adds to its data. They allow for
// eight digits in sequence numbers, so that a retransmission still fits.
const (
	MessageOverhead  = 483 // of a whole message, besides the name of its type
	fragmentOverhead = 493
)

// Size returns the most bytes of a message that one segment carries. An mtu of 0 is unlimited.
func Size(messageType string, size, mtu int64) int64 {
	if mtu == 0 || size+int64(len(messageType))+MessageOverhead <= mtu {
		return size
	}
	// If only the name of the type is too long, it still takes two fragments to leave it out.
	return min(mtu-fragmentOverhead, size-1)
}
