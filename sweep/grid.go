package sweep

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/scenarios/schema"
)

// Grid extends the [sweep] tables of scenarios. Its fields have the texts of the flags with their names, which its errors quote.
type Grid struct {
	Seeds   string   // FIRST..LAST, or ""
	Vary    []string // KEY=A,B
	Each    []string // the keys of --vary-each
	Compare string   // KEY=A,B, or ""
	Sites   string   // NODE=FILE, or ""
	Set     []string // the overrides that the scenarios were loaded with

	assume []string // for the file of Sites
}

// TakeAssumptions keeps the words of --assume that are about the file of Sites, and returns the others. A
// scenario would warn about assumptions for a file that it doesn't name.
func (g *Grid) TakeAssumptions(words []string) (others []string) {
	_, file, ok := strings.Cut(g.Sites, "=")
	if !ok {
		return words
	}
	for _, word := range words {
		if strings.Contains(word, ":") && !strings.HasPrefix(word, file+":") {
			others = append(others, word)
		} else {
			g.assume = append(g.assume, word)
		}
	}
	return others
}

// Apply changes the sweep of a scenario, and returns the key to compare.
func (g *Grid) Apply(s *schema.Scenario) (compared string, err error) {
	var errs []error
	var added []string
	if g.Seeds != "" {
		if err := setSeeds(s, g.Seeds); err != nil {
			errs = append(errs, fmt.Errorf("--seeds %s: %w", g.Seeds, err))
		}
	}
	add := func(flag, text string, parse func(string) (schema.Variation, error)) schema.Variation {
		v, err := parse(text)
		if err == nil && slices.Contains(added, v.Key) {
			err = fmt.Errorf("%s is varied twice; list all its values in one flag", v.Key)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s %s: %w", flag, text, err))
			return v
		}
		added = append(added, v.Key)
		vary(s, v)
		return v
	}
	for _, text := range g.Vary {
		add("--vary", text, parseVariation)
	}
	for _, key := range g.Each {
		add("--vary-each", key, func(key string) (schema.Variation, error) { return eachValue(s, key) })
	}
	if g.Compare != "" {
		v := add("--compare", g.Compare, parseVariation)
		compared = v.Key
		if len(v.Values) == 1 {
			errs = append(errs, fmt.Errorf("--compare %s: needs at least two values", g.Compare))
		}
	}
	for _, text := range g.Set {
		key, _, _ := strings.Cut(text, "=")
		key = strings.TrimSpace(key)
		if s.Sweep != nil && slices.ContainsFunc(s.Sweep.Vary.Keys, func(v schema.Variation) bool { return v.Key == key }) {
			errs = append(errs, fmt.Errorf("--set %s: the sweep varies %s; to run this value alone, use --vary %s", text, key, text))
		}
	}
	return compared, errors.Join(errs...)
}

// Plan returns the plan of the scenarios that Apply has changed. files has their names, and note gets remarks on the file of Sites.
func (g *Grid) Plan(all []*schema.Scenario, files []string, note func(string)) (*Plan, error) {
	s := all[0]
	switch {
	case len(all) > 1 && g.Sites != "":
		return nil, fmt.Errorf("--sites needs exactly one scenario, but got %d", len(all))
	case len(all) > 1:
		return newPlanForSeveral(all, files, g.Each)
	case g.Sites == "":
		return newPlanForEach(s, g.Each, nil)
	}
	node, file, ok := strings.Cut(g.Sites, "=")
	if !ok {
		return nil, fmt.Errorf("--sites %s: use NODE=FILE, such as mast=candidates.csv", g.Sites)
	}
	sites, err := readSites(s, node, file, g.assume...)
	if err != nil {
		return nil, fmt.Errorf("--sites %s: %w", g.Sites, err)
	}
	for _, text := range sites.notes {
		note(text)
	}
	outfile.Protect(file)
	return newPlanForEach(s, g.Each, sites)
}

// Show applies the values of --metric and --sort, which may be "".
func (p *Plan) Show(metrics []string, sort string) error {
	var errs []error
	for _, text := range metrics {
		name, err := p.define(text)
		if err == nil {
			err = p.highlight(name)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("--metric %s: %w", text, err))
		}
	}
	if sort != "" {
		if err := p.sortBy(sort); err != nil {
			errs = append(errs, fmt.Errorf("--sort %s: %w", sort, err))
		}
	}
	return errors.Join(errs...)
}
