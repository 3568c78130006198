package schema

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"meshsim/sim"
)

// Sweep is the table [sweep]: which variants of the scenario are compared, and over which
// seeds. It does not affect a run.
type Sweep struct {
	Seeds    SeedRange  `toml:"seeds" default:"1..20" doc:"seeds to run for every parameter combination"`
	Vary     Variations `toml:"vary" doc:"scenario keys and the values to try for each; the grid contains all combinations"`
	StopWhen *StopWhen  `toml:"stop_when" doc:"stop running seeds for a parameter combination once a metric is precise enough. Without this table, all seeds run"`
}

// StopWhen ends the seeds of a point once the mean of a metric is known well enough.
type StopWhen struct {
	Metric     string `toml:"metric" required:"true" doc:"name of a metric, as in expectations"`
	HalfWidth  Width  `toml:"half_width" required:"true" doc:"target half-width of the confidence interval of the metric's mean"`
	Confidence Number `toml:"confidence" default:"0.95" min:"0.5" max:"0.9999" doc:"confidence level of that interval"`
}

// SeedRange is a range of seeds, both ends included.
type SeedRange struct{ First, Last sim.Seed }

// MaxSeeds bounds the seeds of one range.
const MaxSeeds = 1_000_000

// Count returns the number of seeds.
func (r SeedRange) Count() int { return int(r.Last-r.First) + 1 }

// At returns the seed with an index, from 0.
func (r SeedRange) At(i int) sim.Seed { return r.First + sim.Seed(i) }

func (r SeedRange) String() string { return fmt.Sprintf("%d..%d", r.First, r.Last) }

// ParseSeedRange reads a range such as 1..200, or one seed.
func ParseSeedRange(text string) (r SeedRange, err error) {
	first, last, isRange := strings.Cut(strings.TrimSpace(text), "..")
	if !isRange {
		last = first
	}
	if r.First, err = ParseSeed(strings.TrimSpace(first)); err == nil {
		r.Last, err = ParseSeed(strings.TrimSpace(last))
	}
	switch {
	case err != nil:
		return SeedRange{}, errors.New("is not a range of seeds")
	case r.Last < r.First:
		return SeedRange{}, errors.New("ends before it begins")
	case r.Last-r.First >= MaxSeeds:
		return SeedRange{}, fmt.Errorf("has more than %d seeds", MaxSeeds)
	}
	return r, nil
}

func parseSeedRange(raw any) (SeedRange, error) {
	text, ok := raw.(string)
	if !ok {
		return SeedRange{}, errors.New("is " + typeName(raw))
	}
	return ParseSeedRange(text)
}

// Variations are the keys that a sweep varies, sorted.
type Variations struct{ Keys []Variation }

// Variation is a key with the values that it takes, as TOML has them.
type Variation struct {
	Key    string // full path, as for --set
	Values []any
}

func parseVariations(raw any) (Variations, error) {
	table, ok := raw.(map[string]any)
	if !ok {
		return Variations{}, errors.New("is " + typeName(raw))
	}
	var all Variations
	err := all.add("", table)
	return all, err
}

// add adds the keys of a table. Without quotes around a key, as in topology.nodes = [10],
// TOML makes a table of each part.
func (v *Variations) add(path string, table map[string]any) error {
	for _, key := range SortedKeys(table) {
		full := strings.TrimPrefix(path+"."+key, ".")
		if inner, ok := table[key].(map[string]any); ok {
			if err := v.add(full, inner); err != nil {
				return err
			}
			continue
		}
		values, ok := asList(table[key])
		variation, err := NewVariation(full, values)
		if !ok {
			err = advisef("gives %s as %s; allowed: a list of values", full, typeName(table[key]))
		}
		if err != nil {
			return err
		}
		v.Keys = append(v.Keys, variation)
	}
	return nil
}

// NewVariation returns a variation of a key, unless it makes no sense.
func NewVariation(key string, values []any) (Variation, error) {
	switch _, ok := parsePath(strings.ReplaceAll(key, everyEntry, "[0]")); {
	case !ok:
		return Variation{}, advisef("has %q, which is not a key; allowed: a path such as link.latency or fault[0].at", Shorten(key))
	case key == "seed" || key == "sweep" || strings.HasPrefix(key, "sweep."):
		return Variation{}, advisef("has %s, which can't be varied; allowed: keys that change a run (use sweep.seeds for seeds)", key)
	case len(values) == 0:
		return Variation{}, advisef("gives %s no value; allowed: at least one", key)
	}
	seen := map[string]bool{}
	for _, v := range values {
		if text := FormatRaw(v); seen[text] {
			return Variation{}, fmt.Errorf("gives %s the value %s twice", key, Shorten(text))
		} else {
			seen[text] = true
		}
	}
	return Variation{key, values}, nil
}

func formatVariations(all Variations) string {
	parts := make([]string, len(all.Keys))
	for i, v := range all.Keys {
		parts[i] = Quote(v.Key) + " = " + FormatRaw(v.Values)
	}
	return "{ " + strings.Join(parts, ", ") + " }"
}

// FormatRaw formats a value that was read from TOML as TOML again.
func FormatRaw(raw any) string {
	switch v := raw.(type) {
	case string:
		return Quote(v)
	case float64:
		return renderFloat(v)
	case time.Time:
		return renderTime(v)
	case map[string]any:
		var parts []string
		for _, key := range SortedKeys(v) {
			parts = append(parts, JoinKey("", key)+" = "+FormatRaw(v[key]))
		}
		return "{ " + strings.Join(parts, ", ") + " }"
	}
	list, ok := asList(raw)
	if !ok {
		return fmt.Sprint(raw)
	}
	parts := make([]string, len(list))
	for i := range list {
		parts[i] = FormatRaw(list[i])
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// Width is a width on the scale of a metric: a number, of ns for times.
type Width float64

func parseWidth(raw any) (Width, error) {
	var w float64
	switch v := raw.(type) {
	case int64:
		w = float64(v)
	case float64:
		w = v
	case string:
		if ratio, err := parseRatio(v); err == nil {
			w = float64(ratio) / float64(sim.One)
		} else if d, err := parseDuration(v); err == nil {
			w = float64(d)
		}
	default:
		return 0, errors.New("is " + typeName(raw))
	}
	if !(w > 0) || math.IsInf(w, 0) {
		return 0, errors.New("must be a width above 0")
	}
	return Width(w), nil
}

func formatWidth(w Width) string { return strconv.FormatFloat(float64(w), 'f', -1, 64) }
