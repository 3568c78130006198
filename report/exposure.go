package report

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/sim"
)

// adversaryMark precedes the name of an adversary, and is its shape in the picture.
const adversaryMark = "◆" + nbsp

// behaviours returns the behaviours of each node, or "" for an honest one.
func (r *Run) behaviours() []string {
	of := make([]string, len(r.mesh.Names))
	for _, a := range r.Adversaries {
		for _, n := range a.Nodes {
			of[n] = strings.TrimPrefix(of[n]+", "+strings.ReplaceAll(a.Behaviour, "_", " "), ", ")
		}
	}
	return of
}

// markedNames returns the names of all nodes, with adversaryMark before those of adversaries.
func (r *Run) markedNames() []string {
	names := slices.Clone(r.mesh.Names)
	for n, behaviour := range r.behaviours() {
		if behaviour != "" {
			names[n] = adversaryMark + names[n]
		}
	}
	return names
}

// knowsAdversaries reports false for a trace without its scenario: events don't say who is honest.
func (r *Run) knowsAdversaries() bool { return r.hasResult() || len(r.Adversaries) > 0 }

// judges is the noun for the nodes whose trust levels and decisions count.
func (r *Run) judges() string {
	if len(r.Adversaries) == 0 {
		return "node"
	}
	return "honest node"
}

// exposure describes how the running honest nodes rate adversaries and each other at the end.
type exposure struct {
	judges   []judge   // the running honest nodes, by name
	suspects []suspect // the adversaries, and the other nodes that an honest node downgraded or blocked
}

// judge is a running honest node with the number of peers that it trusts, which are counted
// as for trust.eclipse_ratio.
type judge struct {
	node             sim.NodeID
	adversaries, all int64
}

// suspect is the standing of one node with the honest nodes.
type suspect struct {
	node                  sim.NodeID
	behaviour             string // "" for an honest node
	trustedBy, blockedBy  []sim.NodeID
	downgrades            int64
	blockers              int64   // honest nodes that blocked it at any time
	firstBlock, lastBlock *change // nil if it was never blocked
}

func (r *Run) exposure() *exposure {
	behaviours, order := r.behaviours(), sorted(len(r.mesh.Names), func(a, b int) int { return r.Compare(r.mesh.Names[a], r.mesh.Names[b]) })
	all := r.histories(behaviours)
	x := &exposure{}
	for _, n := range order {
		j := judge{node: sim.NodeID(n)}
		if behaviours[n] != "" || !r.running(j.node) {
			continue
		}
		for peer := range all {
			switch s := &all[peer]; r.trust.peers.Level(j.node, sim.NodeID(peer)) {
			case blocked:
				s.blockedBy = append(s.blockedBy, j.node)
			case trusted:
				s.trustedBy = append(s.trustedBy, j.node)
				if behaviours[peer] != "" {
					j.adversaries, j.all = j.adversaries+1, j.all+1
				} else if r.running(sim.NodeID(peer)) {
					j.all++
				}
			}
		}
		x.judges = append(x.judges, j)
	}
	for _, n := range order {
		if s := all[n]; behaviours[n] != "" || s.downgrades > 0 {
			s.node, s.behaviour = sim.NodeID(n), behaviours[n]
			x.suspects = append(x.suspects, s)
		}
	}
	slices.SortStableFunc(x.suspects, compareSuspects)
	return x
}

// histories returns, for each node, its downgrades and blocks by honest nodes.
func (r *Run) histories(behaviours []string) []suspect {
	all := make([]suspect, len(behaviours))
	for _, o := range r.trust.order {
		if behaviours[o.node] == "" {
			all[o.peer].downgrades += o.times
		}
	}
	counted := map[pair]bool{}
	for i := range r.trust.changes {
		c := &r.trust.changes[i]
		if c.to != blocked || behaviours[c.a] != "" {
			continue
		}
		s := &all[c.b]
		s.firstBlock, s.lastBlock = cmp.Or(s.firstBlock, c), c
		if !counted[c.pair] {
			counted[c.pair] = true
			s.blockers++
		}
	}
	return all
}

// compareSuspects puts the worst outcomes first: the most trusted adversaries, and after all
// adversaries the most blocked honest nodes.
func compareSuspects(a, b suspect) int {
	switch {
	case a.behaviour != "" && b.behaviour != "":
		return cmp.Or(len(b.trustedBy)-len(a.trustedBy), len(a.blockedBy)-len(b.blockedBy))
	case a.behaviour == b.behaviour:
		return len(b.blockedBy) - len(a.blockedBy)
	}
	return len(b.behaviour) - len(a.behaviour)
}

// running reports whether a node is up at the end. A filtered trace may lack its start.
func (r *Run) running(n sim.NodeID) bool {
	up, seen := r.trust.up[n]
	return up || !seen && !r.hasResult()
}

// usesTrust reports whether any trust level or claim tells something about the run.
func (r *Run) usesTrust() bool { return len(r.trust.changes) > 0 || len(r.claims.counts) > 0 }

// leadsWithTrust reports whether trust is the subject of the run, rather than a detail of a
// run about message delivery.
func (r *Run) leadsWithTrust() bool {
	return r.usesTrust() && (len(r.Adversaries) > 0 || len(r.trust.order) > 0 || len(r.claims.counts) > 0 || r.traffic().Expected == 0)
}

// trustFindings returns the state of trust at the end in a few sentences, the most important first.
func (r *Run) trustFindings(x *exposure) []string {
	if len(x.judges) == 0 {
		return []string{"No " + r.judges() + " is running at the end."}
	}
	var victims []sim.NodeID
	for _, s := range x.suspects {
		if s.behaviour == "" && len(s.blockedBy) > 0 {
			victims = append(victims, s.node)
		}
	}
	blocks := "No " + r.judges() + " is blocked by another."
	if len(victims) > 0 {
		blocks = human.Plural(int64(len(victims)), r.judges()+" is", r.judges()+"s are") + " blocked by another: " + some(r.names(victims), 6) + "."
	}
	switch {
	case len(r.Adversaries) > 0:
		return append(r.adversaryFindings(x), blocks)
	case !r.knowsAdversaries():
		return []string{blocks, "The trace doesn't say which nodes are adversaries."}
	}
	var pairs int64
	for _, j := range x.judges {
		pairs += j.all
	}
	n := int64(len(x.judges))
	return []string{"Trusted at the end: " + outOf(pairs, n*(n-1)) + " ordered pairs of running nodes.", blocks, "The scenario has no adversaries."}
}

func (r *Run) adversaryFindings(x *exposure) []string {
	var adversaries, exposed, blocks, downgrades int64
	var first *change
	for _, s := range x.suspects {
		if s.behaviour == "" {
			continue
		}
		adversaries, blocks, downgrades = adversaries+1, blocks+int64(len(s.blockedBy)), downgrades+s.downgrades
		if len(s.blockedBy) > 0 {
			exposed++
		}
		if s.firstBlock != nil && (first == nil || s.firstBlock.t < first.t) {
			first = s.firstBlock
		}
	}
	var deceived []sim.NodeID
	worst := judge{all: 1}
	for _, j := range x.judges {
		if j.adversaries > 0 {
			deceived = append(deceived, j.node)
		}
		if j.adversaries*worst.all > worst.adversaries*j.all {
			worst = j
		}
	}
	judges := int64(len(x.judges))
	found := []string{"Adversaries blocked by an honest node at the end: " + outOf(exposed, adversaries) + ".", "No running honest node trusts an adversary."}
	if n := int64(len(deceived)); n == judges {
		found[1] = "Every running honest node still trusts an adversary."
	} else if n > 0 {
		found[1] = "Running honest nodes that still trust an adversary: " + outOf(n, judges) + " (" + some(r.names(deceived), 6) + ")."
	}
	if first != nil {
		found = append(found, r.mesh.Names[first.a]+" was the first to block an adversary, "+r.mesh.Names[first.b]+", at "+scale.Moment(first.t)+".",
			"The detection rate is "+percent(blocks, adversaries*judges)+" of all (honest node, adversary) pairs.")
	} else if downgrades > 0 {
		found = append(found, "Honest nodes downgraded an adversary "+human.Plural(downgrades, "time", "times")+", but never blocked one.")
	}
	if len(deceived) > 0 {
		found = append(found, r.mesh.Names[worst.node]+" has the largest fraction of adversaries among its trusted peers, "+outOf(worst.adversaries, worst.all)+".")
	}
	return found
}

// suspectTable says who blocked each suspect and when, and who still trusts it.
func (r *Run) suspectTable(x *exposure) *table {
	var rows []row
	names := r.markedNames()
	for _, s := range x.suspects {
		first, by, last := valued(float64(r.axis.end+1), "never"), "", valued(float64(r.axis.end+1), "–")
		if c := s.firstBlock; c != nil {
			first, last, by = valued(float64(c.t), scale.Moment(c.t)), valued(float64(s.lastBlock.t), scale.Moment(s.lastBlock.t)), r.mesh.Names[c.a]
			by += " (" + reasonText(c.reason) + ")"
		}
		aside := s.behaviour
		if aside == "" && r.knowsAdversaries() {
			aside = "honest"
		}
		rows = append(rows, row{Name: names[s.node], Aside: aside, Cells: []cell{
			number(int64(len(s.blockedBy))), number(int64(len(s.trustedBy))), {Text: some(r.names(s.trustedBy), 5)}, number(s.downgrades), first, last, {Text: by},
		}})
	}
	caption := "Nodes that lost trust"
	if len(r.Adversaries) > 0 {
		caption = "Adversaries, most trusted first, and honest nodes that lost trust"
	}
	caption += "; “Blocked by” and “Trusted by” count the " + human.Plural(int64(len(x.judges)), r.judges(), r.judges()+"s") + " running at the end"
	titles := []string{"Node", "Blocked by", "Trusted by", "Still trusting", "Downgrades", "First block", "Last block", "First blocker"}
	return newTable("suspects", caption, titles, rows)
}

// adversaryLevels counts, after each step, the pairs of an honest node and an adversary at each
// level. It reports false if there are none, or if not all changes were kept.
func (r *Run) adversaryLevels() (levels [blocked + 1]series, ok bool) {
	behaviours := r.behaviours()
	for i := range levels {
		levels[i] = make(series, r.axis.n)
	}
	count := func(c change) {
		if behaviours[c.a] == "" && behaviours[c.b] != "" {
			step := r.axis.at(clock.Time(c.t))
			levels[c.from][step]--
			levels[c.to][step]++
			ok = true
		}
	}
	for node, anchors := range r.mesh.Anchors {
		for _, peer := range anchors {
			count(change{pair: pair{sim.NodeID(node), peer}, to: trusted})
		}
	}
	for _, c := range r.trust.changes {
		count(c)
	}
	return levels, ok && len(r.trust.changes) < maxKept
}
