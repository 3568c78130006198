package radio

import (
	"meshsim/clock"
	"meshsim/sim"
)

// Medium tracks the frames on the channel, and decides which of them collide. A frame is
// registered with its hearers when it is committed, which is before it starts. So the commit can
// mark all overlaps, and no outcome depends on the order of simultaneous starts and ends.
type Medium struct {
	config   *Config
	stations []station // by node
}

// station is the channel as one node sees it.
type station struct {
	heard []heard // frames of other nodes that are committed and not finished
	own   span    // its latest frame
	ownID uint64
	duty  dutyLog
}

// span is the half-open interval in which a frame is on the air.
type span struct{ start, end clock.Time }

func (s span) overlaps(o span) bool {
	return s.start < o.end && o.start < s.end
}

// heard is a frame at one of its hearers.
type heard struct {
	span
	id        uint64
	reception *Reception
}

// Frame is a transmission: one frame, or a train.
type Frame struct {
	ID         uint64 // chosen by the caller; above 0, and above that of each earlier commit
	From       sim.NodeID
	Start, End clock.Time
	Receptions []Reception // one for each node that hears it; must not move between Commit and Finish
}

// Reception is a frame at one node. The caller sets Node and Level.
type Reception struct {
	Node  sim.NodeID
	Level Level

	own       uint64 // ID of the node's first frame that overlaps this one, or 0
	strongest rival  // among the overlapping frames
	earlier   rival  // the strongest of those that were committed earlier
}

// rival is a frame that overlaps another one at a node. Its id is 0 if there is none.
type rival struct {
	id    uint64
	level Level
}

// raise replaces r by a stronger frame. Among equal ones, the first to be committed stays.
func (r *rival) raise(id uint64, level Level) {
	if r.id == 0 || level > r.level || level == r.level && id < r.id {
		*r = rival{id, level}
	}
}

// Outcome is the effect of other frames on a reception.
type Outcome uint8

const (
	Clear      Outcome = iota // no other frame destroyed it
	HalfDuplex                // the node was sending
	Collision                 // another frame was too strong, or had locked the receiver
)

// NewMedium returns an idle channel for this many nodes.
func NewMedium(c *Config, nodes int) *Medium {
	return &Medium{config: c, stations: make([]station, nodes)}
}

// SendsUntil returns the end of the latest frame that a node has committed.
func (m *Medium) SendsUntil(node sim.NodeID) clock.Time { return m.stations[node].own.end }

// Busy is the carrier sense. It reports whether a frame that the node hears is on the air, or
// whether the node's own is committed or on the air.
func (m *Medium) Busy(node sim.NodeID, now clock.Time) bool {
	return m.BusyUntil(node, now) > now
}

// BusyUntil returns the end of the last frame that makes the channel Busy now, or now if none does.
func (m *Medium) BusyUntil(node sim.NodeID, now clock.Time) clock.Time {
	s := &m.stations[node]
	until := max(now, s.own.end)
	for _, h := range s.heard {
		if h.start <= now {
			until = max(until, h.end)
		}
	}
	return until
}

// Commit registers a frame with its sender and its hearers. The frame must start after the
// current time, and the sender's previous frame must have ended.
func (m *Medium) Commit(f *Frame) {
	sender, air := &m.stations[f.From], span{f.Start, f.End}
	sender.own, sender.ownID = air, f.ID
	if m.config.DutyCycle < sim.One {
		sender.duty.add(air)
	}
	for _, h := range sender.heard {
		if h.overlaps(air) && h.reception.own == 0 {
			h.reception.own = f.ID
		}
	}
	for i := range f.Receptions {
		r := &f.Receptions[i]
		s := &m.stations[r.Node]
		if s.own.overlaps(air) {
			r.own = s.ownID
		}
		for _, h := range s.heard {
			if h.overlaps(air) {
				h.reception.strongest.raise(f.ID, r.Level)
				r.earlier.raise(h.id, h.reception.Level)
			}
		}
		r.strongest = r.earlier
		s.heard = append(s.heard, heard{air, f.ID, r})
	}
}

// Finish removes a frame from the channel. Call it at the frame's end.
func (m *Medium) Finish(f *Frame) {
	for i := range f.Receptions {
		s := &m.stations[f.Receptions[i].Node]
		k, last := 0, len(s.heard)-1
		for s.heard[k].id != f.ID {
			k++
		}
		s.heard[k], s.heard = s.heard[last], s.heard[:last]
	}
}

// Outcome returns the outcome of a reception whose frame has ended, and the ID of the frame that
// destroyed it, or 0.
func (m *Medium) Outcome(r *Reception) (Outcome, uint64) {
	switch c := m.config; {
	case !c.Collisions:
	case r.own != 0:
		return HalfDuplex, r.own
	case r.strongest.id != 0 && r.Level < r.strongest.level+c.Capture:
		return Collision, r.strongest.id
	case c.Lock && r.earlier.id != 0:
		return Collision, r.earlier.id
	}
	return Clear, 0
}
