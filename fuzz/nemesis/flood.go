package nemesis

import (
	"cmp"
	"time"

	"meshsim/scenarios/schema"
)

const (
	junkBytes = 200 // the payload of a flooder's message

	// maxJunkPackets bounds the cost of a flood, counted as if each message crossed every link.
	maxJunkPackets = 300_000

	minJunkGap = 10 * time.Microsecond
)

// setFlood sends half to four times as much junk as a bottleneck carries. On fast links, only a burst is
// affordable. Without any bottleneck, a low rate tests as much as a high one.
func (g *Generator) setFlood(a *schema.Adversary) {
	gap := g.logUniform(g.end>>9, g.end>>5)
	if times := g.junkTimes(); len(times) > 0 {
		gap = 2 * pick(g, times) >> g.IntN(4)
	}
	gap = max(gap, minJunkGap)
	rate := max(1, schema.Frequency(time.Second)*schema.PerSecond/schema.Frequency(gap))
	a.Behaviour = schema.Flood{Rate: rounded(rate)}

	messages := max(1, maxJunkPackets/max(1, len(g.mesh.Links)*len(a.Nodes.IDs)))
	active := cmp.Or(a.Stop, g.end) - a.Start
	if a.Every > 0 {
		active *= 1 + (g.end-a.Start)/a.Every
	}
	if active/gap > time.Duration(messages) {
		a.Stop = a.Start + rounded(gap*time.Duration(messages))
		a.Every = 0
	}
}

// junkTimes returns how long a message of a flooder occupies each transmitter that has a limited rate.
func (g *Generator) junkTimes() (all []time.Duration) {
	add := func(rate schema.BitRate) {
		if rate > 0 {
			all = append(all, 8*junkBytes*time.Second/time.Duration(rate))
		}
	}
	for i := range g.mesh.Links {
		add(g.mesh.Links[i].Bandwidth)
	}
	for _, n := range g.mesh.Nodes {
		add(n.Uplink.Bandwidth)
		add(n.Downlink.Bandwidth)
		if g.mesh.Radio != nil {
			all = append(all, g.mesh.Radio.AirTime(junkBytes))
		}
	}
	return all
}
