package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/internal/human"
	"meshsim/sim"
)

// trustView is who holds whom as what, and how that came.
type trustView struct {
	Matrix *matrix // at the end
	Told   []told
	Met    string // who introduced whom
	Stages []stage
}

// told is one step of how a node lost the trust of others.
type told struct {
	happening
	Who, How, Believed, Did, Whom string
}

// stage is the matrix at a moment at which most of something had happened.
type stage struct {
	happening
	Matrix *matrix
}

var trustClasses = []string{"probing", "trusted", "blocked"}

func (r *Run) showsTrust() bool {
	return len(r.trust.changes) > 0 && len(r.mesh.Names) <= mostMatrix
}

func (r *Run) trustView() *trustView {
	if len(r.trust.changes) == 0 {
		return nil
	}
	v := &trustView{Told: r.told(), Met: r.introducers()}
	if !r.showsTrust() {
		return v
	}
	v.Matrix = r.trustAt(r.axis.end)
	v.Matrix.Label = "trust matrix at the end of the run"
	for _, s := range []struct {
		what string
		of   func(change) bool
	}{
		{"after 95\u00a0% of first contacts", func(c change) bool { return c.from == unknown && c.to == probing }},
		{"after 95\u00a0% of changes to trusted", func(c change) bool { return c.to == trusted }},
		{"after 95\u00a0% of changes to blocked", func(c change) bool { return c.to == blocked }},
	} {
		var when []time.Duration
		for _, c := range r.trust.changes {
			if s.of(c) {
				when = append(when, c.t)
			}
		}
		if len(when) > 0 {
			at := when[(len(when)-1)*95/100]
			m := r.trustAt(at).shrunk(150)
			m.Label = s.what
			v.Stages = append(v.Stages, stage{r.happens(at, s.what), m})
		}
	}
	slices.SortStableFunc(v.Stages, func(a, b stage) int { return cmp.Compare(a.t, b.t) })
	return v
}

func (r *Run) trustAt(t time.Duration) *matrix {
	levels, order := r.trust.levelsAt(t, r.mesh.Anchors), r.ordered()
	return newMatrix(r.mesh.Names, order, order, trustClasses, func(row, column sim.NodeID) string {
		if l := levels[pair{row, column}]; l != unknown {
			return l.String()
		}
		return ""
	})
}

// evidence is what convinced a node by itself, in words.
var evidence = map[string]string{
	"contradiction": "contradicted a known fact", "citation": "false citation", "equivocation": "equivocation",
}

// told lists who came to think less of whom and why, those of one mind together.
func (r *Run) told() []told {
	groups := map[string][]*opinion{}
	var order []string
	for _, o := range r.trust.order {
		slices.Sort(o.voices)
		key := fmt.Sprint(o.b, o.to, o.voices, o.own)
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], o)
	}
	var all []told
	for _, key := range order {
		of := groups[key]
		first := slices.MinFunc(of, func(a, b *opinion) int { return cmp.Compare(a.at, b.at) })
		var who []sim.NodeID
		for _, o := range of {
			who = append(who, o.a)
		}
		t := told{happening: r.happens(first.at, ""), Who: some(r.names(who), 12), Whom: r.mesh.Names[first.b], Did: "downgraded", Believed: some(r.names(first.voices), 6)}
		if first.to == blocked {
			t.Did = "blocked"
		}
		if first.own != "" {
			t.How = cmp.Or(evidence[first.own], strings.ReplaceAll(first.own, "_", " "))
		}
		all = append(all, t)
	}
	slices.SortStableFunc(all, func(a, b told) int { return cmp.Compare(a.t, b.t) })
	const most = 40
	return all[:min(most, len(all))]
}

// introducers says who made the introductions that moved trust; "" if there were none.
func (r *Run) introducers() string {
	made := r.trust.made
	who := slices.SortedFunc(maps.Keys(made), func(a, b sim.NodeID) int { return cmp.Or(cmp.Compare(made[b], made[a]), cmp.Compare(a, b)) })
	var parts []string
	var all int64
	for _, n := range who {
		parts = append(parts, r.mesh.Names[n]+" ("+human.Count(made[n])+")")
		all += made[n]
	}
	if all == 0 {
		return ""
	}
	return human.Plural(all, "introduction", "introductions") + " changed a trust level. Introducers: " + some(parts, 5) + "."
}
