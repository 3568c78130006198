package tcp

import (
	"cmp"
	"math"
	"syscall"
	"time"

	"meshsim/internal/protocol/congestion"
)

// Never is the Deadline of a connection that needs no Tick.
const Never time.Duration = math.MaxInt64

const (
	handshakeTimeout = 131 * time.Second
	linearSYNs       = 4 // retries that don't double the time-out, as by Linux's tcp_syn_linear_timeouts
	silenceTimeout   = 15 * time.Minute
	orphanTimeout    = time.Minute
)

// As on Linux, the 200 ms are a floor for the margin above the round-trip time.
var rtoLimits = congestion.Limits{Granularity: 200 * time.Millisecond, Max: 120 * time.Second}

// KeepAlive configures probes on an idle connection. The zero value turns them off.
type KeepAlive struct {
	Idle     time.Duration // silence before the first probe
	Interval time.Duration // between probes
	Count    int           // unanswered probes after which the connection fails
}

type timers struct {
	waiting      bool          // data or a FIN is unsent or unacknowledged
	waitingSince time.Duration // start of the handshake or the wait, or the last progress
	retransmitAt time.Duration // of a SYN or data, or the next window probe
	lossAt       time.Duration // when an overtaken chunk counts as lost
	orphanAt     time.Duration // when a closed end stops waiting for the peer's FIN

	synRetries  int
	userTimeout time.Duration // replaces silenceTimeout, and the count of keep-alive probes; 0 means none
	lastHeard   time.Duration

	probeInterval time.Duration // between the probes of a closed window; 0 before the first

	keepAlive   KeepAlive
	keepAliveAt time.Duration
	probes      int // unanswered keep-alive probes
}

// SetKeepAlive replaces the keep-alive settings, and starts the idle time anew.
func (c *Conn) SetKeepAlive(now time.Duration, k KeepAlive) {
	c.keepAlive = k
	c.heard(now)
}

// SetUserTimeout sets how long data or keep-alive probes may go unanswered, like TCP_USER_TIMEOUT.
// Zero restores the default.
func (c *Conn) SetUserTimeout(d time.Duration) { c.userTimeout = d }

// heard restarts the keep-alive timer.
func (c *Conn) heard(now time.Duration) {
	c.probes, c.keepAliveAt, c.lastHeard = 0, Never, now
	if c.keepAlive.Idle > 0 {
		c.keepAliveAt = now + min(c.keepAlive.Idle, Never-now)
	}
}

// Deadline returns when Tick must be called next, or Never.
func (c *Conn) Deadline() time.Duration {
	switch {
	case c.state == done:
		return Never
	case c.idle():
		return min(c.orphanAt, c.keepAliveAt)
	}
	return min(c.retransmitAt, c.lossAt, c.giveUpAt())
}

func (c *Conn) idle() bool { return c.state == open && !c.waiting }

func (c *Conn) giveUpAt() time.Duration {
	if c.state == open {
		return c.waitingSince + cmp.Or(c.userTimeout, silenceTimeout)
	}
	return c.waitingSince + handshakeTimeout
}

// Tick handles the timers that have expired. It does nothing before the Deadline.
func (c *Conn) Tick(now time.Duration) {
	switch {
	case now < c.Deadline():
	case c.idle():
		c.tickIdle(now)
	case now >= c.giveUpAt():
		c.finish(syscall.ETIMEDOUT)
	case now >= c.retransmitAt:
		c.retransmit(now)
	default:
		c.detectLoss(now)
		c.flush(now)
	}
}

func (c *Conn) tickIdle(now time.Duration) {
	switch {
	case now >= c.orphanAt:
		c.finish(nil)
	case c.userTimeout == 0 && c.probes >= c.keepAlive.Count, c.userTimeout > 0 && c.probes > 0 && now-c.lastHeard >= c.userTimeout:
		c.finish(syscall.ETIMEDOUT)
	default:
		c.probes++
		c.keepAliveAt = now + min(c.keepAlive.Interval, Never-now)
		c.send(Segment{Flags: ACK | Probe})
	}
}

func (c *Conn) retransmit(now time.Duration) {
	switch {
	case c.state != open:
		if c.synRetries++; c.state == accepting || c.synRetries > linearSYNs {
			c.rtt.BackOff()
		}
		c.synRepeated, c.retransmitAt = true, now+c.rtt.RTO
		c.sendSYN()
	case len(c.out.unacked) == 0:
		// The window is closed, and its update may have been lost. Probes have their own
		// back-off, because a slow reader says nothing about the path.
		c.probeInterval = min(2*max(c.probeInterval, c.rtt.RTO), rtoLimits.Max)
		c.retransmitAt = now + c.probeInterval
		c.send(Segment{Flags: ACK | Probe})
	default:
		c.rtt.BackOff()
		c.loseFlight(now)
		c.flush(now)
	}
}
