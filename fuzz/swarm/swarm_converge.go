package swarm

import (
	"time"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// converge ends the faults of a finished scenario, and extends the run until routes have had time to
// converge. Permanent faults stay, unless they keep changing the network.
func (w *swarm) converge() {
	quiet := w.s.Duration
	for i := range w.s.Faults {
		f := &w.s.Faults[i]
		f.Every = 0
		if f.Until == 0 && schema.RecursByItself(f.Kind) {
			f.Until = w.s.Duration
		}
		quiet = max(quiet, f.Until)
	}
	w.s.Duration = quiet + w.convergenceTime()
}

// convergenceTime returns the bound that routing.LinkState or routing.DistanceVector documents for lossless
// links. Other strategies get the time for a round trip through all nodes.
func (w *swarm) convergenceTime() time.Duration {
	const batch = 20 * time.Millisecond
	r, n, hop := &w.s.Routing, time.Duration(len(w.mesh.Nodes)), w.slowestHop()
	dead := effective.DeadInterval(w.s)
	advertise := effective.AdvertiseInterval(w.s)
	switch r.Strategy {
	case "link_state":
		return (dead+r.Hello+advertise)*11/10 + 2*batch + (n+1)*hop
	case "distance_vector":
		return (dead+3*r.Hello+4*advertise)*11/10 + 4*n*(batch+hop)
	}
	return max(time.Second, 2*n*hop)
}

// slowestHop returns the largest mean latency of any link, or the air time of a typical frame if
// that is longer.
func (w *swarm) slowestHop() (slowest time.Duration) {
	if w.s.Radio != nil {
		config := w.s.RadioConfig()
		slowest = config.AirTime(100)
	}
	for i := range w.mesh.Links {
		if l := &w.mesh.Links[i]; !l.Radio {
			slowest = max(slowest, must(w.mesh.LatencyModel(l)).Mean())
		}
	}
	return slowest
}
