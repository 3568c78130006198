package layout

import (
	"regexp"
	"slices"
	"strings"
)

// Positions is the Kind of a file whose nodes don't move.
const Positions = "a table of positions"

const (
	movement = "a table of movement"
	noLinks  = ", which has no links; convert it with scenario import FILE --set topology.range=DISTANCE"
)

// NoLinks returns the refusal of a file of some Kind where links are needed.
func NoLinks(kind string) string { return "this is " + kind + noLinks }

// Unsupported returns a refusal if a text lists positions or movements of nodes, or "".
// Use it on files that have no header with the ends of links.
func Unsupported(text string) string {
	if kind := Kind(text); kind != "" {
		return NoLinks(kind)
	}
	return ""
}

// Kind names the format of a text that lists positions or movements of nodes, or returns "".
func Kind(text string) string {
	switch rows := firstRows(text); {
	case IsNS2(text):
		return "an ns-2 movement file"
	case len(rows) < 2:
		return ""
	case every(rows, func(row []string) bool { return len(row) > 3 && IsWaypoints(row, 3) }):
		return "a BonnMotion movement file"
	case isTrack(rows):
		return movement
	case isPlaces(rows):
		return Positions
	default:
		return kindByHeader(append(firstRows(lastComment(text)), rows...))
	}
}

var ns2 = regexp.MustCompile(`(?m)^\s*(\$node_\(\d+\)\s+set\s+[XYZ]_|\$ns_?\s+at\s+\S+\s+["{]\\?\$node_\(\d+\)\s+set(dest)?)\s`)

// IsNS2 reports whether the beginning of a text has a movement command of ns-2.
func IsNS2(text string) bool {
	text = text[:min(len(text), 1<<16)]
	return strings.Contains(text, "$node_(") && ns2.MatchString(text)
}

// lastComment returns the comment just above the first row, which may be a header, without its mark.
func lastComment(text string) (comment string) {
	for line := range strings.Lines(text) {
		if line[0] == '#' {
			comment = strings.TrimLeft(line, "# ")
		} else if strings.TrimSpace(line) != "" {
			break
		}
	}
	return comment
}

// firstRows splits the first lines of a text into cells, each line at the strongest
// separator that it has.
func firstRows(text string) (rows [][]string) {
	const enough = 1000
	size := 0
	for line := range strings.Lines(text) {
		if size += len(line); len(rows) == enough || size > 1<<20 {
			break
		}
		if strings.Trim(line, " ,;|\t\r\n") == "" || line[0] == '#' {
			continue
		}
		cells := strings.Fields(line)
		for _, separator := range []string{";", "\t", "|", ","} {
			if strings.Contains(line, separator) {
				cells = strings.Split(line, separator)
				break
			}
		}
		for i := range cells {
			cells[i] = strings.Trim(cells[i], "\" \r\n")
		}
		rows = append(rows, cells)
	}
	return rows
}

func every[T any](list []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(list, func(v T) bool { return !holds(v) })
}

// Headers of columns, with or without a unit.
var (
	xHeader    = regexp.MustCompile(`(?i)^((pos|gps)[ _.]?)?(x|lon|lng|long|longitude|easting)($|[ _(\[])`)
	yHeader    = regexp.MustCompile(`(?i)^((pos|gps)[ _.]?)?(y|lat|latitude|northing)($|[ _(\[])`)
	timeHeader = regexp.MustCompile(`(?i)^(t|time|timestamp|date|datetime|step)($|[ _(\[])`)
)

// kindByHeader looks for a header that names two coordinates, with numbers below them.
func kindByHeader(rows [][]string) string {
	const furthest = 20 // rows that may be a title
	for i, header := range rows[:min(len(rows)-1, furthest)] {
		x, y := slices.IndexFunc(header, xHeader.MatchString), slices.IndexFunc(header, yHeader.MatchString)
		if x < 0 || y < 0 || slices.ContainsFunc(header, isNumber) {
			continue
		}
		if next := rows[i+1]; max(x, y) >= len(next) || !isNumber(next[x]) || !isNumber(next[y]) {
			continue
		}
		if slices.ContainsFunc(header, timeHeader.MatchString) {
			return movement
		}
		return Positions
	}
	return ""
}

// IsWaypoints reports whether a row is a node of BonnMotion: groups of size numbers, each
// starting with a later time, from time 0 on.
func IsWaypoints(row []string, size int) bool {
	if len(row)%size != 0 || !every(row, isNumber) {
		return false
	}
	last, _ := Number(row[0])
	rising := last == 0
	for i := size; i < len(row); i += size {
		t, _ := Number(row[i])
		rising, last = rising && t > last, t
	}
	return rising
}

// isPlaces reports whether rows are name,x,y: no name repeats, and the second column
// holds coordinates rather than more names.
func isPlaces(rows [][]string) bool {
	names := map[string]bool{}
	fractions, numbered, varies := 0, 0, false
	for _, row := range rows {
		if len(row) < 3 || row[0] == "" || names[row[0]] || hasFraction(row[0]) || !every(row[1:3], isNumber) {
			return false
		}
		names[row[0]] = true
		varies = varies || row[1] != rows[0][1]
		if hasFraction(row[1]) {
			fractions++
		}
		if isNumber(row[0]) {
			numbered++
		}
	}
	return varies && (numbered == 0 || 2*fractions > len(rows))
}

// isTrack reports whether rows are time,node,x,y: from time 0 on, each step lists the same
// nodes, and both coordinates vary.
func isTrack(rows [][]string) bool {
	nodes := slices.IndexFunc(rows, func(row []string) bool { return row[0] != rows[0][0] })
	const fewestSteps = 3
	if start, ok := Number(rows[0][0]); !ok || start != 0 || nodes < 2 || len(rows) < fewestSteps*nodes {
		return false
	}
	var varies [2]bool
	selfLinks := 0
	for i, row := range rows {
		if len(row) < 4 || !every(row[2:4], isNumber) || row[0] != rows[i-i%nodes][0] || row[1] != rows[i%nodes][1] {
			return false
		}
		varies = [2]bool{varies[0] || row[2] != rows[0][2], varies[1] || row[3] != rows[0][3]}
		if latency, _ := Number(row[2]); row[0] == row[1] && latency == 0 {
			selfLinks++
		}
	}
	allPairs := selfLinks == (len(rows)+nodes-1)/nodes // a matrix with one row for each cell
	return varies[0] && varies[1] && !allPairs
}
