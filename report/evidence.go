package report

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/sim"
)

// peerEvidence lists why honest nodes downgraded or blocked one peer, in order of time.
type peerEvidence struct {
	Peer   string
	Groups []evidenceGroup
}

// evidenceGroup describes the downgrades, or the blocks, of one peer for one reason.
type evidenceGroup struct {
	First, Last           happening
	Action, Count, Reason string
	Nodes, Voters         string
	Repeats               string // the number of changes, if a node made several
}

var reasonTexts = map[string]string{
	"contradiction": "contradicted a known fact", "citation": "false citation", "block": "blocked by the scenario",
	"warnings": "accusations by peers", "challenges": "challenges from peers", "proof": "convicted by its signed statements",
}

func reasonText(reason string) string {
	return cmp.Or(reasonTexts[reason], strings.ReplaceAll(reason, "_", " "))
}

// evidence groups the opinions of honest nodes by suspect, and then by reason and outcome.
func (r *Run) evidence(suspects []suspect) []peerEvidence {
	groups, order := map[charge][]*opinion{}, map[sim.NodeID][]charge{}
	behaviours, names := r.behaviours(), r.markedNames()
	for _, o := range r.trust.order {
		if behaviours[o.node] != "" {
			continue
		}
		if groups[o.charge] == nil {
			order[o.peer] = append(order[o.peer], o.charge)
		}
		groups[o.charge] = append(groups[o.charge], o)
	}
	var all []peerEvidence
	for _, s := range suspects {
		e := peerEvidence{Peer: names[s.node]}
		for _, c := range order[s.node] {
			e.Groups = append(e.Groups, r.evidenceGroup(groups[c]))
		}
		if len(e.Groups) > 0 {
			all = append(all, e)
		}
	}
	return all
}

// evidenceGroup summarises opinions with the same charge. The earliest must come first.
func (r *Run) evidenceGroup(opinions []*opinion) evidenceGroup {
	var nodes []sim.NodeID
	var last time.Duration
	var changes int64
	voters := map[sim.NodeID]bool{}
	for _, o := range opinions {
		nodes = append(nodes, o.node)
		last = max(last, o.last)
		changes += o.times
		for _, v := range o.voters {
			voters[v] = true
		}
	}
	earliest := opinions[0]
	g := evidenceGroup{
		First: r.happens(earliest.first, ""), Last: r.happens(last, ""),
		Action: "downgraded", Count: human.Plural(int64(len(nodes)), "node", "nodes"), Reason: reasonText(earliest.reason),
		Nodes: some(r.names(nodes), 12), Voters: some(r.names(slices.Sorted(maps.Keys(voters))), 6),
	}
	if earliest.blocks {
		g.Action = "blocked"
	}
	if changes > int64(len(nodes)) {
		g.Repeats = human.Count(changes) + " times"
	}
	return g
}

// blockMoments returns the first and the last block by an honest node, for the first few suspects.
func (r *Run) blockMoments() []happening {
	if len(r.trust.order) == 0 {
		return nil
	}
	const maxSuspects = 8
	var all []happening
	names := r.mesh.Names
	suspects := slices.DeleteFunc(r.exposure().suspects, func(s suspect) bool { return s.firstBlock == nil })
	for _, s := range suspects[:min(len(suspects), maxSuspects)] {
		first, last := s.firstBlock, s.lastBlock
		all = append(all, r.happens(first.t, names[first.a]+" is the first to block "+names[s.node]))
		if s.blockers > 1 {
			all = append(all, r.happens(last.t, names[last.a]+" is the last of "+human.Count(s.blockers)+" to block "+names[s.node]))
		}
	}
	return all
}
