package tcp

import (
	"bytes"
	"io"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/tests/testsize"
)

// TestStreamsArriveIntact sends data both ways under loss, duplication and reordering, to
// readers that may be slow. Both ends must then finish without an error.
func TestStreamsArriveIntact(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		loss, duplication := rapid.IntRange(0, 20).Draw(t, "loss %"), rapid.IntRange(0, 30).Draw(t, "duplication %")
		jitter := rapid.SampledFrom([]time.Duration{0, ms, 50 * ms, 2 * time.Second}).Draw(t, "jitter")
		delay := rapid.SampledFrom([]time.Duration{0, 10 * ms, 700 * ms}).Draw(t, "delay")
		n := newNetwork(t)
		n.buffer = rapid.SampledFrom([]int{1, 100, MSS, 5000, 1 << 16}).Draw(t, "buffer")
		n.record = false
		n.delays = func(int, Segment) (delays []time.Duration) {
			for more := random.IntN(100) >= loss; more; more = random.IntN(100) < duplication {
				delays = append(delays, delay+time.Duration(random.Int64N(int64(jitter)+1)))
			}
			return delays
		}
		var apps [2]application
		for i := range apps {
			data := make([]byte, rapid.IntRange(0, 40).Draw(t, "size")*min(n.buffer, 4001))
			for j := range data {
				data[j] = byte(random.Uint32())
			}
			pause := rapid.SampledFrom([]time.Duration{0, 30 * ms, 5 * time.Second}).Draw(t, "pause")
			apps[i] = application{data: data, pause: pause}
		}
		n.app = func() {
			for side, c := range n.ends {
				if c != nil && c.Established() {
					n.listening = n.listening && side == client
					apps[side].step(n, c, random)
				}
			}
		}
		finished := func() bool { return apps[0].eof && apps[1].eof && n.ends[0].Done() && n.ends[1].Done() }
		for n.dial(); !finished(); n.run(time.Second) {
			if n.now > 10*time.Hour {
				t.Fatal("the transfer is stuck")
			}
		}
		for side, c := range n.ends {
			require.True(t, bytes.Equal(apps[1-side].data, apps[side].received), "data to side %d", side)
			require.NoError(t, c.Err())
			require.Empty(t, c.in.early)
		}
	})
}

// application writes its data in pieces, half-closes, and reads with pauses.
type application struct {
	data, received []byte
	written        int
	pause, readAt  time.Duration
	eof            bool
}

func (a *application) step(n *network, c *Conn, random *rand.Rand) {
	if rest := a.data[a.written:]; len(rest) > 0 {
		size, err := c.Write(n.now, rest[:min(len(rest), 1+random.IntN(8000))])
		require.NoError(n.t, err)
		a.written += size
	} else {
		c.CloseWrite(n.now)
	}
	if c.in.ready.Len() > n.buffer || c.out.next > c.out.limit+1 {
		require.Fail(n.t, "flow control was violated")
	}
	if n.now < a.readAt {
		return
	}
	var buf [6000]byte
	size, err := c.Read(n.now, buf[:1+random.IntN(len(buf))])
	a.received, a.readAt = append(a.received, buf[:size]...), n.now+a.pause
	if a.eof = err == io.EOF; !a.eof {
		require.NoError(n.t, err)
	}
}

// TestMathisFormula compares the throughput under random loss of data segments with
// (MSS/RTT)·sqrt(3/2)/sqrt(p).
//
// The formula assumes periodic loss, no time-outs and instant recovery. Random loss raises
// its constant from 1.22 to about 1.31. A round trip of recovery and a window of whole
// segments each cost up to a tenth at p = 2 %, where the window is 9 segments. Sampling 400
// losses adds a standard error of about 3 %. Hence the ratio must lie within a factor of
// 1.25 of 1. A window that grows twice or half as fast is off by a factor of 1.41.
func TestMathisFormula(t *testing.T) {
	const losses = 400
	buf := make([]byte, 1<<16)
	for i, p := range []float64{0.001, 0.003, 0.01, 0.02} {
		for _, rtt := range []time.Duration{20 * ms, 100 * ms, 300 * ms} {
			if !testsize.AllExamples && (p < 0.01 || rtt != 100*ms) {
				continue
			}
			random := rand.New(rand.NewPCG(uint64(i), uint64(rtt)))
			n := newNetwork(t)
			n.record, n.delays = false, fixed(rtt/2)
			c, s := n.connect()
			lossless, received := n.delays, 0
			n.delays = func(from int, s Segment) []time.Duration {
				if len(s.Data) > 0 && random.Float64() < p {
					return nil
				}
				return lossless(from, s)
			}
			n.app = func() {
				if c.out.unsent.Len() < len(buf) {
					_, err := c.Write(n.now, buf)
					require.NoError(t, err)
				}
				size, _ := s.Read(n.now, buf)
				received += size
			}
			want := MSS / rtt.Seconds() * math.Sqrt(1.5/p)
			span := time.Duration(losses / p * MSS / want * float64(time.Second))
			n.run(span / 20) // the formula leaves out slow start
			received = 0
			n.run(span)
			ratio := float64(received) / span.Seconds() / want
			t.Logf("p = %v, RTT = %v: ratio %.2f", p, rtt, ratio)
			assert.InDelta(t, 0, math.Log(ratio), math.Log(1.25), "p = %v, RTT = %v: ratio %.2f", p, rtt, ratio)
		}
	}
}
