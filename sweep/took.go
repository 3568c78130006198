package sweep

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

// maxSlug limits the part of an expectation's name in that of its metric, which also names a file.
const maxSlug = 48

var slugWord = regexp.MustCompile(`[a-z0-9]+`)

// tookNames names the metrics of one scenario's timed expectations. It counts the uses of each name.
type tookNames map[string]int

// next returns the metric of the next expectation. Only namesakes depend on their order.
func (seen tookNames) next(name string) string {
	slug := strings.Join(slugWord.FindAllString(strings.ToLower(name), -1), "_")
	slug = slug[:min(len(slug), maxSlug)]
	if strings.ReplaceAll(slug, "_", " ") != name { // "x < 1" and "x > 1" must differ
		slug += fmt.Sprintf("_%08x", crc32.ChecksumIEEE([]byte(name)))
	}
	seen[slug]++
	if n := seen[slug]; n > 1 {
		slug += fmt.Sprintf(".%d", n)
	}
	return metricdef.Took(slug)
}

// addTimes adds a metric for each timed expectation of any point.
func (p *Plan) addTimes() {
	for _, point := range p.Points {
		names := tookNames{}
		for _, x := range point.scenario.Expects {
			condition := cmp.Or(x.Eventually, x.Within, x.Settles)
			if condition == "" {
				continue
			}
			if name := names.next(cmp.Or(x.Name, condition)); !slices.Contains(p.metrics.Names, name) {
				p.metrics.Names = append(p.metrics.Names, name)
			}
		}
	}
}

// setTimes records the times of the expectations that passed. The others have no value.
func (p *Plan) setTimes(run *Run, results []expect.Result) {
	names := tookNames{}
	for _, e := range results {
		waits := e.Form == expect.Eventually || e.Form == expect.Within || e.Form == expect.Settles
		if !waits {
			continue
		}
		column := p.column(names.next(e.Name))
		if column < 0 || e.Verdict != expect.Passed {
			continue
		}
		run.Values[column] = float64(e.TookNS)
		if e.TookAtLeast {
			run.bounded = append(run.bounded, p.metrics.Names[column])
		}
	}
}

// slowestNotes names the run in which each timed expectation or outage of the table took longest, which a mean would hide.
func (r *Results) slowestNotes() (notes []string) {
	if len(r.Plan.Keys) == 0 { // Spread shows the maximum of a single point
		return nil
	}
	for _, m := range r.leadingMetrics() {
		if !metricdef.IsTook(m.name) && !outage.IsName(m.name) {
			continue
		}
		longest, note, untimed := 0.0, "", 0
		for _, p := range r.Points {
			for i, run := range p.Runs {
				switch took, known := m.value(run); {
				case !known:
					untimed++
				case took > longest:
					longest, note = took, r.describeTime(m, p.Values, p.Seeds[i], run)
				}
			}
		}
		if note == "" {
			continue
		}
		notes = append(notes, note)
		if untimed > 0 {
			notes = append(notes, "That omits "+human.PlainPlural(untimed, "run", "runs")+" without a time, as when the expectation fails.")
		}
	}
	return notes
}

func (r *Results) describeTime(m metric, values []any, seed sim.Seed, run *Run) string {
	took, _ := m.value(run)
	text := m.format(took)
	if m.isLowerBound(r.anyRun(m.isCensored)) { // any bound may hide a longer time
		text = "at least " + text
	}
	text += fmt.Sprintf(", with seed %d", seed)
	for k, key := range r.Plan.Keys {
		text += ", " + diagnostic.OneLine(key+" = "+valueLabel(values[k]))
	}
	return fmt.Sprintf("The longest %s is %s.", m.name, text)
}
