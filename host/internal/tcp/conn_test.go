package tcp

import (
	"io"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func seconds(values ...time.Duration) []time.Duration {
	for i := range values {
		values[i] *= time.Second
	}
	return values
}

// dropOnce loses the first segment from a side for which match is true.
func dropOnce(side int, match func(Segment) bool) func(int, Segment) []time.Duration {
	dropped := false
	return func(from int, s Segment) []time.Duration {
		if !dropped && from == side && match(s) {
			dropped = true
			return nil
		}
		return []time.Duration{10 * ms}
	}
}

func hasFlags(flags Flags) func(Segment) bool {
	return func(s Segment) bool { return s.Flags == flags }
}

// assertFailsAt runs the network, and checks the exact time of a failure.
func assertFailsAt(t *testing.T, n *network, c *Conn, at time.Duration, want error) {
	t.Helper()
	n.run(at - n.now - 1)
	assert.False(t, c.Done())
	n.run(1)
	assert.True(t, c.Done())
	assert.Equal(t, want, c.Err())
}

func TestHandshake(t *testing.T) {
	for name, tc := range map[string]struct {
		delays func(int, Segment) []time.Duration
		want   [2]time.Duration
	}{
		"no loss":      {fixed(10 * ms), [2]time.Duration{20 * ms, 30 * ms}},
		"lost SYN":     {dropOnce(client, hasFlags(SYN)), [2]time.Duration{1020 * ms, 1030 * ms}},
		"lost SYN-ACK": {dropOnce(server, hasFlags(SYN|ACK)), [2]time.Duration{1020 * ms, 1030 * ms}},
		"lost ACK":     {dropOnce(client, hasFlags(ACK)), [2]time.Duration{20 * ms, 1030 * ms}},
	} {
		n := newNetwork(t)
		var got [2]time.Duration
		n.delays, n.app = tc.delays, func() {
			for side, c := range n.ends {
				if c != nil && c.Established() && got[side] == 0 {
					got[side] = n.now
				}
			}
		}
		c := n.dial()
		n.run(time.Minute)
		assert.Equal(t, tc.want, got, name)
		assert.Equal(t, Never, c.Deadline(), name)
		for _, p := range n.sent {
			ports := [2]uint16{50000, 80}
			assert.Equal(t, [2]uint16{ports[p.from], ports[1-p.from]}, [2]uint16{p.SrcPort, p.DstPort}, name)
		}
	}
}

func TestDialFailures(t *testing.T) {
	n := newNetwork(t)
	n.listening = false
	assertFailsAt(t, n, n.dial(), 20*ms, syscall.ECONNREFUSED)
	assert.False(t, n.ends[client].Established())

	n = newNetwork(t)
	n.delays = dropAll
	assertFailsAt(t, n, n.dial(), 131*time.Second, syscall.ETIMEDOUT)
	assert.Equal(t, seconds(0, 1, 2, 3, 4, 5, 7, 11, 19, 35, 67), n.times(client, SYN))

	n = newNetwork(t)
	n.dial().Close(n.now)
	n.run(time.Second)
	assert.True(t, n.ends[server].Done(), "the dial was abandoned")
	assert.False(t, n.ends[server].Established())
}

func TestClosing(t *testing.T) {
	// outcome is what an application finds a second after the last step.
	type outcome struct {
		data        string
		read, write error
		done        bool
	}
	var (
		reset, pipe, aborted error = syscall.ECONNRESET, syscall.EPIPE, syscall.ECONNABORTED
		finished                   = outcome{"", io.EOF, pipe, true}
	)
	for _, tc := range []struct {
		name, steps    string
		client, server outcome
	}{
		{"half-close", "c.write c.shut wait s.write", outcome{"x", nil, pipe, false}, outcome{"x", io.EOF, nil, false}},
		{"response after half-close", "c.shut wait s.write s.close", outcome{"x", io.EOF, pipe, true}, finished},
		{"close delivers data", "c.write c.close", outcome{"", nil, pipe, false}, outcome{"x", io.EOF, nil, false}},
		{"close in turn", "c.close wait s.close", finished, finished},
		{"simultaneous close", "c.close s.close", finished, finished},
		{"repeated close", "c.shut c.shut c.close c.close wait s.close wait s.abort", finished, finished},
		{"lost FIN", "lose-FIN c.close s.shut", finished, finished},
		{"lost last ACK", "c.shut wait lose-ACK s.write s.close", outcome{"x", io.EOF, pipe, true}, finished},
		{"close with unread data", "s.write wait c.close", outcome{"x", aborted, pipe, true}, outcome{"", reset, pipe, true}},
		{"data after close", "c.close wait s.write", outcome{"", aborted, pipe, true}, finished},
		{"abort", "c.write c.abort", outcome{"", aborted, pipe, true}, outcome{"x", reset, pipe, true}},
		{"peer restarts unnoticed", "s.restart", outcome{}, outcome{}},
		{"write to a restarted peer", "s.restart c.write", outcome{"", reset, pipe, true}, outcome{}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := newNetwork(t)
			c, s := n.connect()
			for step := range strings.FieldsSeq(tc.steps) {
				end := map[byte]*Conn{'c': c, 's': s}[step[0]]
				map[string]func(){
					"write":    func() { n.write(end, "x") },
					"shut":     func() { end.CloseWrite(n.now) },
					"close":    func() { end.Close(n.now) },
					"abort":    func() { end.Abort(n.now) },
					"restart":  func() { n.restart(server) },
					"wait":     func() { n.run(time.Second) },
					"lose-FIN": func() { n.delays = dropOnce(client, hasFlags(ACK|FIN)) },
					"lose-ACK": func() { n.delays = dropOnce(client, func(s Segment) bool { return s.Ack == 2 }) },
				}[step[strings.Index(step, ".")+1:]]()
			}
			n.run(time.Second)
			observe := func(c *Conn) (o outcome) {
				o.data, o.read = n.read(c)
				_, o.write = c.Write(n.now, nil)
				o.done = c.Done()
				if o == finished && tc.name != "data after close" {
					assert.NoError(t, c.Err())
				}
				return o
			}
			assert.Equal(t, tc.client, observe(c), "client")
			assert.Equal(t, tc.server, observe(s), "server")
		})
	}
}

func TestClosedEndStopsWaiting(t *testing.T) {
	n := newNetwork(t)
	c, _ := n.connect()
	c.CloseWrite(n.now)
	n.run(time.Hour)
	c.Close(n.now)
	assertFailsAt(t, n, c, n.now+time.Minute, nil)
}

func TestSilence(t *testing.T) {
	n := newNetwork(t)
	c, _ := n.connect()
	n.delays = dropAll
	n.run(time.Hour)
	start := n.now
	n.sent = nil
	n.write(c, "x")
	assertFailsAt(t, n, c, start+15*time.Minute, syscall.ETIMEDOUT)
	at, rto := start, 220*ms
	for _, p := range n.sent {
		assert.Equal(t, at, p.at)
		at, rto = at+rto, min(2*rto, 2*time.Minute)
	}
	assert.Len(t, n.sent, 16)
}

func TestKeepAlive(t *testing.T) {
	for name, tc := range map[string]struct {
		fault func(*network)
		after time.Duration
		want  error
	}{
		"partition": {func(n *network) { n.delays = dropAll }, 30 * time.Second, syscall.ETIMEDOUT},
		"restart":   {func(n *network) { n.restart(server) }, 15*time.Second + 20*ms, syscall.ECONNRESET},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork(t)
			c, _ := n.connect()
			c.SetKeepAlive(n.now, KeepAlive{Idle: 15 * time.Second, Interval: 5 * time.Second, Count: 3})
			n.run(10 * (15*time.Second + 20*ms))
			assert.Len(t, n.times(client, ACK|Probe), 10)
			tc.fault(n)
			assertFailsAt(t, n, c, n.now+tc.after, tc.want)
		})
	}
}

func TestZeroWindow(t *testing.T) {
	n := newNetwork(t)
	n.buffer = 4000
	c, s := n.connect()
	full := strings.Repeat("x", n.buffer)
	for range 2 {
		n.write(c, full)
		n.run(time.Hour)
	}
	written, err := c.Write(n.now, []byte("x"))
	require.NoError(t, err, "a peer that answers probes is not silent")
	assert.Zero(t, written, "both buffers are full")
	assert.Len(t, n.times(client, ACK|Probe), 38, "10 with back-off, then one every 2 minutes")

	n.delays = dropOnce(server, hasFlags(ACK))
	text, _ := n.read(s)
	assert.Equal(t, full, text)
	n.run(2 * time.Minute)
	n.write(c, full)
	n.run(time.Hour)

	n.delays = dropOnce(client, hasFlags(ACK))
	text, _ = n.read(s)
	assert.Equal(t, full, text, "a probe replaces the lost window update")
	n.run(time.Second)
	text, _ = n.read(s)
	assert.Equal(t, full, text, "a window update needs no probe, and probes do not delay retransmissions")

	n.write(c, full)
	n.run(time.Second)
	n.write(c, full)
	n.delays = dropAll
	assertFailsAt(t, n, c, n.now+15*time.Minute, syscall.ETIMEDOUT)
}

// TestCongestionWindow counts the data segments of each round trip.
func TestCongestionWindow(t *testing.T) {
	for name, tc := range map[string]struct {
		lose func(s Segment) bool
		want []int
	}{
		"slow start": {func(Segment) bool { return false }, []int{10, 20, 40, 80}},
		// Three acknowledgements precede the loss, which leaves 13/2 segments. Growth by one segment
		// takes the round trip of recovery, and then 6.5 acknowledgements.
		"one loss":  {func(s Segment) bool { return s.Number == 1 }, []int{10, 6, 6, 6, 7, 8}},
		"time-out":  {func(s Segment) bool { return s.Number <= 10 }, []int{10, 1, 2, 4, 5, 6}},
		"time-outs": {func(s Segment) bool { return s.Number <= 12 }, []int{10, 1, 1, 1, 2, 4, 5, 6}},
	} {
		n := newNetwork(t)
		c, _ := n.connect()
		rounds, last := []int{}, time.Duration(0)
		n.delays = func(_ int, s Segment) []time.Duration {
			if len(s.Data) > 0 {
				if n.now > last {
					rounds, last = append(rounds, 0), n.now
				}
				if rounds[len(rounds)-1]++; tc.lose(s) {
					return nil
				}
			}
			return []time.Duration{10 * ms}
		}
		n.write(c, strings.Repeat("x", 150*MSS))
		n.run(time.Minute)
		assert.Equal(t, tc.want, rounds[:len(tc.want)], name)
	}
}

// TestOldSegments replays every segment of a connection during a later one on the same ports.
func TestOldSegments(t *testing.T) {
	for name, between := range map[string]func(*network){
		"both closed": func(n *network) { n.ends[client].Close(n.now); n.ends[server].Close(n.now) },
		"aborted":     func(n *network) { n.ends[client].Abort(n.now) },
		"client restarted": func(n *network) {
			n.restart(client) // the server still has the old connection
		},
		"both restarted": func(n *network) { n.restart(server); n.restart(client) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork(t)
			exchange := func(c, s *Conn, text string) {
				n.write(c, text)
				n.write(s, text)
				n.run(time.Second)
				for _, end := range []*Conn{c, s} {
					got, err := n.read(end)
					require.NoError(t, err)
					require.Equal(t, text, got)
				}
			}
			c, s := n.connect()
			exchange(c, s, "old")
			between(n)
			n.run(time.Second)
			old := slices.Clone(n.sent)
			for _, p := range n.sent {
				if reset, ok := Reset(p.Segment); ok {
					old = append(old, packet{from: 1 - p.from, Segment: reset})
				}
			}
			c = n.dial()
			for range 400 { // during the handshake, and after it
				for _, p := range old {
					if !p.Opens() || c.Established() {
						n.deliver(p)
					}
				}
				n.run(5 * ms)
			}
			exchange(c, n.ends[server], "new")
		})
	}
}

// TestReplayToListener: old duplicates must not open a connection and repeat a request.
func TestReplayToListener(t *testing.T) {
	n := newNetwork(t)
	c, _ := n.connect()
	n.write(c, "request")
	n.restart(server)
	for _, p := range slices.Clone(n.sent) {
		if p.from == client {
			n.deliver(p)
		}
	}
	n.run(time.Second)
	assert.False(t, n.ends[server].Established())
	assert.True(t, n.ends[server].Done())
}

// TestLateRefusal: a duplicate SYN that arrived before the listener started is refused.
func TestLateRefusal(t *testing.T) {
	n := newNetwork(t)
	n.serial = 1<<32 - 2 // the server's ID is 0, like the source of a refusal
	c, _ := n.connect()
	refusal, _ := Reset(n.sent[0].Segment)
	c.Receive(n.now, refusal)
	assert.False(t, c.Done())
}
