package validate

import (
	"math"
	"slices"
	"time"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FullChannel is the utilization above which a channel counts as congested.
const FullChannel = 0.4

// Typical payload sizes of the protocols, in bytes. The real ones vary with the length of ids.
const (
	heartbeatBytes = 274
	segmentBytes   = 490 // added to a message in a session
	handshakeBytes = 700 // also of the answer to a poll
	pollBytes      = 1500
	routeAckBytes  = 148
)

// pacingRemedy precedes other advice, because it needs no tuning.
const pacingRemedy = "set trust.pacing = true; without it, "

// lintRadio warns about messages and timers that don't suit the air time of frames.
func (v *Survey) lintRadio(r *schema.Report) {
	if v.Mesh.Radio == nil {
		return
	}
	c := &channel{Survey: v, onAir: make([]bool, len(v.Mesh.Nodes))}
	for _, l := range linksAtHalfTime(v.Builder) {
		c.onAir[l.From] = c.onAir[l.From] || l.Radio
	}
	if v.Mesh.Radio.DutyCycle < sim.One && !isIntended(v.Scenario, "drops.duty_cycle") {
		c.warnOversized(r)
	}
	if slices.Contains(c.onAir, true) {
		c.warnTrustTimeouts(r)
		c.warnTimeouts(r)
	}
}

// channel is the survey of a mesh with radios.
type channel struct {
	*Survey
	onAir []bool // by node: it has a radio link in the middle of the run
}

func (c *channel) isOnAir(node sim.NodeID) bool { return c.onAir[node] }

func (c *channel) air(bytes float64) float64 { return c.Mesh.Radio.AirTime(int64(bytes)).Seconds() }

// warnOversized warns about messages that the duty cycle never allows.
func (c *channel) warnOversized(r *schema.Report) {
	duty := c.Mesh.Radio.DutyCycle
	fraction := float64(duty) / float64(sim.One)
	segment := segmentLimit(c.Builder)
	for _, d := range c.demands {
		if air := c.air(packetData(&d, segment)); d.Entry >= 0 && air > fraction*time.Hour.Seconds() && slices.ContainsFunc(d.From, c.isOnAir) {
			r.Lint("too_little_air_time", "radio.duty_cycle", duty, "allows less air time per hour than the %s of one message of traffic %s, which is never sent %s",
				roundUp(air), schema.Quote(c.Scenario.Traffic[d.Entry].Name), intendedHint("drops.duty_cycle"))
			return
		}
	}
}

// roundUp formats a time, rounded up to two digits.
func roundUp(seconds float64) string {
	d, unit := schema.Duration(math.Ceil(seconds*1e9)), schema.Duration(1)
	for d/unit >= 100 {
		unit *= 10
	}
	return schema.FormatDuration((d + unit - 1) / unit * unit)
}

// warnTimeouts warns about timers that expire before a question and its answer have been sent.
func (c *channel) warnTimeouts(r *schema.Report) {
	s, size, segment := c.Scenario, 0.0, segmentLimit(c.Builder)
	for _, d := range c.demands {
		size = max(size, packetData(&d, segment))
	}
	hops, sessions := float64(max(c.longestPath, 1)), s.Session.Enabled
	if routing := effective.Strategy(s); routing.Floods || routing.OneHop {
		hops = 1
	}
	for _, t := range []timeout{
		{"session.heartbeat_timeout", effective.Session(s).HeartbeatTimeout, sessions,
			"a heartbeat in each direction", 2 * hops * c.air(heartbeatBytes)},
		{"session.reconnect_min", s.Session.ReconnectMin, sessions, "a connection request and its answer", 2 * hops * c.air(heartbeatBytes)},
		{"session.rto_min", s.Session.RTOMin, sessions, "a segment and its acknowledgement", hops * (c.air(size+segmentBytes) + c.air(heartbeatBytes))},
		{"routing.ack_timeout", s.Routing.AckWait(), s.Routing.Strategy == "adaptive" && c.longestPath > 0,
			"a message and its acknowledgement", hops * (c.air(size) + c.air(routeAckBytes))},
		{"store.retry", s.StoreSettings().Retry, effective.Strategy(s).Offers,
			"a request and the stored message", c.air(routeAckBytes) + c.air(size)},
	} {
		t.warn(r, "")
	}
}

// warnTrustTimeouts is warnTimeouts for the timers that need no tuning with trust.pacing.
func (c *channel) warnTrustTimeouts(r *schema.Report) {
	s, handshake := c.Scenario, c.air(handshakeBytes)
	longest, air := "a handshake message", handshake
	if effective.Proofs(s) && missingForLies(s) == "" {
		longest, air = "a proof", c.air(float64(proofSize(c.Builder)))
	}
	retry := timeout{"handshake.retry", s.Handshake.Retry, assemble.Handshaking(s), longest + " and its answer", air + handshake}
	n := float64(len(slices.DeleteFunc(slices.Clone(c.All()), func(node sim.NodeID) bool { return !c.onAir[node] })))
	if burst := n * (n - 1) / 2 * handshake; s.Handshake.Auto == "all" && burst > retry.needs { // all pairs start together
		retry.what, retry.needs = "one handshake message for each pair of nodes", burst
	}
	polls := schema.HasTraffic[schema.Facts](s) && s.Trust.Verify != "local"
	verify := timeout{"trust.verify_timeout", s.Trust.VerifyTimeout, polls, "a poll and its answer", c.air(pollBytes) + handshake}
	window := timeout{"trust.timestamp_window", effective.TimestampWindow(s), c.Meets(), longest, air}
	if !effective.Paces(s) {
		retry.warn(r, pacingRemedy)
		verify.warn(r, pacingRemedy)
	}
	if s.Trust.Window != 0 {
		window.warn(r, "")
	} else if !effective.Paces(s) {
		window.warn(r, pacingRemedy)
	}
}

// timeout is a timer, and the exchange that it must outlast.
type timeout struct {
	key     string
	value   schema.Duration
	applies bool
	what    string
	needs   float64 // seconds
}

func (t timeout) warn(r *schema.Report, firstRemedy string) {
	if t.applies && t.value.Seconds() < t.needs {
		r.Lint("below_air_time", t.key, t.value, "is shorter than the air time of %s, which is about %s; %s%q would leave time for back-offs and queues",
			t.what, roundUp(t.needs), firstRemedy, roundUp(2*t.needs))
	}
}
