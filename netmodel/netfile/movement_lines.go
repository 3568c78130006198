package netfile

import (
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/netmodel/netfile/layout"
)

// This file converts the formats that have a position in each line, or a node, to sheets.

// wordsIn yields the lines of a text that are neither empty nor comments, split at blanks.
func wordsIn(text string) iter.Seq[Row] { return (&Table{text: text}).words() }

// firstWords returns up to n of these lines.
func firstWords(text string, n int) (lines [][]string) {
	for row := range wordsIn(text) {
		if lines = append(lines, row.Cells); len(lines) == n {
			break
		}
	}
	return lines
}

func allNumbers(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !isNumber(word) })
}

// trackSheet returns a sheet with some columns. convert makes rows of each line.
func trackSheet(text, columns string, convert func(line Row) [][]string) sheet {
	return sheet{header: strings.Fields(columns), rows: func(yield func(Row) bool) {
		for line := range wordsIn(text) {
			for _, cells := range convert(line) {
				if !yield(Row{Line: line.Line, Cells: cells}) {
					return
				}
			}
		}
	}}
}

// withoutHeight returns a line of four cells, which may have a height after them.
func (r *locator) withoutHeight(line Row) [][]string {
	if len(line.Cells) != 5 {
		return [][]string{line.Cells}
	}
	r.heights(attribute{"z", line.Cells[4], line.Line})
	return [][]string{line.Cells[:4]}
}

// isONEMovement recognises the input of The ONE's ExternalMovement: a line with the bounds of time and of
// two or three coordinates, and then lines of time, id, x and y.
func isONEMovement(head string) bool {
	lines := firstWords(head, 2)
	if len(lines) < 2 || strings.Contains(head, "#3D") || !allNumbers(lines[0]) {
		return false
	}
	bounds, first := lines[0], lines[1]
	return (len(bounds) == 6 || len(bounds) == 8) && (len(first) == 4 || len(first) == 5) && isNumber(first[0]) && allNumbers(first[2:])
}

// afterBounds reads the least time, x and y from the first line of a file of The ONE, which subtracts them
// from all values. They are every second word from the given one, which is also the column of times.
// It returns convert for the other lines.
func (r *locator) afterBounds(text string, word int, convert func(Row) [][]string) func(Row) [][]string {
	var first Row
	for first = range wordsIn(text) {
		break
	}
	zero, _, problem := timeQuantity.scaled(first.Cells[word], second)
	if problem != "" {
		r.problem(first.Line, "minTime", first.Cells[word], "%s; allowed: seconds", problem)
	}
	r.offset.X, _ = r.length(attribute{"minX", first.Cells[word+2], first.Line}, metre)
	r.offset.Y, _ = r.length(attribute{"minY", first.Cells[word+4], first.Line}, metre)
	return func(line Row) [][]string {
		if line.Line == first.Line {
			return nil
		}
		rows := convert(line)
		for _, cells := range rows {
			if t, _, problem := timeQuantity.scaled(cells[word], second); problem == "" && zero > 0 {
				cells[word] = strconv.FormatInt(max(0, t-zero), 10) + "ns"
			}
		}
		return rows
	}
}

func (r *locator) oneMovement(text string) {
	r.read(trackSheet(text, "time_s node x_m y_m", r.afterBounds(text, 0, r.withoutHeight)), true)
}

// onePaths reads the input of The ONE's ExternalPathMovement: lines of an id and any number of t,x,y.
func (r *locator) onePaths(text string) {
	r.jumps = true
	r.read(trackSheet(text, "node time_s x_m y_m", r.afterBounds(text, 1, func(line Row) (rows [][]string) {
		for _, point := range line.Cells[1:] {
			rows = append(rows, append([]string{line.Cells[0]}, strings.Split(point, ",")...))
		}
		return rows
	})), true)
}

// isBonnMotionCSV recognises lines of node, time, x, y and z without a header. Node 0 comes first, from time 0.0.
func isBonnMotionCSV(head string) bool {
	lines := firstWords(head, 2)
	if len(lines) < 2 || len(lines[0]) < 4 || len(lines[0]) > 5 || len(lines[1]) != len(lines[0]) || strings.Contains(head, "#3D") {
		return false
	}
	next, _ := layout.Number(lines[1][1])
	return allNumbers(slices.Concat(lines...)) && lines[0][0] == "0" && lines[0][1] == "0.0" && strings.Contains(lines[0][2], ".") &&
		(lines[1][0] == "0" && next > 0 || lines[1][0] == "1" && lines[1][1] == "0.0")
}

func (r *locator) bonnMotionCSV(text string) {
	r.read(trackSheet(text, "node time_s x_m y_m", r.withoutHeight), true)
}

var glomoLine = regexp.MustCompile(`\A\s*\d+ [\d.E]+S \(`)

// glomo reads lines such as "3 12.5S (10.0, 20.0, 0.0)". The start positions are in a second file.
func (r *locator) glomo(text string) {
	r.read(trackSheet(text, "node time x_m y_m", func(line Row) [][]string {
		for i, word := range line.Cells {
			line.Cells[i] = strings.Trim(word, "(),")
		}
		return r.withoutHeight(line)
	}), true)
	if i := slices.IndexFunc(r.nodes, func(n Located) bool { return n.First > 0 }); i >= 0 {
		r.doubt("no_start", r.nodes[i].Line, r.nodes[i].ID+" has no start position; join the files .glomo_nodes and .glomo_mobility into one")
	}
}

var oneMessage = regexp.MustCompile(`\A\s*[\d.]+\s+C\s+\S+\s+\S+\s+\S+\s+\d`)

// IsONEMessages reports whether a text has the message events of The ONE, and no contacts.
func IsONEMessages(text string) bool {
	return oneMessage.MatchString(withoutComments(text)) && !strings.Contains(text, "CONN")
}

// ONEMessages returns the messages that the events of The ONE create as a table of flows, or nil if a
// text has none. A message with a response size is a request.
func ONEMessages(text string, columns []Column, assume *Assumptions) *Table {
	if lines := firstWords(text, 1); len(lines) == 0 || len(lines[0]) < 5 || !isNumber(lines[0][0]) || !oneEvents[lines[0][1]] {
		return nil
	}
	return trackSheet(text, "start_s source destination size kind reply_size", func(line Row) [][]string {
		switch w := line.Cells; {
		case len(w) < 2 || w[1] != "C":
			return nil
		case len(w) < 6:
			return [][]string{w[:1]} // it is reported as a row without nodes
		case len(w) > 6 && w[6] != "0":
			return [][]string{{w[0], w[3], w[4], w[5], "requests", w[6]}}
		default:
			return [][]string{{w[0], w[3], w[4], w[5]}}
		}
	}).table(columns, &Rules{Assume: *assume})
}

var oneEvents = map[string]bool{"C": true, "CONN": true}
