package topology

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// ion reads the contact plan of the DTN implementation ION, as ionrc(5) of its
// manual describes it: contacts of one direction each, with a rate in bytes per
// second, and ranges in light seconds. A range of 0, which is less than a second,
// leaves the latency of [link]. The run begins at the first reference time that is a
// date, or else with the first date of the plan.
type ion struct {
	*planner
	begin     time.Time // of the run, if the plan has dates
	reference schema.Duration
	contacts  []ionContact
	ranges    map[[2]string][]ionRange // by direction
	stated    map[ionRangeID]bool
	implied   []ionRange // the other direction of those from the smaller number
}

type ionContact struct {
	row csvRow
	ids [2]string
	at  span
}

// ionRangeID is what identifies a range in ION.
type ionRangeID struct {
	ends  [2]string
	start schema.Duration
}

type ionRange struct {
	ionRangeID
	end     schema.Duration
	latency schema.Duration // 0: that of [link]
}

const ionTime = "2006/01/02-15:04:05"

func (p *planner) readION(text string) {
	r := &ion{planner: p, begin: ionBegin(text), ranges: map[[2]string][]ionRange{}, stated: map[ionRangeID]bool{}}
	p.eachLine(text, nil, func(row *csvRow) {
		words := append(slices.Clone(row.cells), "", "")
		switch words[0] + " " + words[1] {
		case "a contact":
			r.contactLine(row)
		case "a range":
			r.rangeLine(row)
		case "c contact", "d contact", "d range":
			row.Put(diagnostic.Diagnostic{File: row.file, Line: row.line, Message: "modifies the plan, which is not supported; list the final plan as lines \"a contact\" and \"a range\""})
		default:
			if words[0] == "@" {
				row.columns = []string{"@", "time"}
				r.time(row, "time", &r.reference)
				return
			}
			p.pass(row, "is neither a scheduled contact nor a range")
		}
	})
	for _, back := range r.implied {
		if !r.stated[back.ionRangeID] {
			r.ranges[back.ends] = append(r.ranges[back.ends], back)
		}
	}
	for i := range r.contacts {
		r.connect(&r.contacts[i])
	}
}

// ionBegin is the date with which the run begins, or none.
func ionBegin(text string) (begin time.Time) {
	for line := range strings.Lines(text) {
		for _, word := range strings.Fields(line) {
			t, err := time.Parse(ionTime, word)
			if err != nil {
				continue
			}
			if line[0] == '@' {
				return t
			}
			if begin.IsZero() || t.Before(begin) {
				begin = t
			}
		}
	}
	return begin
}

// time reads +SECONDS after the reference time, or a date.
func (r *ion) time(row *csvRow, column string, v *schema.Duration) bool {
	text := row.text(column)
	if date, err := time.Parse(ionTime, text); err == nil {
		*v = date.Sub(r.begin)
		if *v < 0 {
			row.problem(column, "is before the reference time (%s)", r.begin.Format(ionTime))
		}
		return *v >= 0 && row.bound(column, *v)
	}
	digits, relative := strings.CutPrefix(text, "+")
	if !relative || strings.Trim(digits, "0123456789") != "" {
		row.problem(column, "is not a time; allowed: + and seconds, such as +60, or a date such as 2025/03/01-12:00:00")
		return false
	}
	n, err := schema.Exact(digits, int64(time.Second), 1)
	if err != nil || !row.bound(column, schema.Duration(n)) || !row.bound(column, r.reference+schema.Duration(n)) {
		if !row.bad {
			row.problem(column, "%v", err)
		}
		return false
	}
	*v = r.reference + schema.Duration(n)
	return true
}

func (r *ion) contactLine(row *csvRow) {
	row.columns = []string{"a", "contact", "start", "end", "source", "target", "bandwidth", "confidence", "announce"}
	if !row.words(7, 9, "a contact +START +STOP FROM TO RATE") {
		return
	}
	if row.text("start") == "-1" || row.text("end") == "0" { // registration; hypothetical
		r.pass(row, "is neither a scheduled contact nor a range")
		return
	}
	at := r.span(row)
	ids := [2]string{r.nodeID(row, "source"), r.nodeID(row, "target")}
	if row.text("bandwidth") == "0" {
		row.warning("zero", "bandwidth", "is zero; contact ignored")
		return
	}
	at.values.bandwidth = r.rate(row)
	if likelihood, _ := strconv.ParseFloat(cmp.Or(row.text("confidence"), "1"), 64); likelihood != 1 {
		row.warning("probability", "confidence", "is the probability of the contact; assuming that it always happens")
	}
	if !row.bad {
		r.contacts = append(r.contacts, ionContact{*row, ids, at})
	}
}

func (r *ion) span(row *csvRow) (at span) {
	r.time(row, "start", &at.start)
	if isOpenEnd(row.text("end")) {
		at.end = forever
	} else {
		r.time(row, "end", &at.end)
	}
	return at
}

// isOpenEnd reports whether a relative time is later than any run ends. A plan needs such a time,
// for example +100000000, for a permanent contact.
func isOpenEnd(text string) bool {
	longest := schema.Duration(*schema.Schemas[schema.TypeOfTraffic].ByKey["start"].Max)
	digits, relative := strings.CutPrefix(text, "+")
	seconds, err := strconv.ParseUint(digits, 10, 64)
	return relative && err == nil && seconds > uint64(longest/time.Second)
}

// rate turns bytes per second into a bandwidth.
func (r *ion) rate(row *csvRow) *schema.BitRate {
	var bytes int64
	row.integer("bandwidth", &bytes, 1, int64(schema.MaxBitRate)/8)
	return new(schema.BitRate(8 * bytes))
}

// rangeLine notes a range. One from the smaller number holds in both directions
// unless the other has its own with the same start.
func (r *ion) rangeLine(row *csvRow) {
	row.columns = []string{"a", "range", "start", "end", "source", "target", "latency", "announce"}
	if !row.words(7, 8, "a range +START +STOP FROM TO LIGHT_SECONDS") {
		return
	}
	at := r.span(row)
	ends := [2]string{r.nodeID(row, "source"), r.nodeID(row, "target")}
	var light schema.Duration
	if row.seconds("latency", &light) && light > schema.MaxLatency {
		row.problem("latency", "is out of range; allowed: 0 … %d", schema.MaxLatency/time.Second)
	}
	if row.bad {
		return
	}
	one := ionRange{ionRangeID{ends, at.start}, at.end, light}
	r.stated[one.ionRangeID] = true
	r.ranges[ends] = append(r.ranges[ends], one)
	if smaller(row.cells[4], row.cells[5]) {
		one.ends = reversed(ends)
		r.implied = append(r.implied, one)
	}
}

// smaller compares node numbers of any length.
func smaller(a, b string) bool {
	a, b = strings.TrimLeft(a, "0"), strings.TrimLeft(b, "0")
	return len(a) < len(b) || len(a) == len(b) && a < b
}

// connect adds a contact, cut where its range changes.
func (r *ion) connect(c *ionContact) {
	ranges := r.ranges[c.ids]
	if !slices.IsSortedFunc(ranges, byStart) {
		slices.SortStableFunc(ranges, byStart)
	}
	var nearby *schema.Latency // for a range of 0; if nil, the contact would borrow the latency of a distant one
	if slices.ContainsFunc(ranges, func(own ionRange) bool { return own.latency > 0 }) {
		nearby = &r.Standard.Latency
	}
	at, hasRange := c.at, false
	for _, own := range ranges {
		if own.end <= at.start || own.start >= at.end {
			continue
		}
		if own.start > at.start { // before it, the last one holds, or that of [link]
			before := at
			before.end = own.start
			r.contact(&c.row, c.ids, false, before)
			at.start = own.start
		}
		at.values.latency, hasRange = nearby, true
		if own.latency > 0 {
			at.values.latency = new(schema.Constant(own.latency))
		}
	}
	if !hasRange && c.ids[0] != c.ids[1] {
		r.notes.Add("range", 1, diagnostic.Diagnostic{Mistake: "no_range", Line: c.row.line,
			Message: "this contact has no range; meshsim uses it, but ION would not route over it"})
	}
	r.contact(&c.row, c.ids, false, at)
}

func byStart(a, b ionRange) int { return cmp.Compare(a.start, b.start) }
