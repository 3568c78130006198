// Package carried recognises the events of messages that custom nodes carry in envelopes of their own.
// No session has such a message, and no event links it to those envelopes.
package carried

import "meshsim/trace"

// Is reports whether an event offers or delivers a carried message.
// The package trace can't import this one, so it has the same test in Event.isCarried.
func Is(e *trace.Event) bool {
	return e.Kind == trace.SessionOffer && e.Channel == "" || e.Kind == trace.SessionDeliver && e.Session == 0
}

// LacksHops reports whether an event delivers a carried message from another node without stating its SegmentHops.
func LacksHops(e *trace.Event) bool {
	return e.Kind == trace.SessionDeliver && Is(e) && e.SegmentHops == 0 && e.Node != e.Peer
}
