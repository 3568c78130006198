package observe

// Expectations may read the traffic at every instant, and a flow file can have thousands of entries. So from the first
// reading on, the sums of the entries are updated along with them. Runs that are read only at their end don't pay for that.

// totals holds the sums of the entries' tallies.
type totals struct {
	byClass []*tally     // by entry.class; element 0 is the sum of all entries
	none    *tally       // stays empty
	entries *TrafficPart // reviews the entries' own tallies
	edited  []int32      // the entries that have changed since their reviews were scheduled
}

// sumUp creates the totals. It leaves their lists of open work empty.
func (m *Metrics) sumUp() {
	m.totals = &totals{none: m.newTotal(), entries: &TrafficPart{metrics: m, entry: -1}}
	for range len(m.names) + 1 {
		m.totals.byClass = append(m.totals.byClass, m.newTotal())
	}
	for i := range m.entries {
		m.include(&m.entries[i])
	}
	for _, p := range m.ownParts {
		for _, t := range p.tallies {
			if t != nil {
				p.sum.include(t)
			}
		}
	}
}

func (m *Metrics) newTotal() *tally {
	t := m.newTally(new(Histogram), new(Histogram))
	t.isSum = true
	return t
}

// include adds an entry to the totals once it has a message.
func (m *Metrics) include(en *entry) {
	// A message of the warm-up is not counted as sent, but duplicates of its later segments count.
	if max(en.sent, en.expected, en.unsent, en.duplicates) <= 0 {
		return
	}
	en.sums = append(en.sums, m.totals.byClass[0])
	if en.class != 0 {
		en.sums = append(en.sums, m.totals.byClass[en.class])
	}
	for _, t := range en.sums {
		t.include(&en.tally)
		t.latency.merge(en.latency)
		t.roundTrip.merge(en.roundTrip)
	}
}

// include adds the counts of another tally.
func (t *tally) include(o *tally) {
	t.add(&o.counts)
	for i, n := range o.inTime {
		t.inTime[i] += n
	}
}

// updateTotals repeats a change of an entry's tally for the totals.
func (m *Metrics) updateTotals(entry int32, count func(*tally, *window)) {
	en := &m.entries[entry]
	for _, t := range en.sums {
		count(t, nil)
	}
	if en.sums == nil {
		m.include(en)
	}
	m.markEdited(entry)
}

// markEdited makes the next reading review an entry.
func (m *Metrics) markEdited(entry int32) {
	if en := &m.entries[entry]; !en.isEdited && m.totals != nil {
		en.isEdited = true
		m.totals.edited = append(m.totals.edited, entry)
	}
}
