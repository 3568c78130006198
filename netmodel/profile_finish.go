package netmodel

import "meshsim/clock"

// Finish returns when an idle link with this latency and a bandwidth in bit/s has sent some bytes, if it
// begins at start. A profile's rates replace the bandwidth, and 0 means no limit.
func (l Latency) Finish(bandwidth int64, start clock.Time, bytes int64) clock.Time {
	r, spare := rate{bits: bandwidth}, uint64(0)
	if l.profile != nil && l.profile.Bandwidth {
		r = rate{profile: l.profile}
	}
	return r.finish(start, bytes, &spare)
}
