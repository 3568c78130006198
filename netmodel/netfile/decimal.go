package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// Decimal says how a table writes numbers. The zero value is the notation of programs: a
// decimal point, and no mark between thousands.
type Decimal uint8

const (
	decimalPoint  Decimal = iota + 1 // 1,234.5
	decimalComma                     // 1.234,5
	decimalEither                    // 4.5 and 4,5
)

// Numbers that may be followed by a unit. Like 1,000, a number may have both forms.
var (
	withPoint = regexp.MustCompile(`^[+-]?([0-9]+|[1-9][0-9]{0,2}(,[0-9]{3})+)(\.[0-9]+)?[^0-9.,]*$`)
	withComma = regexp.MustCompile(`^[+-]?([0-9]+|[1-9][0-9]{0,2}(\.[0-9]{3})+)(,[0-9]+)?[^0-9.,]*$`)

	withBlanks = regexp.MustCompile(`^[+-]?[1-9][0-9]{0,2}(['’ \x{00A0}\x{202F}][0-9]{3})+([.,][0-9]+)?[^0-9.,]*$`)
	noBlanks   = strings.NewReplacer("'", "", "’", "", " ", "", "\u00A0", "", "\u202F", "")
)

func (d Decimal) allowsComma() bool { return d == decimalComma || d == decimalEither }

// plain returns a number in the notation of programs. Other texts stay as they are.
func (d Decimal) plain(text string) string {
	if d != 0 && len(text) >= len("1 000") && strings.ContainsAny(text, "'’ \u00A0\u202F") && withBlanks.MatchString(text) {
		text = noBlanks.Replace(text)
	}
	switch {
	case d == 0:
		return text
	case d == decimalPoint:
		if strings.Contains(text, ",") && withPoint.MatchString(text) {
			return strings.ReplaceAll(text, ",", "")
		}
		return text
	case d == decimalComma && strings.Contains(text, ".") && withComma.MatchString(text):
		text = strings.ReplaceAll(text, ".", "")
	}
	return DecimalPoint(text)
}

// findDecimal decides how the table writes numbers: as the user says, or as the numbers show
// that have only one reading. If that matters for a number such as 1,000, it adds a note.
func (t *Table) findDecimal(assume *Assumptions) {
	t.Decimal = decimalEither
	if t.separator == ',' {
		t.Decimal = decimalPoint
	}
	switch assume.Use("decimal"); {
	case assume.Decimal == "comma":
		t.Decimal = decimalComma
	case assume.Decimal == "point":
		t.Decimal = decimalPoint
	case t.separator == ';', strings.Contains(t.text, ",") && (t.separator != ',' || strings.Contains(t.text, `"`)):
		t.decimalByCells(assume)
	}
}

func (t *Table) decimalByCells(assume *Assumptions) {
	other := make([]bool, len(t.Header)) // columns of names and remarks, in which 10,20 is no number
	for i, name := range t.Header {
		_, measured := quantities[assume.of(ofLink, name).key]
		moment, _ := momentOf(name)
		other[i] = !measured && !moment && !slices.Contains(t.numeric, i)
	}
	var points, commas bool
	doubtful := map[byte]Row{} // by mark, the first number with two readings
	for row := range t.all() {
		for i, cell := range row.Cells {
			mark := strings.IndexAny(cell, ".,")
			if mark < 0 || i < len(other) && other[i] {
				continue
			}
			if point, comma := withPoint.MatchString(cell), withComma.MatchString(cell); !point || !comma {
				points, commas = points || point, commas || comma
			} else if doubtful[cell[mark]].Line == 0 {
				doubtful[cell[mark]] = Row{Line: row.Line, Cells: []string{cell}}
			}
		}
	}
	told, instead := doubtful[','], "point"
	switch {
	case points && commas:
		if t.Decimal = decimalEither; told.Line == 0 {
			told, instead = doubtful['.'], "comma"
		}
	case points:
		t.Decimal = decimalPoint
	case commas:
		t.Decimal, told = decimalComma, doubtful['.']
	case told.Line == 0 && t.separator == ';': // spreadsheets use semicolons where the point marks thousands
		told, instead = doubtful['.'], "comma"
	}
	if told.Line == 0 {
		return
	}
	if t.Decimal == decimalPoint {
		instead = "comma"
	}
	read := t.Decimal.plain(told.Cells[0])
	guess := "thousands"
	if strings.Contains(read, ".") {
		guess = "fraction"
	}
	if read == told.Cells[0] {
		read = "a decimal fraction"
	}
	message := fmt.Sprintf("%s is read as %s; --assume decimal=%s overrides this", told.Cells[0], read, instead)
	note := diagnostic.Diagnostic{Mistake: "decimal_mark", Guess: guess, Line: told.Line, Message: message, Warning: true}
	if isSettled := points != commas; !isSettled {
		note.Refusal = fmt.Sprintf("%s may mean %s (--assume decimal=point) or %s (--assume decimal=comma)",
			told.Cells[0], decimalPoint.plain(told.Cells[0]), decimalComma.plain(told.Cells[0]))
	}
	t.Notes = append(t.Notes, note)
}

var groups = regexp.MustCompile(`^[+-]?[0-9]{1,3}([,.'’ \x{00A0}\x{202F}][0-9]{3})+$`)

// Ungrouped is a whole number without the marks between its thousands, as in 1,000 and
// 1 000. A mark that is also the decimal one is left: 1,000 may be one.
func (d Decimal) Ungrouped(text string) string {
	decimal := "."
	if d.allowsComma() {
		decimal = ","
	}
	if len(text) < len("1,000") || strings.Contains(text, decimal) || !groups.MatchString(text) {
		return text
	}
	return strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' || r == '-' {
			return r
		}
		return -1
	}, text)
}

// DecimalPoint is a number with the decimal comma of half of the world as everybody
// else writes it: 4,5 and 1.234,5. Texts that are no such number stay as they are.
func DecimalPoint(text string) string {
	comma := strings.LastIndexByte(text, ',')
	if comma < 1 || strings.Count(text, ",") != 1 {
		return text
	}
	whole, rest := strings.TrimLeft(text[:comma], "+-"), text[comma+1:]
	if strings.Trim(whole, "0123456789.") != "" || rest == "" || rest[0] < '0' || rest[0] > '9' {
		return text
	}
	return strings.ReplaceAll(text[:comma], ".", "") + "." + rest
}
