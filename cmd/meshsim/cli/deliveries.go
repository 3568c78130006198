package cli

import (
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/trace"
)

// deliverySlices is the number of blocks that show deliveries over time.
const deliverySlices = 50

// deliveries is a sink that counts messages by the time of their arrival.
type deliveries struct {
	duration time.Duration
	counts   [deliverySlices]int64
}

// Reads implements trace.Selective.
func (d *deliveries) Reads(k trace.Kind) bool {
	return k == trace.EnvelopeDelivered || k == trace.SessionDeliver
}

// Emit implements trace.Sink.
func (d *deliveries) Emit(e *trace.Event) {
	if e.Control {
		return
	}
	at := float64(e.T) / float64(d.duration)
	d.counts[min(int(at*deliverySlices), deliverySlices-1)]++
}

// line shows the counts as blocks, the highest for the most.
func (d *deliveries) line() (blocks string, most int64) {
	const heights = "▁▂▃▄▅▆▇█"
	levels := []rune(heights)
	most = slices.Max(d.counts[:])
	var b strings.Builder
	for _, n := range d.counts {
		if n == 0 {
			b.WriteByte(' ')
			continue
		}
		b.WriteRune(levels[(n*int64(len(levels))-1)/most])
	}
	return b.String(), most
}

func (p *printer) deliveries(d *deliveries) {
	blocks, most := d.line()
	if most == 0 {
		return
	}
	p.Line("")
	p.Line("  deliveries per %v (peak %s):", (d.duration / deliverySlices).Round(time.Microsecond), human.Count(most))
	p.Line("  0s %s %v", blocks, d.duration)
}
