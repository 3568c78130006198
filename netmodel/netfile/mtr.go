package netfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
)

var (
	mtrHop = regexp.MustCompile(`^\s*\d+\.(?:\|--|\s+AS\S+)\s+(\S+)(?:\s+\(\S+\))?(.*)`) // a name, perhaps its address, and the numbers
	mtrCSV = regexp.MustCompile(`^Mtr_Version,`)
)

// hop is a router on the way that mtr found: the loss and the time there and back.
type hop struct {
	host       string
	line       int
	loss, time float64 // percent, ms
}

// parseMTR makes a line of the hops of mtr --report, whose columns can be chosen.
func parseMTR(b *builder, text string) {
	source, line := "here", 0
	columns := []string{"Loss%", "Snt", "Last", "Avg"}
	var hops []hop
	for row := range strings.Lines(text) {
		line++
		if head, ok := strings.CutPrefix(strings.TrimSpace(row), "HOST:"); ok {
			b.path(source, hops)
			source, hops = firstWord(head, "here"), nil
			if words := strings.Fields(head); len(words) > 1 {
				columns = words[1:]
			}
			if !slices.Contains(columns, "Avg") {
				b.stop(line, "has no Avg column; run mtr without --order to get the mean for each hop")
				return
			}
		} else if m := mtrHop.FindStringSubmatch(row); m != nil {
			hops = b.appendHop(hops, hop{host: m[1], line: line}, columns, strings.Fields(m[2]))
		}
	}
	b.path(source, hops)
}

// parseMTRTable does so for mtr --csv.
func parseMTRTable(b *builder, text string) {
	var columns []string
	var hops []hop
	line := 0
	for row := range strings.Lines(text) {
		line++
		cells := strings.Split(strings.TrimSpace(row), ",")
		if mtrCSV.MatchString(row) { // a further run
			b.path("here", hops)
			columns, hops = cells, nil
		} else if at := slices.Index(columns, "Ip"); at >= 0 && at < len(cells) {
			hops = b.appendHop(hops, hop{host: firstWord(cells[at], "???"), line: line}, columns, cells)
		}
	}
	b.path("here", hops)
}

// appendHop adds a hop with the numbers of its line.
func (b *builder) appendHop(hops []hop, h hop, columns, cells []string) []hop {
	number := func(column string) (float64, bool) {
		cell := cellAt(Row{Cells: cells}, slices.Index(columns, column))
		text := DecimalPoint(strings.TrimSuffix(cell, "%"))
		n, err := strconv.ParseFloat(text, 64)
		return n, err == nil && isNumber(text)
	}
	var timed bool
	h.loss, _ = number("Loss%")
	if h.time, timed = number("Avg"); !timed {
		b.note(diagnostic.Diagnostic{Mistake: "incomplete_hop", Line: h.line, Message: "is an incomplete hop line; skipped"})
		return hops
	}
	return append(hops, h)
}

func firstWord(text, otherwise string) string {
	if words := strings.Fields(text); len(words) > 0 {
		return words[0]
	}
	return otherwise
}

func isMTRReport(top jsonValue) bool { return top.get("report").get("hubs").is('[') }

// mtr reads the report that mtr --json writes.
func (r *jsonReader) mtr(top jsonValue) {
	report := top.get("report")
	number := func(v jsonValue) float64 {
		n, _ := strconv.ParseFloat(v.cell(), 64)
		return n
	}
	var hops []hop
	for _, v := range report.get("hubs").items() {
		hops = append(hops, hop{v.get("host").cell(), v.line(), number(v.get("Loss%")), number(v.get("Avg"))})
	}
	r.b.path(firstWord(report.get("mtr").get("src").cell(), "here"), hops)
}

// path links hops one after the other. What a router answers late or seldom says little
// of the links if those behind it answer better, so that the least of it and of all
// behind it counts.
func (b *builder) path(source string, hops []hop) {
	b.implied, b.endNames = true, [2]string{"from", "to"}
	silent := func(h hop) bool { return h.host == "???" || h.loss >= 100 }
	if n := len(hops); n > 0 {
		if hops = slices.DeleteFunc(slices.Clone(hops), silent); len(hops) < n {
			b.notes.Add("silent", n-len(hops), diagnostic.Diagnostic{Mistake: "silent_hop", Line: 1, Message: "a hop did not respond; skipped"})
		}
	}
	for i := len(hops) - 2; i >= 0; i-- {
		if hops[i].loss > hops[i+1].loss || hops[i].time > hops[i+1].time {
			b.note(diagnostic.Diagnostic{Mistake: "slow_hop", Line: hops[i].line, Message: "a hop has more latency or loss than a later hop; using the later hop's values"})
		}
		hops[i].loss, hops[i].time = min(hops[i].loss, hops[i+1].loss), min(hops[i].time, hops[i+1].time)
	}
	before := hop{host: source}
	for _, h := range hops {
		took := max(h.time-before.time, 0.002) // a microsecond each way at least
		attributes := []attribute{{"rtt", strconv.FormatFloat(took, 'f', 6, 64) + "ms", h.line}}
		if h.loss > before.loss {
			attributes = append(attributes, b.roundTripLoss(strconv.FormatFloat(100*(h.loss-before.loss)/(100-before.loss), 'f', 6, 64), h.line)...)
		}
		b.edge(attribute{"from", before.host, h.line}, attribute{"to", h.host, h.line}, h.line, bothWays, attributes)
		before = h
	}
}
