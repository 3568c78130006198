package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
)

// Merge makes one sweep of its shards, each in a folder of its own, as if one machine had
// run all seeds. The result goes to another folder, where the sweep can go on.
//
// The shards may be of an older release, if all are of the same. The result is then labelled
// with that release, and the metrics that it did not record have no value.
func Merge(folders []string, out string) (*Results, error) {
	var whole *Plan
	var first string
	owners := map[int][]string{}
	total := 0
	runs := map[runKey]*Run{}
	var own []run.Notice
	var problems []error
	for _, folder := range folders {
		if same(folder, out) {
			return nil, fmt.Errorf("%s: can't be both a shard and the output folder", folder)
		}
		p, part, err := loadPlan(folder)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		if whole == nil {
			whole, first, total = p, folder, part.Total
		} else if difference := whole.differs(p); difference != "" || part.Total != total {
			if difference == "" {
				difference = fmt.Sprintf("%d shards instead of %d", part.Total, total)
			}
			problems = append(problems, fmt.Errorf("%s: belongs to a different sweep than %s: it has %s", folder, first, difference))
			continue
		}
		owners[part.Index] = append(owners[part.Index], folder)
		found, _, err := readJournal(folder, p)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		if missing := p.unfinished(found, part); missing > 0 {
			problems = append(problems, fmt.Errorf("%s: shard %v is missing %d runs; run it again to resume", folder, part, missing))
		}
		maps.Copy(runs, found)
		warnings, err := readOwnWarnings(folder)
		own, problems = append(own, tally.WithoutKinds(warnings, own)...), append(problems, err)
	}
	if err := errors.Join(append(problems, complete(owners, total))...); err != nil {
		return nil, err
	}
	r, err := whole.keepMerged(runs, out)
	if err != nil {
		return r, err
	}
	if whole.candidate != "" {
		r.baseline, r.baselineErr = mergeBaselines(folders, out)
	}
	return r, r.AddWarnings(out, own...)
}

// unfinished counts the runs that a shard still has to do.
func (p *Plan) unfinished(runs map[runKey]*Run, part shard.Shard) (n int) {
	for task := range len(p.Points) * p.Seeds.Count() {
		if key, mine := p.task(task, part); mine && runs[key] == nil {
			n++
		}
	}
	return n
}

// complete names shards that are missing, and those that are there more than once.
func complete(owners map[int][]string, total int) error {
	var problems []error
	var missing []string
	for i := range total {
		switch of := owners[i]; len(of) {
		case 0:
			missing = append(missing, shard.Shard{Index: i, Total: total}.String())
		case 1:
		default:
			problems = append(problems, fmt.Errorf("shard %d/%d was given %d times: %s", i, total, len(of), strings.Join(of, ", ")))
		}
	}
	if len(missing) > 0 {
		problems = append(problems, fmt.Errorf("missing: shard %s", strings.Join(missing, ", ")))
	}
	return errors.Join(problems...)
}

// differs says in which way another plan is not the same; "" if it is.
func (p *Plan) differs(q *Plan) string {
	ids := func(p *Plan) (all []string) {
		for i := range p.Points {
			all = append(all, p.Points[i].ID)
		}
		return all
	}
	switch {
	case p.release != q.release:
		return fmt.Sprintf("runs from %v instead of %v; releases can't be mixed", q.release, p.release)
	case !slices.Equal(p.Keys, q.Keys):
		return "different varied keys: " + strings.Join(q.Keys, ", ")
	case !slices.Equal(ids(p), ids(q)):
		return "a different scenario or different values"
	case !slices.EqualFunc(p.Points, q.Points, func(a, b Point) bool { return slices.Equal(a.allowed, b.allowed) }):
		return "a different allow_warnings; run the older shard again, which reuses its runs"
	case p.Seeds != q.Seeds:
		return "seeds " + q.Seeds.String() + " instead of " + p.Seeds.String()
	case !reflect.DeepEqual(p.Stop, q.Stop):
		return "a different stop_when"
	case !slices.Equal(p.formulas, q.formulas):
		return "different formulas; pass the same --metric flags, in the same order, to each shard"
	case !slices.Equal(p.recorded, q.recorded):
		changed := append(without(q.recorded, p.recorded), without(p.recorded, q.recorded)...)
		return fmt.Sprintf("a different list of metrics (%s); releases can't be mixed", cmp.Or(strings.Join(changed, ", "), "in a different order"))
	}
	return ""
}

// keepMerged writes plan and runs to a folder, which may have some of them already.
func (p *Plan) keepMerged(runs map[runKey]*Run, folder string) (*Results, error) {
	release, err := p.claim(folder, shard.Shard{})
	if err != nil {
		return nil, err
	}
	defer release()
	there, _, err := readJournal(folder, p)
	if err != nil {
		return nil, err
	}
	j, err := openJournal(folder, p, transition{})
	if err != nil {
		return nil, err
	}
	for task := range len(p.Points) * p.Seeds.Count() {
		key, _ := p.task(task, shard.Shard{})
		if !runs[key].equal(there[key]) || !slices.Equal(runs[key].allowed, there[key].allowed) {
			err = errors.Join(err, j.add(key, runs[key]))
		}
	}
	return p.results(runs, shard.Shard{}), errors.Join(err, j.close())
}

func same(a, b string) bool {
	x, err := os.Stat(a)
	y, err2 := os.Stat(b)
	return err == nil && err2 == nil && os.SameFile(x, y)
}
