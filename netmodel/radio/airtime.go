package radio

import "time"

// maxAirTime is longer than any run. It keeps the air time of huge envelopes from overflowing.
const maxAirTime = 2 * 8760 * time.Hour

// AirTime returns the time that an envelope of this size is on the air, with the header of each
// frame. An envelope that is too large for one frame is sent as a train of frames without gaps.
func (c *Config) AirTime(bytes int64) time.Duration {
	payload := c.Frame - c.Header
	if bytes <= payload {
		return c.FrameTime(c.Header + bytes)
	}
	full, each := (bytes-1)/payload, c.FrameTime(c.Frame) // frames before the last one
	if full >= int64(maxAirTime/each) {
		return maxAirTime
	}
	return time.Duration(full)*each + c.FrameTime(c.Header+bytes-full*payload)
}

// FrameTime returns the air time of one frame of this size, such as Ack or Frame. It adds no header.
func (c *Config) FrameTime(bytes int64) time.Duration {
	if c.LoRa.SF != 0 {
		return c.LoRa.frameTime(bytes)
	}
	return c.Preamble + time.Duration(divideUp(8*bytes*int64(time.Second), c.Bitrate))
}

// frameTime is Semtech's formula. It is exact, because a quarter of a symbol is a whole number of
// nanoseconds at each allowed bandwidth.
func (l LoRa) frameTime(bytes int64) time.Duration {
	symbol, bitsPerSymbol := l.symbol(), l.SF
	if symbol >= 16*time.Millisecond { // low data rate optimisation
		bitsPerSymbol -= 2
	}
	blocks := divideUp(max(0, 8*bytes-4*l.SF+44), 4*bitsPerSymbol)
	return time.Duration(l.Preamble+12+l.CodingRate*blocks)*symbol + symbol/4
}

func (l LoRa) symbol() time.Duration { return time.Second << l.SF / time.Duration(l.Bandwidth) }

func divideUp(a, b int64) int64 { return (a + b - 1) / b }

// AirBytes returns the bytes on the air for an envelope of this size, with the header of each frame.
func (c *Config) AirBytes(bytes int64) int64 {
	return bytes + c.Header*max(1, divideUp(bytes, c.Frame-c.Header))
}
