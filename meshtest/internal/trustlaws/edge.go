package trustlaws

import (
	"math"
	"math/rand/v2"
)

// towardsEdge changes a history until the peer only just escapes a block, or only just gets one. Most random
// histories end in an early block, whereas wrong scores and broken promises show at that edge.
func (c *Check) towardsEdge(r *rand.Rand, h history) history {
	for range r.IntN(8) {
		o := c.play(h, alone)
		if o.breach != nil {
			break
		}
		i := r.IntN(len(h.loops))
		if o.blocked && r.IntN(2) == 0 {
			i = o.loop
		}
		k := knob{loop: i, step: r.IntN(len(h.loops[i].steps)), isPause: r.IntN(2) == 0}
		if edge, found := c.bisect(r, h, k, o.blocked); found {
			h = edge
		} else if o.blocked {
			h = h.cut(o)
		}
	}
	return h
}

// knob is a number in a history: how often a step happens, or its pause in seconds.
type knob struct {
	loop, step int
	isPause    bool
}

func (k knob) set(h history, value int) history {
	h = h.clone()
	if s := &h.loops[k.loop].steps[k.step]; k.isPause {
		s.pause = int64(value) * second
	} else {
		s.times = value
	}
	return h.bounded()
}

// bisect finds a value of a knob at which the peer's block comes or goes, or at which a law is broken.
func (c *Check) bisect(r *rand.Rand, h history, k knob, isBlocked bool) (edge history, found bool) {
	s := h.loops[k.loop].steps[k.step]
	near, far := s.times, pick(r, []int{0, 0, 20, 130})
	if k.isPause {
		near, far = int(s.pause/second), pick(r, []int{0, hour / second, 24 * hour / second})
	}
	for value := far; ; value = between(near, far) {
		switch o := c.play(k.set(h, value), alone); {
		case o.breach != nil:
			return k.set(h, value), true
		case o.blocked != isBlocked:
			far = value
		case value == far:
			return h, false
		default:
			near = value
		}
		if max(near, far)-min(near, far) <= 1 {
			return k.set(h, pick(r, []int{near, far})), true
		}
	}
}

// between returns the geometric mean of two numbers that are at least 2 apart, but never one of them.
func between(a, b int) int {
	return min(max(int(math.Sqrt(float64(a+1)*float64(b+1))), min(a, b)+1), max(a, b)-1)
}

// cut ends a loop or step just before the block.
func (h history) cut(o outcome) history {
	h = h.clone()
	if l := &h.loops[o.loop]; o.round > 0 {
		l.rounds = o.round
	} else {
		l.steps[o.step].times = o.time
	}
	return h
}
