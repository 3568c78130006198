// Package layout makes and checks guesses about network files and contact plans. Format
// guesses a file's format. A table without a header can be read in several ways, and nearly
// every wrong way still gives some network. Doubt finds such networks, Unsupported recognises
// files of positions and movement, and Refusal tells the user how to settle the matter.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package layout

import (
	"fmt"
	"iter"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// Refusal returns the message for a guess that failed. assume is the assumption that
// states the layout, such as "columns=source,target".
func Refusal(doubt, considered, assume string) string {
	settle := fmt.Sprintf("use --assume %s, or assume = [%q] in [topology]", assume, assume)
	if strings.HasSuffix(doubt, noLinks) {
		return doubt + ". If that is a mistake, " + settle
	}
	return doubt + ". Layouts considered: " + considered + ". To confirm this layout, " + settle
}

// Doubt returns the reason why pairs of node names, one for each row of a file, are
// unlikely to be a network, or "". A row that lacks a name counts as skipped.
func Doubt(pairs iter.Seq2[string, string]) string {
	var columns [2]column
	peers := map[string]string{} // the only neighbour of each node; "" if it has several
	rows, skipped := 0, 0
	for a, b := range pairs {
		const enough = 1 << 18 // more than twice the limit on nodes
		if rows == enough {
			break
		}
		if rows++; a == "" || b == "" {
			skipped++
			continue
		}
		for i, end := range [2][2]string{{a, b}, {b, a}} {
			columns[i].add(end[0])
			if peer, known := peers[end[0]]; !known {
				peers[end[0]] = end[1]
			} else if peer != end[1] {
				peers[end[0]] = ""
			}
		}
	}
	if skipped < rows && 2*skipped > rows {
		return fmt.Sprintf("%d of %d rows would be skipped", skipped, rows)
	}
	for i, c := range columns {
		// Names such as 1.2 or 00:01 are addresses if both columns have them, or in a star.
		if other := columns[1-i]; 3*c.measured > rows && other.measured == 0 && other.varies {
			return fmt.Sprintf("node names such as %q look like coordinates or times", c.example)
		}
	}
	paired := 0
	for name, peer := range peers {
		if peer != "" && peer != name && peers[peer] == name {
			paired++
		}
	}
	const fewestPairs = 3
	if paired >= 2*fewestPairs && 3*paired > 2*len(peers) {
		return fmt.Sprintf("%d of %d nodes would be in isolated pairs", paired, len(peers))
	}
	return ""
}

// column summarises the names at one end of all links.
type column struct {
	first    string
	varies   bool   // not all names are the first
	measured int    // names that look like coordinates or times
	example  string // the last of those
}

var dateOrTime = regexp.MustCompile(`^(\d{4}-\d\d-\d\d([T ][\d:.+Z-]+)?|\d\d?:\d\d(:\d\d(\.\d+)?)?)$`)

// LooksMeasured reports whether the name of a node looks like a coordinate or a time.
func LooksMeasured(name string) bool {
	return hasFraction(name) || strings.ContainsAny(name, ":-") && dateOrTime.MatchString(name)
}

func (c *column) add(name string) {
	if c.first == "" {
		c.first = name
	}
	c.varies = c.varies || name != c.first
	if LooksMeasured(name) {
		c.measured++
		c.example = name
	}
}

// Number parses a decimal number that has a point, a comma or neither.
func Number(cell string) (v float64, ok bool) {
	if cell == "" || strings.Trim(cell, "0123456789+-.,eE") != "" {
		return 0, false
	}
	v, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64)
	return v, err == nil
}

func isNumber(cell string) bool {
	_, ok := Number(cell)
	return ok
}

func hasFraction(cell string) bool {
	v, ok := Number(cell)
	return ok && v != math.Trunc(v)
}
