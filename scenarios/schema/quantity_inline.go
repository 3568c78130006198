package schema

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/suggest"
)

// inlineKey is a key of an inline table.
type inlineKey struct {
	name     string
	required bool
	read     func(raw any) error
}

// parseInline reads an inline table.
func parseInline(table map[string]any, keys ...inlineKey) error {
	var names []string
	for _, k := range keys {
		names = append(names, k.name)
	}
	for _, key := range SortedKeys(table) {
		if !slices.Contains(names, key) {
			return advisef("has the unknown key %q%s; allowed: %s", Shorten(key), suggest.Hint(suggest.Word(key, names)), strings.Join(names, ", "))
		}
	}
	for _, k := range keys {
		raw, given := table[k.name]
		if !given && !k.required {
			continue
		}
		if err := k.read(raw); err != nil {
			return fmt.Errorf("%s %w", k.name, err)
		}
	}
	return nil
}

// parseInto returns a function that parses a value and stores it in v.
func parseInto[T any](parse func(any) (T, error), v *T) func(any) error {
	return func(raw any) (err error) {
		*v, err = parse(raw)
		return err
	}
}

func parseBurstLoss(raw any) (BurstLoss, error) {
	table, ok := raw.(map[string]any)
	if !ok {
		return BurstLoss{}, errors.New("is " + typeName(raw))
	}
	b, ratio := BurstLoss{Bad: 1_000_000_000}, fromText(parseRatio)
	err := parseInline(table,
		inlineKey{"p", true, parseInto(ratio, &b.P)}, inlineKey{"r", true, parseInto(ratio, &b.R)},
		inlineKey{"good", false, parseInto(ratio, &b.Good)}, inlineKey{"bad", false, parseInto(ratio, &b.Bad)})
	return b, err
}

func formatBurstLoss(b BurstLoss) string {
	return fmt.Sprintf("{ p = %s, r = %s, good = %s, bad = %s }",
		Quote(FormatRatio(b.P)), Quote(FormatRatio(b.R)), Quote(FormatRatio(b.Good)), Quote(FormatRatio(b.Bad)))
}

func parseAccess(raw any) (Access, error) {
	switch v := raw.(type) {
	case string:
		rate, err := parseBitRate(v)
		return Access{Bandwidth: rate}, err
	case int64, float64:
		return Access{}, errors.New("has no unit")
	case map[string]any:
		var a Access
		err := parseInline(v,
			inlineKey{"bandwidth", true, parseInto(fromText(parseBitRate), &a.Bandwidth)},
			inlineKey{"queue", false, parseInto(parseQueueSize, &a.Queue)})
		return a, err
	}
	return Access{}, errors.New("is " + typeName(raw))
}

func formatAccess(a Access) string {
	if a.Queue == (QueueSize{}) {
		return Quote(formatBitRate(a.Bandwidth))
	}
	return fmt.Sprintf("{ bandwidth = %s, queue = %s }", Quote(formatBitRate(a.Bandwidth)), formatQueueSize(a.Queue))
}
