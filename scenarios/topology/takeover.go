package topology

import (
	"maps"
	"slices"

	"meshsim/netmodel/graph"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// This file decides which parallel link takes over from a failed one, and expresses that as faults.

// remainingLinks returns the directions of a pair after some links have failed, or nil if the pair is cut.
// isInterrupted reports whether one of these links was in use.
func (m *Mesh) remainingLinks(pair LinkPair, failed []SingleLink) (links []MeshLink, isInterrupted bool) {
	if slices.Contains(failed, SingleLink{pair, 0}) {
		return nil, true
	}
	for _, e := range pair.directions() {
		rank := m.rankInUse(pair, e, failed)
		if rank < 0 {
			return nil, true
		}
		link := *m.Link(e.From, e.To)
		if rank > 0 {
			link.Link = m.parallel[e][rank].values
			isInterrupted = true
		}
		links = append(links, link)
	}
	return links, isInterrupted
}

// rankInUse returns the index of the parallel link that carries one direction of a pair after some have failed, or -1.
func (m *Mesh) rankInUse(pair LinkPair, e Ends, failed []SingleLink) int {
	hasFailed := func(l parallelLink) bool { return slices.Contains(failed, SingleLink{pair, l.number}) }
	if !hasFailed(m.parallel[e][0]) {
		return 0
	}
	return slices.IndexFunc(m.parallel[e], func(l parallelLink) bool {
		return !hasFailed(l) && m.worksEverywhere(SingleLink{pair, l.number})
	})
}

// NumberInUse returns the number of the parallel link that carries a direction, or 0 if there is only one link.
func (m *Mesh) NumberInUse(e Ends) int {
	if len(m.parallel[e]) == 0 {
		return 0
	}
	return m.parallel[e][0].number
}

// worksEverywhere reports whether a parallel link carries packets in all directions of its pair.
func (m *Mesh) worksEverywhere(link SingleLink) bool {
	return !slices.ContainsFunc(link.directions(), func(e Ends) bool {
		l := m.numbered(e, link.Number)
		return l == nil || (&MeshLink{Link: l.values}).LosesAll()
	})
}

// faultsOfPair returns the faults that stand for the failure of some links of a pair, or nil if none was in use.
func (m *Mesh) faultsOfPair(pair LinkPair, failed []SingleLink, at schema.Duration) []schema.Fault {
	links, isInterrupted := m.remainingLinks(pair, failed)
	if !isInterrupted {
		return nil
	}
	// Unlike link_down, a partition tells neither end.
	outage := schema.Fault{At: at, Kind: schema.Partition{Groups: [][]string{{m.NameOf(pair.From)}, {m.NameOf(pair.To)}}}}
	if links != nil {
		outage.Parallel = schema.FailedLink
	}
	faults := []schema.Fault{outage}
	for i := range links {
		l := &links[i]
		if set := ChangedValues(&m.Link(l.From, l.To).Link, &l.Link); set != (schema.LinkValues{}) {
			change := schema.LinkChange{Links: schema.LinkSet{m.LinkName(l)}, Set: set}
			faults = append(faults, schema.Fault{At: at, Kind: change, Parallel: schema.BackupLink})
		}
	}
	return faults
}

// TimedFaults returns the faults of a scenario, whose random choices are made, as its run has them. They have the times
// of effective.Timed, and those that a takeover repeats come last.
func (m *Mesh) TimedFaults(s *schema.Scenario) (faults []schema.Fault) {
	var repeated []schema.Fault
	for _, f := range s.Faults {
		f = effective.Timed(s, f)
		faults = append(faults, f)
		if f.Parallel == schema.BackupLink {
			repeated = append(repeated, m.repeatedAfter(f, s)...)
		}
	}
	return append(faults, repeated...)
}

// repeatedAfter returns the scenario's own changes to the links of a timed backup, since they affect all parallel links.
// They begin again, because the last to begin applies.
func (m *Mesh) repeatedAfter(backup schema.Fault, s *schema.Scenario) (faults []schema.Fault) {
	change, _ := backup.Kind.(schema.LinkChange)
	for _, own := range ChangesInEffect(s, backup.At, []schema.LinkChange{change}) {
		kind := own.Kind.(schema.LinkChange)
		kind.Links = m.sharedLinks(kind.Links, change.Links)
		if own.Parallel == "" && len(kind.Links) > 0 {
			name := backup.Name + "/" + own.Name
			faults = append(faults, schema.Fault{Name: name, Kind: kind, At: backup.At, Until: own.Until, Parallel: schema.BackupLink})
		}
	}
	return faults
}

// sharedLinks names the directions that two sets have in common.
func (m *Mesh) sharedLinks(a, b schema.LinkSet) (shared schema.LinkSet) {
	inA, _ := m.Resolve(a) // validation reports the problems
	inB, _ := m.Resolve(b)
	for _, e := range inB {
		if l := m.Link(e.From, e.To); l != nil && slices.Contains(inA, e) {
			shared = append(shared, m.LinkName(l))
		}
	}
	return shared
}

// AfterTakeover returns the mesh in which a parallel link has replaced a failed one, or nil if none can.
func (m *Mesh) AfterTakeover(failed SingleLink) *Mesh {
	links, _ := m.remainingLinks(failed.LinkPair, []SingleLink{failed})
	if links == nil {
		return nil
	}
	after := *m
	after.Links = slices.Clone(m.Links)
	after.parallel = maps.Clone(m.parallel)
	for _, l := range links {
		*after.Link(l.From, l.To) = l
		e := Ends{l.From, l.To}
		after.parallel[e] = m.parallel[e][m.rankInUse(failed.LinkPair, e, []SingleLink{failed}):]
	}
	return &after
}

// backups returns the pairs that survive the failure of any one of their parallel links. Each direction has the
// latency with which it is then left at worst.
func (m *Mesh) backups() (all []graph.Link) {
	for _, pair := range PairsOf(slices.Collect(maps.Keys(m.parallel))) {
		all = append(all, m.backupsOf(pair)...)
	}
	return all
}

func (m *Mesh) backupsOf(pair LinkPair) []graph.Link {
	backups := make([]graph.Link, len(pair.directions()))
	for _, failed := range m.singleLinks(pair) {
		links, isInterrupted := m.remainingLinks(pair, []SingleLink{failed})
		isWeak := slices.ContainsFunc(links, func(l MeshLink) bool { return l.Loss > graph.MaxBackupLoss })
		if links == nil || isInterrupted && isWeak {
			return nil
		}
		for i := range links {
			l := &links[i]
			latency, _ := m.LatencyModel(l) // validated
			backups[i] = graph.Link{From: int(l.From), To: int(l.To), Latency: max(backups[i].Latency, latency.Mean())}
		}
	}
	return backups
}
