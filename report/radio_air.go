package report

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"meshsim/internal/text/human"
)

// channelTracks plot the use of the channel, and the frames that are sent.
func (r *Run) channelTracks(s *scales) []track {
	const height, frameHeight = 76, 40
	peak, mean := r.channel.use()
	use := &plot{Columns: r.axis.n, Height: height, Label: "at most " + human.Percent(slices.Max(peak), 'f', 0) + nbsp + "% busy"}
	use.Layers = []layer{{"soft", area(peak, s.busy, height)}, {"good", area(mean, s.busy, height)}}
	use.fractionalAxis(100*s.busy, nbsp+"%")
	frames, failed := r.channel.frames, r.channel.failed
	sent := &plot{Columns: r.axis.n, Height: frameHeight, Layers: []layer{{"soft", frames.area(s.frames, frameHeight)}}, Label: human.Plural(frames.sum(), "frame", "frames")}
	note := "per second, all radios"
	if failed.sum() > 0 {
		sent.Layers = append(sent.Layers, layer{"bad", failed.area(s.frames, frameHeight)})
		note += "; failed tries are orange"
	}
	sent.rateAxis(s.frames, r.axis)
	return []track{
		{Name: "Channel use", Note: "mean (dark) and busiest radio (light)", Plot: use},
		{Name: "Frames", Note: note, Plot: sent},
	}
}

// byBusyTime lists the nodes with a radio, the busiest first.
func (r *Run) byBusyTime() []int {
	all := r.channel.radios
	busy := make([]time.Duration, len(all))
	for i := range all {
		busy[i] = all[i].busyTime()
	}
	for _, node := range r.channel.Without {
		busy[node] = -1
	}
	order := sorted(len(all), func(a, b int) int {
		return cmp.Or(cmp.Compare(busy[b], busy[a]), cmp.Compare(all[b].sending, all[a].sending), r.Compare(r.mesh.Names[a], r.mesh.Names[b]))
	})
	return order[:len(order)-len(r.channel.Without)]
}

// ofRun formats a time as a percentage of the run.
func (r *Run) ofRun(d time.Duration) string { return percent(int64(d), int64(r.reached())) }

// allowance is the air time that the duty cycle allows in an hour.
func (c *channel) allowance() int64 { return int64(c.DutyCycle * float64(time.Hour)) }

// airSide shows the air time of each radio. It reports false if no frame was sent.
func (r *Run) airSide() (side, bool) {
	c := r.channel
	if c == nil || c.frames.sum() == 0 {
		return side{}, false
	}
	order := r.byBusyTime()
	top := c.radios[order[0]].busyTime()
	var rows []row
	for _, node := range order {
		u := &c.radios[node]
		busy, duty := u.busyTime(), valued(0, "–")
		if c.DutyCycle > 0 {
			duty = share(int64(u.peakHour), c.allowance())
		}
		rows = append(rows, row{Name: r.mesh.Names[node], Label: cmp.Or(c.Roles[node], r.label(node)), Cells: []cell{
			number(u.frames), span(int64(u.sending)), span(int64(busy - u.sending)), share(int64(busy), int64(r.reached())),
			duty, number(u.collisions), number(u.deaf), {Spark: airBar(u.sending, busy, top)},
		}})
	}
	caption := "Air time per radio, with acknowledgements, busiest first"
	if c.DutyCycle > 0 {
		caption += "; the duty cycle of " + strconv.FormatFloat(100*c.DutyCycle, 'g', 6, 64) + nbsp + "% allows " + lasting(c.allowance()) + " of sending in any hour"
	}
	titles := []string{"Node", "Frames", "Sending", "Hearing", "Busy", "Duty cycle used", "Collisions", "Missed while sending", "Sending (dark), hearing"}
	return side{Find: r.airSentence(order), Table: newTable("air", caption, titles, rows).without(4)}, true
}

// airBar draws a node's sending and busy time, on a scale up to top.
func airBar(sending, busy, top time.Duration) *plot {
	const width, height = 1000, 12
	bar := func(d time.Duration) string {
		var p path
		p.to("M", 0, 0)
		p.to("H", width*float64(d)/float64(max(top, 1)))
		p.to("V", height)
		return p.String() + "H0z"
	}
	return &plot{Columns: width, Height: height, Layers: []layer{{"soft", bar(busy)}, {"good", bar(sending)}}}
}

func (r *Run) airSentence(order []int) string {
	c := r.channel
	sender := slices.MaxFunc(order, func(a, b int) int { return cmp.Compare(c.radios[a].sending, c.radios[b].sending) })
	text := r.busySentence(order[0]) + " " + r.mesh.Names[sender] + " sends the most, " + r.ofRun(c.radios[sender].sending) + " of the time."
	if c.Description != "" {
		text = c.Description + ". A full frame is on the air for " + lasting(int64(c.FullFrame)) + ". " + text
	}
	if c.Observed {
		text += " The trace shows only the links that carried packets, so hearing times may be too low."
	}
	return text
}

func (r *Run) busySentence(node int) string {
	return "The channel is busiest at " + r.mesh.Names[node] + ", which sends or hears frames " + r.ofRun(r.channel.radios[node].busyTime()) + " of the time."
}

// collisions returns the number of receptions that collided. c may be nil.
func (c *channel) collisions() (sum int64) {
	if c == nil {
		return 0
	}
	for i := range c.radios {
		sum += c.radios[i].collisions
	}
	return sum
}

// sentFrames returns the number of frames. c may be nil.
func (c *channel) sentFrames() int64 {
	if c == nil {
		return 0
	}
	return c.frames.sum()
}

// channelSentence says how crowded the channel is, or is "" if no frame was sent.
func (r *Run) channelSentence() string {
	if r.channel.sentFrames() == 0 {
		return ""
	}
	return "Radios sent " + human.Plural(r.channel.sentFrames(), "frame", "frames") + ", and lost " +
		human.Plural(r.channel.collisions(), "reception", "receptions") + " to collisions. " + r.busySentence(r.byBusyTime()[0])
}
