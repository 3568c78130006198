// Package lazysign lets a run postpone the signatures of CIP messages until they are read.
package lazysign

// Switch is off by default. A keyring embeds it, and its world a pointer to it, which adds nothing to their public API.
type Switch struct{ on bool }

func (s *Switch) lazySwitch() *Switch { return s }

// Holder is a type that embeds a Switch.
type Holder interface{ lazySwitch() *Switch }

// Of returns the switch that h embeds.
func Of(h Holder) *Switch { return h.lazySwitch() }

// Enable postpones signatures. That changes the tokens of envelopes, though not their validity,
// so only built-in nodes may see envelopes afterwards.
func Enable(h Holder) { Of(h).on = true }

// Enabled reports whether signatures are postponed.
func Enabled(h Holder) bool { return Of(h).on }
