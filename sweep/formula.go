package sweep

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/trace/metricdef"
	"meshsim/verdict/outage"
)

// definition matches NAME=FORMULA. Plans and journals record a formula under this whole text, so runs
// are repeated if it changes. The names of all other metrics have a dot.
var definition = regexp.MustCompile(`(?s)^\s*([A-Za-z_]\w{0,63})\s*=\s*([^=\s].*?)\s*$`)

// onRequest precedes the recorded name of a built-in metric that is not in a run's result, and is read like a formula.
const onRequest = "="

// metricPath matches names such as routing.convergence_ns and link('a', 'b').loss.
var metricPath = regexp.MustCompile(`^\w+(\.\w+|\([\w'", .-]*\))+$`)

// isReadable reports whether a text has the form of a single built-in metric.
func isReadable(text string) bool {
	return metricPath.MatchString(text) && strings.Contains(text, ".") || outage.IsName(text)
}

// require checks the name of a metric, and adds it if it is recorded only on request.
func (p *Plan) require(name string) error {
	unknown := p.checkMetric(name)
	if unknown == nil || !isReadable(name) || len(p.Points) == 0 {
		return unknown
	}
	err := p.record(name, formulaOf(name), onRequest+name)
	if err == nil || p.record(name, name+" ? 1 : 0", onRequest+name) == nil { // formulas can't be boolean
		return nil
	}
	if metricdef.OfName(name).Metrics != "" && strings.Contains(name, "(") { // the arguments may be wrong
		return err
	}
	return unknown
}

// formulaOf returns the expression that reads a metric. The name of a flow may need quotes there.
func formulaOf(name string) string {
	if flow, found := outage.FlowOf(name); found {
		return fmt.Sprintf("traffic.flows[%q].%s", flow, outage.Key)
	}
	return name
}

// matchDefinition returns the submatches of definition, or nil.
func matchDefinition(text string) []string {
	if !strings.Contains(text, "=") { // far quicker than the pattern
		return nil
	}
	return definition.FindStringSubmatch(text)
}

// nameOf returns the name of a recorded metric.
func nameOf(recorded string) string {
	if match := matchDefinition(recorded); match != nil {
		return match[1]
	}
	return strings.TrimPrefix(recorded, onRequest)
}

// define adds the metric that a text of the form NAME=FORMULA defines, and returns its name. It returns
// any other text unchanged. The plan of a merge accepts only the formulas that its shards recorded.
func (p *Plan) define(text string) (name string, err error) {
	match := definition.FindStringSubmatch(text)
	switch {
	case isReadable(text):
		return text, nil
	case match == nil && strings.ContainsAny(text, "=+*/(") && p.column(text) < 0:
		return "", errors.New("a formula needs a name of letters, digits and _; use NAME=FORMULA")
	case match == nil:
		return text, nil
	}
	name, formula := match[1], match[2]
	taken := slices.Concat(p.metrics.Names, p.Keys, []string{"seed", "verdict", "digest", "runs", passRate.name})
	switch {
	case p.definitionOf(name) == name+"="+formula:
		return name, nil
	case slices.ContainsFunc(taken, func(other string) bool { return strings.EqualFold(other, name) }):
		return "", fmt.Errorf("the name %s is already in use", name)
	}
	if err := p.record(name, formula, name+"="+formula); err != nil {
		return "", err
	}
	return name, nil
}

// record checks a formula at every point, and adds it to the recorded metrics under a key.
func (p *Plan) record(name, formula, key string) error {
	if p.Points[0].scenario == nil {
		return errors.New("the shards did not record this formula; pass the same --metric to each shard")
	}
	for i := range p.Points {
		if p.Points[i].failure.Kind == topology.PairFailure { // there are thousands, and their members have the same mesh
			continue
		}
		mesh, err := topology.New(p.Points[i].scenario)
		if err == nil {
			_, err = validate.CompileFormulas(p.Points[i].scenario, mesh, []string{formula})
		}
		if err != nil {
			return err
		}
	}
	p.addFormula(name, formula)
	p.recorded = append(slices.Clip(p.recorded), key)
	p.index.columns[name] = len(p.metrics.Names) - 1
	p.index.definitions[name] = key
	return nil
}

// Formulas returns the value of Options.Formulas for the runs that a caller passes to Collect.
func (p *Plan) Formulas() []string { return slices.Clone(p.formulas) }

// addFormula appends a formula to the metrics. Formulas are always the last ones.
func (p *Plan) addFormula(name, formula string) {
	p.metrics.Names = append(slices.Clip(p.metrics.Names), name)
	p.formulas = append(p.formulas, formula)
}
