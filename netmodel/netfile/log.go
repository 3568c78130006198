package netfile

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
	"meshsim/sim"
)

// logFormat is a row of the table of what tools print.
type logFormat struct {
	is   *regexp.Regexp
	read func(b *builder, text string)
}

var logs = []logFormat{
	{regexp.MustCompile(`(?m)^add (neighbour|interface|route|xroute|self) `), parseBabel},
	{regexp.MustCompile(`(?m)^\s*\d+\.\|--|^HOST: .*Loss%`), parseMTR},
	{mtrCSV, parseMTRTable},
	{regexp.MustCompile(pingHead.String() + "|" + pingSender.String()), parsePing},
}

var beginsTraceroute = regexp.MustCompile(`^(traceroute6? to|Tracing route to) `)

// parseLog reads a tool's output, or any other format if the file's extension names none.
func parseLog(b *builder, text string) {
	for _, l := range logs {
		if l.is.MatchString(text) {
			l.read(b, text)
			return
		}
	}
	begin := strings.TrimSpace(withoutComments(text))
	if beginsTraceroute.MatchString(begin) {
		b.stop(1, "is traceroute output, which is not supported; use mtr --report, which measures the same hops")
		return
	}
	guess, _ := layout.Format(begin)
	cmp.Or(Format(guess), CSV).read(b, text)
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

const pingVerbs = `Ping wird ausgef\S+ f\S+|Haciendo ping a|PING|Pinging`

// What ping prints, in several languages and on several systems.
var (
	pingHead    = regexp.MustCompile(`(?mi)^(?:` + pingVerbs + `) (\S+)`)
	anyPingHead = regexp.MustCompile(`(?mi)^(?:` + pingVerbs + `|PING6?\(.* -->) (\S+)`) // with BSD's for IPv6
	pingSender  = regexp.MustCompile(`\d bytes from (\S+?)[:,]? (?:\(\S+ )?(?:icmp_)?[sr]eq=|Reply from (\S+): (?:bytes|time)[=<]`)
	pingReply   = regexp.MustCompile(`(?i)(?:time|zeit|temps|tiempo|tempo|tijd|durata)\s*[=<]\s*([0-9]+(?:[.,][0-9]+)?)\s*(ms|us|s)\b`)
	pingSummary = regexp.MustCompile(`min/avg/max\S* = [0-9.]+/([0-9.]+)/`)
	pingLoss    = regexp.MustCompile(`([0-9]+(?:[.,][0-9]+)?)\s*% `)

	windowsError = regexp.MustCompile(`(?m)^(?:Reply from|Antwort von|Respuesta desde) \S+: [^=<\n]+$`)
	windowsSent  = regexp.MustCompile(`(?:Sent|Gesendet|enviados) = (\d+)`)
)

// PingTimes are the round trips in ns that a log of ping or fping reports;
// none if the text is no such log. A duplicate of a reply is no round trip.
func PingTimes(text string) (times []int64) {
	if !strings.Contains(text, "icmp_seq") && !pingHead.MatchString(text) && !pingSender.MatchString(text) {
		return nil
	}
	for row := range strings.Lines(text) {
		if reply := pingReply.FindStringSubmatch(row); reply != nil && !strings.Contains(row, "DUP!") {
			if n, _, problem := timeQuantity.scaled(strings.Replace(reply[1], ",", ".", 1)+reply[2], 1); problem == "" {
				times = append(times, n)
			}
		}
	}
	return times
}

// pinged is what a log says of one host.
type pinged struct {
	host, text string
	line       int
}

// parsePing makes a star of the hosts that were reached.
func parsePing(b *builder, text string) {
	b.implied, b.endNames = true, [2]string{"from", "to"}
	parts := pingsByHead(text)
	if parts == nil {
		parts = pingsBySender(text)
	}
	for _, p := range parts {
		var attributes []attribute
		if mean := meanRoundTrip(p.text); mean != "" {
			b.note(diagnostic.Diagnostic{Mistake: "jitter", Line: p.line, Message: "using the mean round-trip time and ignoring jitter"})
			attributes = append(attributes, attribute{"rtt", mean, p.line})
		}
		attributes = append(attributes, b.roundTripLoss(percentLost(p.text), p.line)...)
		b.edge(attribute{"from", "here", p.line}, attribute{"to", p.host, p.line}, p.line, bothWays, attributes)
	}
}

// percentLost returns the loss in the log of one host, or "".
func percentLost(text string) string {
	sent := windowsSent.FindStringSubmatch(text)
	if sent != nil && windowsError.MatchString(text) { // Windows counts "host unreachable" as received
		requests, _ := layout.Number(sent[1])
		replies := float64(len(pingReply.FindAllStringIndex(text, -1)))
		return fmt.Sprint(100 * (requests - replies) / max(requests, 1))
	}
	if lost := pingLoss.FindStringSubmatch(text); lost != nil {
		return strings.Replace(lost[1], ",", ".", 1)
	}
	return ""
}

// pingsByHead cuts a log where ping says whom it asks.
func pingsByHead(text string) (parts []pinged) {
	if !pingHead.MatchString(text) {
		return nil // a log of only PING6 is sorted by sender, since a multicast address has several
	}
	heads := slices.DeleteFunc(anyPingHead.FindAllStringSubmatchIndex(text, -1), func(head []int) bool {
		return strings.HasPrefix(text[head[0]:], "Ping statistics for ")
	})
	line, counted := 1, 0
	for i, head := range heads {
		line, counted = line+strings.Count(text[counted:head[0]], "\n"), head[0]
		end := len(text)
		if i+1 < len(heads) {
			end = heads[i+1][0]
		}
		part := text[head[0]:end]
		isCommand := strings.HasPrefix(part, "ping ") && end < len(text) && !strings.Contains(strings.TrimSpace(part), "\n")
		if !isCommand {
			parts = append(parts, pinged{text[head[2]:head[3]], part, line})
		}
	}
	return parts
}

// pingsBySender sorts the lines of a log that has lost its head by who replied last.
func pingsBySender(text string) (parts []pinged) {
	rows := map[string][]string{}
	host, line := "", 0
	for row := range strings.Lines(text) {
		line++
		if sender := pingSender.FindStringSubmatch(row); sender != nil {
			if host = sender[1] + sender[2]; rows[host] == nil {
				parts = append(parts, pinged{host: host, line: line})
			}
		}
		rows[host] = append(rows[host], row)
	}
	for i := range parts {
		parts[i].text = strings.Join(rows[parts[i].host], "")
	}
	return parts
}

// meanRoundTrip is that of the replies, or of the summary if ping was quiet; else "".
func meanRoundTrip(text string) string {
	var sum int64
	times := PingTimes(text)
	for _, t := range times {
		sum += t
	}
	if len(times) > 0 {
		return time.Duration(sum / int64(len(times))).String()
	}
	if summary := pingSummary.FindStringSubmatch(text); summary != nil {
		return summary[1] + "ms"
	}
	return ""
}

// roundTripLoss is what each direction loses for a percentage to be lost there and back.
func (b *builder) roundTripLoss(percent string, line int) []attribute {
	lost, err := strconv.ParseFloat(percent, 64)
	if err != nil || lost <= 0 || lost > 100 {
		return nil
	}
	b.notes.Add("round trip loss", 1, diagnostic.Diagnostic{Mistake: "round_trip_loss", Line: line, Message: "loss was measured over round trips; assuming equal loss in both directions"})
	one := float64(sim.One)
	share := int64(math.Floor(float64(one*(1-math.Sqrt(1-lost/100))) + 0.5))
	return []attribute{{"loss", fmt.Sprintf("%d.%07d%%", share/1e7, share%1e7), line}}
}
