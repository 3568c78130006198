package trace

// Place is where a copy or message under way is.
type Place uint8

const (
	OnLink       Place = iota // sent, and not there yet
	InQueue                   // waiting for a busy link
	AtNode                    // kept by a node
	InSession                 // in a transport session, waiting or not acknowledged
	AtHeldLink                // waiting for a link that a fault holds
	AtPausedNode              // waiting until a node's pause ends
	InStore                   // waiting for a contact
)

// IsHeld reports whether the copy waits for something that may never happen, so that it is overdue
// at any age.
func (p Place) IsHeld() bool { return p >= AtHeldLink }

// CounterAt returns the counter of a place.
func (w *WaitingSummary) CounterAt(at Place) *int64 {
	return [...]*int64{&w.Links, &w.Queues, &w.Nodes, &w.Sessions, &w.Queues, &w.Nodes, &w.Nodes}[at]
}
