package program

import (
	"encoding/json"
	"time"
)

// timers are the timers of one life. Each tag has at most one.
type timers struct {
	last    uint64            // number of the newest timer; 0 is never used
	waiting map[uint64]timing // by number
	current map[string]uint64 // number by tag
}

type timing struct {
	tag json.RawMessage
	due time.Duration // by mono
}

func (t *timers) reset() { t.waiting, t.current = map[uint64]timing{}, map[string]uint64{} }

// apply does what an answer asks, and calls set for each new timer.
func (t *timers) apply(asked []timer, mono time.Duration, set func(after time.Duration, number uint64)) {
	for _, a := range asked {
		tag := string(a.Tag)
		delete(t.waiting, t.current[tag])
		delete(t.current, tag)
		if a.after == nil {
			continue
		}
		t.last++
		t.current[tag] = t.last
		t.waiting[t.last] = timing{json.RawMessage(tag), mono + *a.after}
		set(*a.after, t.last)
	}
}

// fire returns the timer of a number, unless it was replaced or cancelled.
func (t *timers) fire(number uint64) (tag json.RawMessage, due time.Duration, ok bool) {
	w, ok := t.waiting[number]
	if ok {
		delete(t.waiting, number)
		delete(t.current, string(w.tag))
	}
	return w.tag, w.due, ok
}
