package netfile

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/sim"
)

// logFormat is a row of the table of what tools print.
type logFormat struct {
	name string
	is   *regexp.Regexp
	read func(b *builder, text string)
}

var logs = []logFormat{
	{"babeld, its local interface", regexp.MustCompile(`(?m)^add (neighbour|interface|route|xroute|self) `), parseBabel},
	{"mtr --report", regexp.MustCompile(`(?m)^\s*\d+\.\|--`), parseMTR},
	{"ping, of Linux, BSD and Windows", regexp.MustCompile(`(?mi)^(PING|Pinging) `), parsePing},
}

// How a graph begins in formats that could be others.
var (
	beginsDOT = regexp.MustCompile(`(?i)^(strict\s+)?(di)?graph\b[^\[=]*\{`)
	beginsGML = regexp.MustCompile(`(?i)^(Creator\s|Version\s|graph\s*\[)`)
)

// parseLog reads what a tool has printed, or a text whose extension says nothing.
func parseLog(b *builder, text string) {
	for _, l := range logs {
		if l.is.MatchString(text) {
			l.read(b, text)
			return
		}
	}
	switch begin := strings.TrimSpace(withoutComments(text)); {
	case strings.HasPrefix(begin, "{"), strings.HasPrefix(begin, "["):
		parseJSON(b, text)
	case strings.HasPrefix(begin, "<"):
		parseGraphML(b, text)
	case beginsDOT.MatchString(begin):
		parseDOT(b, text)
	case beginsGML.MatchString(begin):
		parseGML(b, text)
	default:
		parseCSV(b, text)
	}
}

// withoutComments is a text from its first line that is no comment.
func withoutComments(text string) string {
	for text != "" {
		line, rest, _ := strings.Cut(text, "\n")
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' && !strings.HasPrefix(line, "//") {
			return text
		}
		text = rest
	}
	return ""
}

// Replies of ping, in several languages and of several systems.
var (
	pingHead  = regexp.MustCompile(`(?mi)^(?:PING|Pinging) (\S+)`)
	pingReply = regexp.MustCompile(`(?i)(?:time|zeit|temps|tiempo|tempo|tijd|durata)\s*[=<]\s*([0-9]+(?:[.,][0-9]+)?)\s*(ms|us|s)\b`)
	pingLoss  = regexp.MustCompile(`([0-9]+(?:[.,][0-9]+)?)\s*% `)
)

// PingTimes are the round trips in ns that a log of ping or fping reports, with the line
// of each; none if the text is no such log.
func PingTimes(text string) (times []int64, lines []int) {
	if !pingHead.MatchString(text) && !strings.Contains(text, "icmp_seq") {
		return nil, nil
	}
	line := 0
	for row := range strings.Lines(text) {
		line++
		if reply := pingReply.FindStringSubmatch(row); reply != nil {
			if n, _, problem := timeQuantity.scaled(strings.Replace(reply[1], ",", ".", 1)+reply[2], 1); problem == "" {
				times, lines = append(times, n), append(lines, line)
			}
		}
	}
	return times, lines
}

// parsePing makes a star of the hosts that were reached.
func parsePing(b *builder, text string) {
	b.implied, b.endNames = true, [2]string{"from", "to"}
	heads := pingHead.FindAllStringSubmatchIndex(text, -1)
	for i, head := range heads {
		part, line := text[head[0]:], 1+strings.Count(text[:head[0]], "\n")
		if i+1 < len(heads) {
			part = text[head[0]:heads[i+1][0]]
		}
		var sum int64
		times, _ := PingTimes(part)
		for _, t := range times {
			sum += t
		}
		var attributes []attribute
		if len(times) > 0 {
			b.note(Problem{Line: line, Message: "the mean of the replies is taken; their spread is passed over"})
			attributes = append(attributes, attribute{"rtt", fmt.Sprintf("%dns", sum/int64(len(times))), line})
		}
		if lost := pingLoss.FindStringSubmatch(part); lost != nil {
			attributes = append(attributes, b.roundTripLoss(strings.Replace(lost[1], ",", ".", 1), line)...)
		}
		b.edge(attribute{"from", "here", line}, attribute{"to", text[head[2]:head[3]], line}, line, bothWays, attributes)
	}
}

// roundTripLoss is what each direction loses for a percentage to be lost there and back.
func (b *builder) roundTripLoss(percent string, line int) []attribute {
	lost, err := strconv.ParseFloat(percent, 64)
	if err != nil || lost <= 0 || lost > 100 {
		return nil
	}
	b.notes.Add("round trip loss", 1, Problem{Line: line, Message: "losses are of round trips; each direction takes its part of them"})
	one := float64(sim.One)
	share := int64(math.Floor(float64(one*(1-math.Sqrt(1-lost/100))) + 0.5))
	return []attribute{{"loss", fmt.Sprintf("%d.%07d%%", share/1e7, share%1e7), line}}
}

var mtrHop = regexp.MustCompile(`^\s*(\d+)\.\|--\s+(\S+)\s+([0-9.]+)%?\s+(\d+)\s+([0-9.]+)\s+([0-9.]+)`)

// hop is a router on the way that mtr found: the loss and the time there and back.
type hop struct {
	host       string
	line       int
	loss, time float64 // percent, ms
}

// parseMTR makes a line of the hops of mtr --report.
func parseMTR(b *builder, text string) {
	source, line := "here", 0
	var hops []hop
	for row := range strings.Lines(text) {
		line++
		if name, ok := strings.CutPrefix(strings.TrimSpace(row), "HOST:"); ok {
			b.path(source, hops)
			source, hops = firstWord(name, "here"), nil
			continue
		}
		if m := mtrHop.FindStringSubmatch(row); m != nil {
			h := hop{host: m[2], line: line}
			h.loss, _ = strconv.ParseFloat(m[3], 64)
			h.time, _ = strconv.ParseFloat(m[6], 64)
			hops = append(hops, h)
		}
	}
	b.path(source, hops)
}

func firstWord(text, otherwise string) string {
	if words := strings.Fields(text); len(words) > 0 {
		return words[0]
	}
	return otherwise
}

// mtr reads the report that mtr --json writes.
func (r *jsonReader) mtr(top jsonValue) {
	report := top.get("report")
	number := func(v jsonValue) float64 {
		text, _ := attribute{value: v.scalar()}.text()
		n, _ := strconv.ParseFloat(text, 64)
		return n
	}
	var hops []hop
	for _, v := range report.get("hubs").items() {
		host, _ := attribute{value: v.get("host").scalar()}.text()
		hops = append(hops, hop{host, v.line(), number(v.get("Loss%")), number(v.get("Avg"))})
	}
	source, _ := attribute{value: report.get("mtr").get("src").scalar()}.text()
	r.b.path(firstWord(source, "here"), hops)
}

// path links hops one after the other. What a router answers late or seldom says little
// of the links if those behind it answer better, so that the least of it and of all
// behind it counts.
func (b *builder) path(source string, hops []hop) {
	b.implied, b.endNames = true, [2]string{"from", "to"}
	silent := func(h hop) bool { return h.host == "???" || h.loss >= 100 }
	if n := len(hops); n > 0 {
		if hops = slices.DeleteFunc(slices.Clone(hops), silent); len(hops) < n {
			b.notes.Add("silent", n-len(hops), Problem{Line: 1, Message: "a hop did not answer; it is passed over"})
		}
	}
	for i := len(hops) - 2; i >= 0; i-- {
		if hops[i].loss > hops[i+1].loss || hops[i].time > hops[i+1].time {
			b.note(Problem{Line: hops[i].line, Message: "a hop answers later or less often than one behind it, whose values are taken"})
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
