package sweep

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/validate"
	"meshsim/scenarios/schema"
)

// definition matches NAME=FORMULA. Plans and journals record a formula under this whole text, so runs
// are repeated if it changes. The names of all other metrics have a dot.
var definition = regexp.MustCompile(`(?s)^\s*([A-Za-z_]\w{0,63})\s*=\s*([^=\s].*?)\s*$`)

// nameOf returns the name of a recorded metric.
func nameOf(recorded string) string {
	if match := definition.FindStringSubmatch(recorded); match != nil {
		return match[1]
	}
	return recorded
}

// Define adds the metric that a text of the form NAME=FORMULA defines, and returns its name. It returns
// any other text unchanged. The plan of a merge accepts only the formulas that its shards recorded.
func (p *Plan) Define(text string) (name string, err error) {
	match := definition.FindStringSubmatch(text)
	switch {
	case match == nil && strings.ContainsAny(text, "=+*/(") && !slices.Contains(p.metrics.Names, text):
		return "", errors.New("a formula needs a name of letters, digits and _; use NAME=FORMULA")
	case match == nil:
		return text, nil
	}
	name, formula := match[1], match[2]
	taken := slices.Concat(p.metrics.Names, p.Keys, []string{"seed", "verdict", "digest", "runs", passRate.name})
	switch {
	case slices.Contains(p.recorded, name+"="+formula):
		return name, nil
	case slices.ContainsFunc(taken, func(other string) bool { return strings.EqualFold(other, name) }):
		return "", fmt.Errorf("the name %s is already in use", name)
	case p.Points[0].scenario == nil:
		return "", errors.New("the shards did not record this formula; pass the same --metric to each shard")
	}
	for i := range p.Points {
		mesh, err := p.Points[i].scenario.Mesh()
		if err == nil {
			_, err = validate.CompileFormulas((*schema.Scenario)(p.Points[i].scenario), mesh, []string{formula})
		}
		if err != nil {
			return "", err
		}
	}
	p.addFormula(name, formula)
	p.recorded = append(slices.Clip(p.recorded), name+"="+formula)
	return name, nil
}

// addFormula appends a formula to the metrics. Formulas are always the last ones.
func (p *Plan) addFormula(name, formula string) {
	p.metrics.Names = append(slices.Clip(p.metrics.Names), name)
	p.formulas = append(p.formulas, formula)
}
