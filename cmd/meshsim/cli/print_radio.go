package cli

import (
	"fmt"
	"text/tabwriter"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/trace"
	"meshsim/trace/metricdef"
)

// radio prints the use of the shared channel, if there is one.
func (p *printer) radio(r *trace.RadioSummary) {
	if r == nil {
		return
	}
	if r.Frames == 0 {
		p.Row("radio", "no frame was sent")
		return
	}
	frames := console.Plural(r.Frames, "frame")
	if r.FramesPerMessage > 0 {
		frames += fmt.Sprintf(" (%.1f per message)", r.FramesPerMessage)
	}
	collided, load := "none heard", ""
	if r.Heard > 0 {
		collided = metricdef.Format("radio.collision_ratio", r.CollisionRatio) + " of receptions collided"
	}
	if r.Busy.Max > 0 { // a trace does not tell
		load = fmt.Sprintf("channel busy %s mean, %s max",
			metricdef.Format("radio.busy.mean", r.Busy.Mean), metricdef.Format("radio.busy.max", r.Busy.Max))
	}
	duty := "duty cycle " + metricdef.Format("radio.duty.max", r.Duty.Max) + " max"
	if r.HourLeft == 0 {
		duty += ", " + metricdef.Format("radio.worst_hour_duty", r.WorstHourDuty) + " in the worst hour"
	}
	p.Rows("radio", frames+", "+collided, human.Join("; ", load, duty))
}

// radios prints the details of the channel, and each node's radio.
func (p *printer) radios(r *trace.RadioSummary) {
	if p.Err != nil || r == nil || r.Frames == 0 {
		return
	}
	p.Line("")
	w := &r.WaitNS
	p.Rows("channel",
		human.Join(", ", fmt.Sprintf("%v on the air", console.Short(r.AirNS)),
			unlessZero("%s retried or repeated", r.Retries), pluralUnlessZero("%s", r.Acks, "acknowledgement")),
		fmt.Sprintf("wait for the air: %s p50, %s p95, %s max", percentileText(w, 50, w.P50), percentileText(w, 95, w.P95), percentileText(w, 100, w.Max)))
	t := p.Columns(tabwriter.AlignRight)
	fmt.Fprintf(t, "\n  radio\tframes\tsending\thearing\t\n")
	for _, name := range sortedKeys(r.By) {
		n := r.By[name]
		fmt.Fprintf(t, "  %s\t%s\t%v\t%v\t\n", name, human.Count(n.Frames), console.Short(n.TxNS), console.Short(n.RxNS))
	}
	p.Err = t.Flush()
}
