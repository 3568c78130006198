package sweep

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
)

// entry is a [[traffic]] or [[expect]] table of a stored scenario.
type entry struct {
	name     string
	numbered bool           // the name is that of an unnamed flow at this position
	keys     map[string]any // all but the name
}

func (s source) entries(key string) (all []entry) {
	scenario, _, _, _ := schema.ParseTOML(s.TOML)
	tables, _ := scenario[key].([]map[string]any)
	for i, t := range tables {
		name := cmp.Or(t["name"], t[expect.Always], t[expect.Eventually], t[expect.Stays],
			t[expect.Within], t[expect.Settles], t[expect.AtEnd])
		delete(t, "name")
		all = append(all, entry{fmt.Sprint(name), key == "traffic" && name == fmt.Sprint("t", i+1), t})
	}
	return all
}

func sameName(a, b entry) bool       { return a.name == b.name }
func sameChosenName(a, b entry) bool { return sameName(a, b) && !a.numbered }
func sameKeys(a, b entry) bool       { return reflect.DeepEqual(a.keys, b.keys) }

func sameEnds(a, b entry) bool {
	differs := func(key string) bool { return !reflect.DeepEqual(a.keys[key], b.keys[key]) }
	return !slices.ContainsFunc([]string{"kind", "from", "to", "file"}, differs)
}

// laterNames pairs entries by one rule after another, and maps their earlier names to their later ones.
// Within a rule, namesakes go first.
func laterNames(was, now []entry, rules ...func(a, b entry) bool) map[string]string {
	names, taken := map[string]string{}, map[string]bool{}
	for _, matches := range rules {
		for _, namesakes := range []bool{true, false} {
			for _, a := range was {
				if names[a.name] != "" {
					continue
				}
				i := slices.IndexFunc(now, func(b entry) bool { return sameName(a, b) == namesakes && !taken[b.name] && matches(a, b) })
				if i >= 0 {
					names[a.name], taken[now[i].name] = now[i].name, true
				}
			}
		}
	}
	for _, a := range was {
		if names[a.name] == "" && taken[a.name] {
			names[a.name] = "former " + a.name
		}
	}
	return names
}

func laterFlows(was, now source) map[string]string {
	return laterNames(was.entries("traffic"), now.entries("traffic"), sameChosenName, sameKeys, sameEnds, sameName)
}

// alignNames gives the first sweep's flows and expectations the names that they have in the second.
// The metrics that were asked for keep a name that the second sweep lacks, and so become gaps.
func (d *FolderDiff) alignNames(before *Results, after *Plan, asked []string) {
	p := before.Plan
	if p.several != nil || after.several != nil { // their scenarios share the columns; see compareSources
		return
	}
	earlier, later := p.sources()[0], after.sources()[0]
	renamed := map[string]string{} // metrics and checks
	for was, now := range laterNames(earlier.entries("expect"), later.entries("expect"), sameName, sameKeys) {
		renamed[tookNames{}.next(was)] = tookNames{}.next(now)
		renamed[fmt.Sprintf("expectation %q", was)] = fmt.Sprintf("expectation %q", now)
	}
	flows := laterFlows(earlier, later)
	sorted := slices.Sorted(slices.Values(p.metrics.Names))
	for _, was := range p.Flows {
		now := cmp.Or(flows[was], was)
		if now == was {
			continue
		}
		d.addNote("the first sweep's flow %s is called %s here", was, now)
		prefix := "traffic.flows." + was + "."
		first, _ := slices.BinarySearch(sorted, prefix)
		for _, name := range sorted[first:] {
			rest, ofFlow := strings.CutPrefix(name, prefix)
			if !ofFlow {
				break
			}
			renamed[name] = "traffic.flows." + now + "." + rest
		}
	}
	for _, name := range without(asked, after.metrics.Names) {
		delete(renamed, name)
	}
	rename := func(names []string) (later []string) {
		for _, name := range names {
			later = append(later, cmp.Or(renamed[name], name))
		}
		return later
	}
	p.metrics.Names, p.recorded, p.requested = rename(p.metrics.Names), rename(p.recorded), rename(p.requested)
	p.reindex()
	for _, point := range before.Points {
		for i, run := range point.Runs {
			own := *run // equal points share their runs
			own.unmet, own.bounded = rename(run.unmet), rename(run.bounded)
			slices.Sort(own.bounded)
			point.Runs[i] = &own
		}
	}
}
