package mesh

import (
	"slices"
	"time"

	"meshsim/clock"
)

const (
	roundTripsApart = 3           // between two requests on a topic
	maxRoundTrip    = time.Minute // bounds the rest that a slow or paused peer can cause
	quietRetries    = 12          // retry intervals without a late message, after which a delay has ended
	maxAwaited      = 64          // answers from one peer; the oldest is forgotten

	// No queue is growing if messages that are steadySpan apart differ in age by less than steadyChange.
	steadySpan   = 500 * time.Millisecond
	steadyChange = 50 * time.Millisecond
)

// roundTrip estimates how long a peer takes to answer. A growing queue delays the answers that would
// reveal it, so the estimate also follows the age of the peer's other messages.
type roundTrip struct {
	awaited []awaitedAnswer
	sample  time.Duration // the latest one

	heard   bool
	heardAt clock.Time
	age     time.Duration // of the latest message, including the offset between the two clocks
	growth  time.Duration // of that age since the sample
}

// awaitedAnswer stands for a message that has not been answered.
type awaitedAnswer struct {
	id    token // that the answer will quote
	timed bool  // the answer will show the round trip
	since clock.Time
	topic *topic
}

func (r *roundTrip) await(a awaitedAnswer) {
	if i := r.indexOf(a.id); i >= 0 {
		r.awaited[i].timed = false // Karn's rule: the tries of a claim share one id
	} else {
		r.awaited = appendBounded(r.awaited, a, maxAwaited)
	}
}

// answer returns the topic that an answer belongs to, or nil.
func (r *roundTrip) answer(id token, now clock.Time) *topic {
	i := r.indexOf(id)
	if i < 0 {
		return nil
	}
	a := r.awaited[i]
	r.awaited = slices.Delete(r.awaited, i, i+1)
	if a.timed {
		r.sample, r.growth = now.Sub(a.since), 0
	}
	return a.topic
}

func (r *roundTrip) indexOf(id token) int {
	return slices.IndexFunc(r.awaited, func(a awaitedAnswer) bool { return a.id == id })
}

// noteAge notes the age of a message. Only changes count, so the offset of the peer's clock cancels out.
// A clock that is set back also makes messages look older, but unlike a queue, always by the same amount.
func (r *roundTrip) noteAge(timestamp, now clock.Time) {
	age := now.Sub(timestamp)
	if r.heard {
		change := age - r.age
		r.growth += change
		if steady := now.Sub(r.heardAt) >= steadySpan && change.Abs() < steadyChange; steady {
			r.growth = min(r.growth, 0) // negative growth stays, to cancel a later, opposite step
		}
	}
	r.heard, r.heardAt, r.age = true, now, age
}

// spacing returns the least time between two requests on a topic.
func (r *roundTrip) spacing() time.Duration {
	return roundTripsApart * min(r.sample+2*r.growth, maxRoundTrip)
}

// restEnd returns when the next request may follow the one that was sent on a topic.
func (p *pacer) restEnd(l *lane, t *topic) clock.Time {
	end := t.sentAt.Add(t.patience)
	if spacing := l.spacing(); spacing > p.h.Retry {
		// A queue keeps delivering late messages. Without them, the estimate is out of date.
		outdated := p.lateAt.Add(quietRetries * max(p.h.Retry, t.patience))
		end = max(end, min(t.sentAt.Add(spacing), outdated))
	}
	return end
}
