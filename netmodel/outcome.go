package netmodel

import "meshsim/clock"

// Outcome is what happens to a copy at a link.
type Outcome uint8

const (
	Arrives     Outcome = iota // at the time in the verdict
	Lost                       // taken, but it never arrives
	BurstLost                  // as Lost, by the link's burst loss
	Corrupted                  // taken; it arrives, and the receiver discards it
	TooLarge                   // not taken: it is larger than the link's MTU
	QueueFull                  // not taken: it would have to wait, and the queue is full
	LinkDown                   // not taken: a fault has taken the link down, or it is out of contact
	Partitioned                // not taken: a partition separates the ends
	Kept                       // not taken yet: a hold keeps it until the hold ends
	Queued                     // not taken yet: it waits for its transmission, which Serve begins
	Due                        // not judged: Serve has to be called first
	SenderDown                 // its sender crashed before it was sent completely
	outcomeCount
)

var outcomeNames = [outcomeCount]string{"arrives", "lost", "burst_lost", "corrupted", "too_large", "queue_full", "link_down", "partitioned", "kept", "queued", "due", "sender_down"}

func (f Outcome) String() string { return outcomeNames[f] }

// Taken reports whether the link took the copy, which then uses transmission time whether
// it arrives or not.
func (f Outcome) Taken() bool { return f <= Corrupted }

// Reaches reports whether the copy gets to the end of the link, intact or not.
func (f Outcome) Reaches() bool { return f == Arrives || f == Corrupted }

// FaultID is the number that the caller gives a fault, 0 or more.
type FaultID int32

// NoFault means that no fault is the cause.
const NoFault FaultID = -1

// Verdict is the result for a copy that is handed to a link. Start and Arrive are set for
// every copy that was taken; for a lost one, Arrive is when it would have arrived. They are
// clock.Never if the link is stalled for good, as far as it knows. A Revision can change them.
type Verdict struct {
	Fate   Outcome
	Fault  FaultID    // cause of Partitioned, Kept, or LinkDown unless the link is out of contact; otherwise NoFault
	Start  clock.Time // when its first transmission begins: now, or later if it has to wait
	Arrive clock.Time
	Header int64 // bytes that the link adds to a copy that it takes

	Duplicated      bool    // the link made a second copy, copy number 1
	DuplicateFate   Outcome // Arrives, Lost or Corrupted
	DuplicateArrive clock.Time

	Ticket       Ticket       // identifies a Kept or Queued copy, until Serve sends it or Release returns it
	Transmission Transmission // identifies a copy that a tracked link took, for revisions; otherwise 0
	Evicted      []Ticket     // waiting copies that were dropped (QueueFull); valid until the next call
	Serve        clock.Time   // when Serve has to be called; 0: already announced, or no copy waits
	Blame        *FaultCauses // faults that changed the link; nil: none did
}

// clear resets the verdict to that of a copy that arrives at time 0.
func (v *Verdict) clear() {
	*v = Verdict{}
	v.Fault = NoFault
}

// FaultCauses lists the faults that had changed the link when a copy was handed over, by
// effect. It is read-only.
type FaultCauses struct {
	Delay     []FaultID // changed when copies arrive
	Refuse    []FaultID // changed when the queue is full: all in Delay, and those that changed its limit
	TooLarge  []FaultID // changed the MTU
	Lose      []FaultID // changed how many copies are lost or corrupted, and are not in Delay
	Duplicate []FaultID // changed how many copies are duplicated, and are not in Delay

	// Unseen may change a copy's fate without any event that names them, for example by lowering the loss.
	Unseen []FaultID
}
