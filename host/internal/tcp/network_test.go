package tcp

import (
	"slices"
	"sort"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	ms     = time.Millisecond
	client = 0
	server = 1
)

// network connects a client's port with a server's port. Packets cross it in binary form.
type network struct {
	t           require.TestingT
	now         time.Duration
	ends        [2]*Conn // nil: the port is free
	incarnation [2]uint64
	serial      uint64
	buffer      int
	listening   bool

	delays func(from int, s Segment) []time.Duration // one for each copy that arrives
	app    func()                                    // runs after each event
	queue  []packet                                  // by time of arrival
	record bool
	sent   []packet
}

type packet struct {
	at   time.Duration
	from int
	Segment
}

func fixed(delay time.Duration) func(int, Segment) []time.Duration {
	delays := []time.Duration{delay}
	return func(int, Segment) []time.Duration { return delays }
}

func dropAll(int, Segment) []time.Duration { return nil }

// newNetwork returns a network with a listener and a round-trip time of 20 ms.
func newNetwork(t require.TestingT) *network {
	return &network{t: t, listening: true, record: true, delays: fixed(10 * ms), app: func() {}}
}

func (n *network) config(side int) Config {
	n.serial++
	return Config{LocalPort: 50000, RemotePort: 80, Incarnation: n.incarnation[side], Serial: n.serial, Buffer: n.buffer,
		Send: func(s Segment) { n.send(side, s) }}
}

func (n *network) dial() *Conn {
	n.ends[client] = Dial(n.now, n.config(client))
	return n.ends[client]
}

// connect completes a handshake, which takes a second of the test's time.
func (n *network) connect() (c, s *Conn) {
	n.dial()
	n.run(time.Second)
	c, s = n.ends[client], n.ends[server]
	require.True(n.t, c.Established() && s.Established())
	return c, s
}

// restart forgets a side's connection. Serial numbers start again.
func (n *network) restart(side int) {
	n.ends[side], n.serial = nil, uint64(side)
	n.incarnation[side]++
}

func (n *network) send(from int, s Segment) {
	s, err := Parse(s.Marshal())
	require.NoError(n.t, err)
	if n.record {
		n.sent = append(n.sent, packet{n.now, from, s})
	}
	for _, d := range n.delays(from, s) {
		i := sort.Search(len(n.queue), func(i int) bool { return n.queue[i].at > n.now+d })
		n.queue = slices.Insert(n.queue, i, packet{n.now + d, from, s})
	}
}

func (n *network) deliver(p packet) {
	to := 1 - p.from
	switch c := n.ends[to]; {
	case c != nil && !c.Done():
		c.Receive(n.now, p.Segment)
	case to == server && n.listening && p.Opens():
		n.ends[to] = Accept(n.now, n.config(to), p.Segment)
	default:
		if reset, ok := Reset(p.Segment); ok {
			n.send(to, reset)
		}
	}
}

// run handles all events of the next d.
func (n *network) run(d time.Duration) {
	end := n.now + d
	for {
		n.app()
		next, due := Never, (*Conn)(nil)
		if len(n.queue) > 0 {
			next = n.queue[0].at
		}
		for _, c := range n.ends {
			if c != nil && c.Deadline() < next {
				next, due = c.Deadline(), c
			}
		}
		if next > end {
			n.now = end
			return
		}
		if next < n.now {
			require.Fail(n.t, "a deadline lies in the past")
		}
		if n.now = next; due == nil {
			p := n.queue[0]
			n.queue = n.queue[1:]
			n.deliver(p)
		} else if due.Tick(n.now); due.Deadline() <= n.now {
			require.Fail(n.t, "Tick did not move the deadline")
		}
	}
}

func (n *network) write(c *Conn, text string) {
	written, err := c.Write(n.now, []byte(text))
	require.NoError(n.t, err)
	require.Equal(n.t, len(text), written)
}

// read returns all available data, and the error that follows it.
func (n *network) read(c *Conn) (text string, err error) {
	buf := make([]byte, 1<<16)
	for {
		size, err := c.Read(n.now, buf)
		if size == 0 {
			return text, err
		}
		text += string(buf[:size])
	}
}

// times returns when a side sent the recorded segments with exactly these flags.
func (n *network) times(from int, flags Flags) (times []time.Duration) {
	for _, p := range n.sent {
		if p.from == from && p.Flags == flags {
			times = append(times, p.at)
		}
	}
	return times
}
