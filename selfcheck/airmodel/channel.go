package airmodel

import (
	"cmp"
	"math"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// channel holds the keys of [radio], with the defaults of docs/spec/radio.md.
type channel struct {
	lora                      schema.LoRa // zero for other radios
	bitrate                   schema.BitRate
	preamble                  time.Duration
	frame, header, ack        int64
	power, noise, sensitivity schema.Power
	capture                   schema.Decibels
	collisions, lock          bool
	access                    string
	slot, turnaround          time.Duration
	sensing, spacing          time.Duration
	window                    schema.Window
	senses, queue             schema.Limit
	retries, retryWindow      int64
	maxRetryBackoff           int64 // slots; 0 unless retries double the window
	dutyCycle                 schema.Ratio
}

var modulations = map[string]schema.LoRa{
	"short_turbo":   {SF: 7, Bandwidth: 500_000, CodingRate: 5},
	"short_fast":    {SF: 7, Bandwidth: 250_000, CodingRate: 5},
	"short_slow":    {SF: 8, Bandwidth: 250_000, CodingRate: 5},
	"medium_turbo":  {SF: 9, Bandwidth: 500_000, CodingRate: 5},
	"medium_fast":   {SF: 9, Bandwidth: 250_000, CodingRate: 5},
	"medium_slow":   {SF: 10, Bandwidth: 250_000, CodingRate: 5},
	"long_turbo":    {SF: 11, Bandwidth: 500_000, CodingRate: 8},
	"long_fast":     {SF: 11, Bandwidth: 250_000, CodingRate: 5},
	"long_moderate": {SF: 11, Bandwidth: 125_000, CodingRate: 8},
	"long_slow":     {SF: 12, Bandwidth: 125_000, CodingRate: 8},
	"lite_fast":     {SF: 9, Bandwidth: 125_000, CodingRate: 5},
	"lite_slow":     {SF: 10, Bandwidth: 125_000, CodingRate: 5},
	"narrow_fast":   {SF: 7, Bandwidth: 62_500, CodingRate: 6},
	"narrow_slow":   {SF: 8, Bandwidth: 62_500, CodingRate: 6},
	"tiny_fast":     {SF: 7, Bandwidth: 15_625, CodingRate: 5},
	"tiny_slow":     {SF: 8, Bandwidth: 15_625, CodingRate: 6},
}

func newChannel(r *schema.Radio) *channel {
	c := &channel{
		collisions: valueOr(r.Collisions, true), access: cmp.Or(r.Access, "csma"),
		queue: valueOr(r.Queue, 16), dutyCycle: valueOr(r.DutyCycle, sim.One),
	}
	switch {
	case r.Preset == "wifi":
		c.setWiFi(r)
	case r.Preset == "ieee802154" || r.Preset == "" && r.Bitrate != 0:
		c.setBitrate(r)
	default:
		c.setLoRa(r)
	}
	if r.Preset == "ieee802154" {
		c.sensing, c.spacing = 128*time.Microsecond, 640*time.Microsecond
	}
	if c.bitrate == 0 || c.access != "csma" {
		c.retryWindow = 4
	}
	c.sensing, c.spacing, c.retryWindow = valueOr(r.Sensing, c.sensing), valueOr(r.Spacing, c.spacing), valueOr(r.RetryWindow, c.retryWindow)
	return c
}

func (c *channel) setBitrate(r *schema.Radio) {
	c.bitrate, c.preamble = cmp.Or(r.Bitrate, 250_000), valueOr(r.Preamble, 192*time.Microsecond)
	c.frame, c.header, c.ack = cmp.Or(r.Frame, 127), valueOr(r.Header, 11), cmp.Or(r.Ack, 5)
	c.power, c.noise, c.sensitivity = valueOr(r.Power, 0), valueOr(r.Noise, -111_000), valueOr(r.Sensitivity, -106_580)
	c.capture, c.lock = valueOr(r.Capture, -1000), valueOr(r.Lock, true)
	c.slot, c.turnaround = cmp.Or(r.Slot, 320*time.Microsecond), cmp.Or(r.Turnaround, 192*time.Microsecond)
	c.window, c.senses, c.retries = cmp.Or(r.Window, schema.Window{Min: 8, Max: 32}), valueOr(r.Senses, 5), valueOr(r.Retries, 3)
}

func (c *channel) setWiFi(r *schema.Radio) {
	c.bitrate, c.preamble = cmp.Or(r.Bitrate, 6_000_000), valueOr(r.Preamble, 24*time.Microsecond)
	c.frame, c.header, c.ack = cmp.Or(r.Frame, 1536), valueOr(r.Header, 64), cmp.Or(r.Ack, 14)
	c.power, c.noise, c.sensitivity = valueOr(r.Power, 20_000), valueOr(r.Noise, -94_000), valueOr(r.Sensitivity, -82_000)
	c.capture, c.lock, c.queue = valueOr(r.Capture, -1000), valueOr(r.Lock, true), valueOr(r.Queue, 500)
	c.slot, c.turnaround = cmp.Or(r.Slot, 9*time.Microsecond), cmp.Or(r.Turnaround, 16*time.Microsecond)
	c.window, c.senses, c.retries = cmp.Or(r.Window, schema.Window{Min: 32, Max: 64}), valueOr(r.Senses, 0), valueOr(r.Retries, 6)
	c.maxRetryBackoff = 1024
}

func (c *channel) setLoRa(r *schema.Radio) {
	own, preset := valueOr(r.LoRa, schema.LoRa{}), modulations[cmp.Or(r.Preset, "long_fast")]
	c.lora = schema.LoRa{
		SF: cmp.Or(own.SF, preset.SF), Bandwidth: cmp.Or(own.Bandwidth, preset.Bandwidth),
		CodingRate: cmp.Or(own.CodingRate, preset.CodingRate), Preamble: cmp.Or(own.Preamble, 16),
	}
	c.frame, c.header = cmp.Or(r.Frame, 255), valueOr(r.Header, 16)
	c.ack, c.power = cmp.Or(r.Ack, c.header), valueOr(r.Power, 20_000)
	c.noise = valueOr(r.Noise, schema.Power(math.Round(10_000*math.Log10(float64(c.lora.Bandwidth))))-168_000)
	c.sensitivity = valueOr(r.Sensitivity, c.noise-7500-2500*schema.Power(c.lora.SF-7))
	c.capture, c.lock = valueOr(r.Capture, 6000), valueOr(r.Lock, false)
	c.slot = cmp.Or(r.Slot, c.symbols(2.5)+7600*time.Microsecond)
	c.turnaround = cmp.Or(r.Turnaround, c.slot)
	c.window, c.senses, c.retries = cmp.Or(r.Window, schema.Window{Min: 8, Max: 8}), valueOr(r.Senses, 0), valueOr(r.Retries, 0)
}

func valueOr[T any](key *T, otherwise T) T {
	if key == nil {
		return otherwise
	}
	return *key
}

// symbols returns the duration of a number of LoRa symbols.
func (c *channel) symbols(n float64) time.Duration {
	return time.Duration(math.Round(n * math.Exp2(float64(c.lora.SF)) * (1e9 / float64(c.lora.Bandwidth))))
}

// frameTime returns the air time of a single frame.
func (c *channel) frameTime(bytes int64) time.Duration {
	if c.bitrate != 0 {
		return c.preamble + time.Duration((8e9*bytes+int64(c.bitrate)-1)/int64(c.bitrate))
	}
	sf, slow := float64(c.lora.SF), 0.0
	if c.symbols(1) >= 16*time.Millisecond {
		slow = 1
	}
	blocks := max(0, math.Ceil((8*float64(bytes)-4*sf+44)/(4*(sf-2*slow))))
	return c.symbols(float64(c.lora.Preamble) + 12.25 + float64(c.lora.CodingRate)*blocks)
}

// train returns the bytes and the air time of all frames that carry an envelope.
func (c *channel) train(size int64) (bytes int64, air time.Duration) {
	for {
		part := min(size, c.frame-c.header)
		bytes, air = bytes+c.header+part, air+c.frameTime(c.header+part)
		if size -= part; size == 0 {
			return bytes, air
		}
	}
}
