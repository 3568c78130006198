package radio

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// dutyLog holds a node's frames of the last hour, oldest first.
type dutyLog struct {
	frames []span
	total  time.Duration
}

func (d *dutyLog) add(s span) {
	d.frames, d.total = append(d.frames, s), d.total+s.end.Sub(s.start)
	for from := s.end.Add(-time.Hour); d.frames[0].end <= from; d.frames = d.frames[1:] {
		d.total -= d.frames[0].end.Sub(d.frames[0].start)
	}
}

// since returns the air time from t on. t is at most an hour before the end of the latest frame.
func (d *dutyLog) since(t clock.Time) time.Duration {
	total := d.total
	for _, s := range d.frames {
		if s.start >= t {
			break
		}
		total -= min(s.end, t).Sub(s.start)
	}
	return total
}

// PerHour returns the air time that the duty cycle allows a node in any hour.
func (c *Config) PerHour() time.Duration {
	return time.Duration(c.DutyCycle) * (time.Hour / time.Duration(sim.One))
}

// WithinDutyCycle reports whether a node may send a further frame from start to end. It is enough
// to check the hour that ends with the frame, because no other hour gains more from it.
func (m *Medium) WithinDutyCycle(node sim.NodeID, start, end clock.Time) bool {
	if m.config.DutyCycle >= sim.One {
		return true
	}
	return m.stations[node].duty.since(end.Add(-time.Hour))+end.Sub(start) <= m.config.PerHour()
}
