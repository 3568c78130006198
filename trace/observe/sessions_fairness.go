package observe

import "meshsim/sim"

// fairness measures how evenly session throughput is shared: Jain's index (Σx)²/(n·Σx²)
// of the bytes x delivered for each of n ordered pairs of nodes that sent messages (R.
// Jain, D. Chiu, W. Hawe, "A Quantitative Measure of Fairness and Discrimination for
// Resource Allocation in Shared Computer Systems", DEC-TR-301, 1984). It is 1 if all
// pairs get the same, and k/n if k of them do and the others nothing. Sums above 2⁵³
// are rounded.
type fairness struct {
	bytes        map[nodePair]float64 // delivered, for every pair that sent a message
	sum, squares float64
}

// nodePair is a sender and a receiver.
type nodePair struct{ from, to sim.NodeID }

// offered records that a pair sent a message.
func (f *fairness) offered(t nodePair) { f.bytes[t] += 0 }

// delivered adds bytes that were delivered for a pair.
func (f *fairness) delivered(t nodePair, bytes int64) {
	had, more := f.bytes[t], float64(bytes)
	f.bytes[t] = had + more
	f.sum += more
	f.squares += float64((float64(2*had) + more) * more)
}

// index returns Jain's index so far, or 0 if nothing was delivered.
func (f *fairness) index() float64 {
	if f.squares == 0 {
		return 0
	}
	return float64(f.sum*f.sum) / float64(float64(len(f.bytes))*f.squares)
}
