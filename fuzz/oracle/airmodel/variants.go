package airmodel

import (
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Lossless returns a channel like r that loses no frame and has no limits.
func Lossless(r schema.Radio) *schema.Radio {
	r.Collisions, r.Senses, r.Queue, r.DutyCycle = new(false), new(schema.Limit(0)), new(schema.Limit(0)), new(sim.One)
	return &r
}

// Timed returns a channel with the links and the medium access of r, on which the largest frame
// takes the given time. That must be at least 1 µs. A back-off takes no longer than a frame.
func Timed(r schema.Radio, frame time.Duration) *schema.Radio {
	c := newChannel(&r)
	r.Power, r.Noise, r.Sensitivity, r.Retries, r.Senses = &c.power, &c.noise, &c.sensitivity, &c.retries, &c.senses
	r.Preset, r.LoRa, r.Bitrate, r.Frame, r.Header, r.Ack = "", nil, 100e9, 5000, nil, 0
	r.Preamble = new(frame - 400) // 5,000 bytes take 400 ns
	r.Slot, r.Turnaround, r.Window = frame/8, frame/8, schema.Window{Min: 4, Max: 8}
	r.Sensing, r.Spacing, r.RetryWindow = nil, nil, new(int64(0))
	return &r
}
