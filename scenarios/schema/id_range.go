package schema

import (
	"fmt"
	"strconv"
	"strings"

	"meshsim/internal/text/human"
)

// maxRange bounds the ids of one range; no mesh has more nodes.
const maxRange = 100_000

// ExpandRange returns the ids of a range. Any other text stands for itself.
func ExpandRange(text string) ([]string, error) {
	from, to, ok := strings.Cut(text, "..")
	prefix, first := splitIndex(from)
	other, last := splitIndex(to)
	if !ok || first == "" || last == "" || prefix != other {
		return []string{text}, nil // perhaps an id
	}
	a, errA := strconv.ParseInt(first, 10, 64)
	b, errB := strconv.ParseInt(last, 10, 64)
	switch {
	case errA != nil || errB != nil || b-a >= maxRange:
		return nil, fmt.Errorf("has the range %q of more than %d ids", human.Shorten(text, 60), maxRange)
	case b < a:
		return nil, fmt.Errorf("has the range %q, which ends before it begins", human.Shorten(text, 60))
	}
	width := 0
	if first[0] == '0' && len(first) == len(last) {
		width = len(first) // n01..n12
	}
	ids := make([]string, 0, b-a+1)
	for offset := range b - a + 1 {
		ids = append(ids, fmt.Sprintf("%s%0*d", prefix, width, a+offset))
	}
	return ids, nil
}

// splitIndex splits an id before the number at its end.
func splitIndex(id string) (prefix, number string) {
	prefix = strings.TrimRight(id, "0123456789")
	return prefix, id[len(prefix):]
}
