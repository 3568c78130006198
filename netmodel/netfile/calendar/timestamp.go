package calendar

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"
)

// timestamp is a date, a clock time or both, as a table gives it. The date stays text, since
// only the whole table tells the order of day and month.
type timestamp struct {
	date  string        // "" if there is none
	clock time.Duration // since midnight; in UTC if zoned
	zoned bool
}

var (
	clockTime = regexp.MustCompile(`^(.*?)(?:^|T|,? )(\d{1,3})(?::([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,9}))?)?)` +
		` ?(?:([AP])\.?M\.?)? ?(Z|UTC|GMT)?(?:([+-])([01]\d)(?::?([0-5]\d))?)?$`)
	dateLike = regexp.MustCompile(`^\d+[-/.]\d\d?[-/.]\d|^\d+[- ][A-Za-z]{3,}[- ]\d|^[A-Za-z]{3,} \d+,? \d`)

	errTimestamp = errors.New("is not a valid date or time; allowed: 2026-03-01 08:15:30, with or without a zone such as Z or +01:00, or 08:15")
)

// IsTimestamp reports whether a cell is meant as a date or clock time, not as a duration.
func IsTimestamp(text string) bool {
	return strings.ContainsAny(text, ":：") || len(text) >= len("1/2/26") && strings.ContainsAny(text, "-/. ") && dateLike.MatchString(text)
}

// parseTimestamp splits a cell into its date and time. Hours may exceed 23, as in timetables.
func parseTimestamp(text string) (timestamp, error) {
	text = strings.ToUpper(strings.Join(strings.Fields(width.Narrow.String(text)), " "))
	if !strings.Contains(text, ":") {
		return timestamp{date: text}, nil
	}
	m := clockTime.FindStringSubmatch(text)
	if m == nil {
		return timestamp{}, errTimestamp
	}
	number := func(digits string) time.Duration {
		n, _ := strconv.Atoi(digits) // 0 for a part that is missing
		return time.Duration(n)
	}
	date, hour, fraction, half, utc, sign := m[1], number(m[2]), m[5], m[6], m[7], m[8]
	if half != "" {
		if hour > 12 {
			return timestamp{}, errTimestamp
		}
		if hour %= 12; half == "P" {
			hour += 12
		}
	}
	clock := hour*time.Hour + number(m[3])*time.Minute + number(m[4])*time.Second + number((fraction + "000000000")[:9])
	offset := number(m[9])*time.Hour + number(m[10])*time.Minute
	if sign == "-" {
		offset = -offset
	}
	return timestamp{date, clock - offset, utc != "" || sign != ""}, nil
}

// dateLayouts are the layouts of dates by the order of day and month; "" has the unambiguous ones.
var dateLayouts = map[string][]string{
	"":    {"2006-1-2", "2006/1/2", "2006.1.2", "2.1.2006", "2 Jan 2006", "2 January 2006", "2-Jan-2006", "2-Jan-06", "Jan 2, 2006", "Jan 2 2006", "January 2, 2006"},
	"dmy": {"2/1/2006", "2-1-2006", "2/1/06", "2-1-06", "2.1.06"},
	"mdy": {"1/2/2006", "1-2-2006", "1/2/06", "1-2-06", "1.2.06"},
}

// parseDate returns the start of a day in UTC.
func parseDate(text, order string) (day time.Time, ok bool) {
	for _, layout := range dateLayouts[order] {
		if day, err := time.Parse(layout, text); err == nil {
			return day, true
		}
	}
	return time.Time{}, false
}

// LacksZone reports whether a text is a time without a zone, to which Z can be appended.
func LacksZone(text string) bool {
	s, err := parseTimestamp(text)
	if err != nil || s.zoned {
		return false
	}
	s, err = parseTimestamp(text + "Z")
	return err == nil && s.zoned
}
