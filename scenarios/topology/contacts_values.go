package topology

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/scenarios/schema"
)

// setValues gives a link what its contacts say of it. What changes from contact to
// contact becomes a recorded latency, loss and bandwidth, as of kind profile.
func (p *planner) setValues(ends [2]int, spans []span) {
	i, _ := p.Find(ends)
	d := &p.Links[i]
	changes := false
	first := linkValues{}
	for _, s := range spans {
		changes = changes || first.contradict(s.values)
		if differs(first.queue, s.values.queue) {
			p.notes.Add("queue", 1, diagnostic.Diagnostic{Mistake: "conflict", Line: s.line, Key: "queue",
				Message: "differs between contacts; using the first", Refusal: "differs between contacts, but a link has only one queue"})
		}
		first = first.or(s.values)
	}
	first.apply(d)
	takesDefault := func(s span) bool { return s.values.latency == &p.Scenario.Link.Latency } // see ion.connect
	d.given = givenValues{
		latency:   first.latency != nil && !slices.ContainsFunc(spans, takesDefault),
		loss:      first.loss != nil,
		bandwidth: first.bandwidth != nil,
		queue:     first.queue != nil,
	}
	p.noteBorrowed(first, spans)
	if changes {
		p.record(d, first, spans)
	}
}

// noteBorrowed notes the contacts that lack a value which others of their link have.
func (p *planner) noteBorrowed(all linkValues, spans []span) {
	note := func(lacks bool, s span, key string) {
		if lacks && !p.borrowed[borrowing{s.line, key}] {
			p.borrowed[borrowing{s.line, key}] = true
			p.notes.Add("borrowed "+key, 1, diagnostic.Diagnostic{Mistake: "missing", Line: s.line, Key: key, Message: "is missing for this contact; using the value from another contact of the same link"})
		}
	}
	for _, s := range spans {
		note(s.values.latency == nil && all.latency != nil, s, "latency")
		note(s.values.loss == nil && all.loss != nil, s, "loss")
		note(s.values.bandwidth == nil && all.bandwidth != nil, s, "bandwidth")
	}
}

// borrowing is a value that a line lacks, for one direction or both.
type borrowing struct {
	line int
	key  string
}

// differs reports whether two values are given that are not the same.
func differs[T comparable](a, b *T) bool { return a != nil && b != nil && *a != *b }

func (v linkValues) contradict(w linkValues) bool {
	return differs(v.latency, w.latency) || differs(v.loss, w.loss) || differs(v.bandwidth, w.bandwidth)
}

// or returns v with the values that it lacks taken from w.
func (v linkValues) or(w linkValues) linkValues {
	v.latency = cmp.Or(v.latency, w.latency)
	v.loss = cmp.Or(v.loss, w.loss)
	v.bandwidth = cmp.Or(v.bandwidth, w.bandwidth)
	v.queue = cmp.Or(v.queue, w.queue)
	return v
}

func (v linkValues) apply(d *Draft) {
	if v == (linkValues{}) {
		return
	}
	spec := d.Own()
	if v.latency != nil {
		spec.Latency, d.place, d.Timed = *v.latency, "", true
	}
	if v.loss != nil {
		spec.Loss = *v.loss
	}
	if v.bandwidth != nil {
		spec.Bandwidth = *v.bandwidth
	}
	if v.queue != nil {
		spec.Queue = *v.queue
	}
}

// record makes the profile of a link whose contacts differ: from the start of each what
// it says holds, and what it leaves out as before.
func (p *planner) record(d *Draft, now linkValues, spans []span) {
	profile := netmodel.Profile{Loss: now.loss != nil, Bandwidth: now.bandwidth != nil}
	for _, s := range spans {
		now = s.values.or(now)
		at := *d
		now.apply(&at)
		row := netmodel.ProfileRow{At: s.start, Latency: p.Mean(*at.Spec), Loss: at.Spec.Loss, Bandwidth: int64(at.Spec.Bandwidth)}
		if row.Bandwidth == 0 {
			row.Bandwidth = int64(schema.MaxBitRate) // unlimited
		}
		n := len(profile.Rows)
		switch {
		case n == 0:
			row.At = 0
		case profile.Rows[n-1].At == row.At:
			profile.Rows = profile.Rows[:n-1]
		}
		profile.Rows = append(profile.Rows, row)
	}
	profile.Rows = slices.CompactFunc(profile.Rows, func(a, b netmodel.ProfileRow) bool {
		b.At = a.At
		return a == b
	})
	model, err := netmodel.Recorded(profile)
	if err != nil {
		p.Report.Add("topology.path", p.name, "%v", err)
		return
	}
	file := fmt.Sprintf("%s: %s->%s", p.name, p.IDs[d.Ends[0]], p.IDs[d.Ends[1]])
	d.Own().Latency, d.place, d.Timed = schema.Latency{Kind: schema.ProfileLatency{File: file}}, "", true
	if p.recorded == nil {
		p.recorded = map[string]recording{}
	}
	p.recorded[file] = recording{model, profile}
}

// recording is the profile of a link of a contact plan, by the name that its file would
// have.
type recording struct {
	model   netmodel.Latency
	profile netmodel.Profile
}

// file is the profile as a file of kind profile.
func (r recording) file() []byte {
	var text bytes.Buffer
	fmt.Fprint(&text, "time,latency")
	if r.profile.Loss {
		fmt.Fprint(&text, ",loss")
	}
	if r.profile.Bandwidth {
		fmt.Fprint(&text, ",bandwidth")
	}
	for _, row := range r.profile.Rows {
		fmt.Fprintf(&text, "\n%s,%s", schema.FormatDuration(row.At), schema.FormatDuration(row.Latency))
		if r.profile.Loss {
			fmt.Fprintf(&text, ",%s", schema.FormatRatio(row.Loss))
		}
		if r.profile.Bandwidth {
			fmt.Fprintf(&text, ",%dbit/s", row.Bandwidth)
		}
	}
	fmt.Fprintln(&text)
	return text.Bytes()
}
