// Package sessionend passes the reason why a session gave up its messages from rtt to mesh.
package sessionend

// Cleared means that the session closed, and rtt.Config.Clear discarded its messages.
// The other reasons are those of rtt.Reason.
const Cleared = "cleared"

// Record holds the latest reason. It has no exported fields or methods, so a public type can embed it
// without adding to the API.
type Record struct{ reason string }

func (r *Record) endRecord() *Record { return r }

// Holder is a type that embeds a Record.
type Holder interface{ endRecord() *Record }

// Set records a reason.
func Set(h Holder, reason string) { h.endRecord().reason = reason }

// Reason returns the latest reason, or "" if there is none.
func Reason(h Holder) string { return h.endRecord().reason }
