// Package lookahead tells expectations about instants to come, so that they can skip evaluations that nobody reads.
package lookahead

import "meshsim/clock"

// Func returns a late instant before a limit at which an event is certain to happen, or 0 if it knows none.
// A world embeds it, which adds no method to the world's public API.
type Func func(limit clock.Time) clock.Time

func (f Func) lookaheadFunc() Func { return f }

// Of returns the Func that v embeds, or nil.
func Of(v any) Func {
	if w, ok := v.(interface{ lookaheadFunc() Func }); ok {
		return w.lookaheadFunc()
	}
	return nil
}
