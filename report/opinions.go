package report

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// trustView is who holds whom as what, and how that came.
type trustView struct {
	Matrix   *matrix // at the end
	Excerpt  bool    // the mesh is too large, so Matrix has only some nodes and ignores the slider
	Evidence []peerEvidence
	Omitted  int    // peers after those of Evidence
	Met      string // who introduced whom
	Stages   []stage
}

// stage is the matrix at a moment at which most of something had happened.
type stage struct {
	happening
	Matrix *matrix
}

// caption says which part of the matrix is shown.
func (v *trustView) caption() string {
	switch {
	case !v.Excerpt:
		return "Trust levels"
	case v.Matrix == nil:
		return "The network is too large for a matrix."
	}
	return "The network is too large for the whole matrix. The columns are the first nodes of the table above. " +
		"Each row shows how one node rates them at the end; the nodes that trust the most adversaries come first."
}

var trustClasses = []string{"probing", "trusted", "blocked"}

func (r *Run) showsTrust() bool {
	return len(r.trust.changes) > 0 && len(r.mesh.Names) <= mostMatrix
}

func (r *Run) trustView(x *exposure) *trustView {
	if len(r.trust.changes) == 0 {
		return nil
	}
	v := &trustView{Evidence: r.evidence(x.suspects), Met: r.introducers()}
	if len(v.Evidence) > mostRows {
		v.Evidence, v.Omitted = v.Evidence[:mostRows], len(v.Evidence)-mostRows
	}
	rows, columns := r.trustOrder(), r.trustOrder()
	if v.Excerpt = !r.showsTrust(); v.Excerpt {
		if rows, columns = x.excerpt(); len(rows) == 0 || len(columns) == 0 {
			return v
		}
	}
	v.Matrix = r.trustMatrix(rows, columns, r.trust.peers.Level)
	v.Matrix.Label = "trust matrix at the end of the run"
	if v.Excerpt {
		return v
	}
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
	levels, order := r.trust.levelsAt(t, r.mesh.Anchors), r.trustOrder()
	return r.trustMatrix(order, order, func(row, column sim.NodeID) trace.Trust { return levels[pair{row, column}] })
}

// trustMatrix draws levels, with a frame around the columns of adversaries, which must come first.
func (r *Run) trustMatrix(rows, columns []sim.NodeID, level func(row, column sim.NodeID) trace.Trust) *matrix {
	m := newMatrix(r.markedNames(), rows, columns, trustClasses, func(row, column sim.NodeID) string {
		if l := level(row, column); l != unknown {
			return l.String()
		}
		return ""
	})
	behaviours := r.behaviours()
	for _, n := range columns {
		if behaviours[n] != "" {
			m.Framed += m.Cell
		}
	}
	return m
}

// trustOrder lists the adversaries first, so that they stay in view when a matrix scrolls.
func (r *Run) trustOrder() []sim.NodeID {
	var adversaries, honest []sim.NodeID
	behaviours := r.behaviours()
	for _, n := range r.ordered() {
		if behaviours[n] != "" {
			adversaries = append(adversaries, n)
		} else {
			honest = append(honest, n)
		}
	}
	return append(adversaries, honest...)
}

// excerpt selects the part of a large matrix that matters most: the first suspects as columns,
// and as rows the honest nodes that trust the most adversaries.
func (x *exposure) excerpt() (rows, columns []sim.NodeID) {
	const maxSide = 40
	judges := slices.Clone(x.judges)
	slices.SortStableFunc(judges, func(a, b judge) int { return cmp.Compare(b.adversaries, a.adversaries) })
	for _, j := range judges[:min(len(judges), maxSide)] {
		rows = append(rows, j.node)
	}
	for _, s := range x.suspects[:min(len(x.suspects), maxSide)] {
		columns = append(columns, s.node)
	}
	return rows, columns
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
