package observe

import "meshsim/clock"

// Expectations may read the traffic at every instant, and a flow file can have thousands of entries. So from the first
// reading on, the sums of the entries are updated along with them, and a reading visits only the aged entries:
// those with open work that may be overdue or late. Runs that are read only at their end pay for neither.

// totals holds the sums of the entries' tallies, and when each entry ages.
type totals struct {
	byClass []*tally // by entry.class; element 0 is the sum of all entries
	none    *tally   // stays empty
	ages    minTree  // by entry; see Metrics.agesAt
	edited  []int32  // the entries whose time in ages is out of date
}

// sumUp creates the totals. It leaves their lists of open work empty.
func (m *Metrics) sumUp() {
	m.totals = &totals{none: m.newTotal()}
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

func (m *Metrics) newTotal() *tally { return m.newTally(new(Histogram), new(Histogram)) }

// include adds an entry to the totals once it has a message.
func (m *Metrics) include(en *entry) {
	// A message of the warm-up is not counted as sent, but duplicates of its later segments count.
	en.isIncluded = max(en.sent, en.expected, en.unsent, en.duplicates) > 0
	m.eachTotal(en, func(t *tally, _ *window) {
		t.include(&en.tally)
		t.latency.merge(en.latency)
		t.roundTrip.merge(en.roundTrip)
	})
}

// include adds the counts of another tally.
func (t *tally) include(o *tally) {
	t.add(&o.counts)
	for i, n := range o.inTime {
		t.inTime[i] += n
	}
}

// eachTotal calls count with the totals that include an entry.
func (m *Metrics) eachTotal(en *entry, count func(*tally, *window)) {
	if !en.isIncluded {
		return
	}
	count(m.totals.byClass[0], nil)
	if en.class != 0 {
		count(m.totals.byClass[en.class], nil)
	}
}

// updateTotals repeats a change of an entry's tally for the totals.
func (m *Metrics) updateTotals(entry int32, count func(*tally, *window)) {
	if en := &m.entries[entry]; en.isIncluded {
		m.eachTotal(en, count)
	} else {
		m.include(en)
	}
	m.markEdited(entry)
}

func (m *Metrics) markEdited(entry int32) {
	if en := &m.entries[entry]; !en.isEdited {
		en.isEdited = true
		m.totals.edited = append(m.totals.edited, entry)
	}
}

// agesAt returns a lower bound on when time alone may change the numbers of an entry, or clock.Never. Until then, all of
// its open work is undecided and in time. The bound holds until the next edit, because unloaded delays never fall.
func (m *Metrics) agesAt(en *entry) clock.Time {
	began := min(en.moving.oldest(), en.tally.held.oldest(), en.asking.oldest())
	next := m.nextTimeout(en)
	switch {
	case began == clock.Never:
		return next
	case m.ended: // the end of a run excuses less
		return 0
	case en.lastOpening >= 0: // see nextOverdue
		began = min(began, en.lastOpening)
	}
	grace := en.unloadedDelay()
	if m.cfg.Outages != nil {
		grace = en.uninterrupted.unloadedDelay()
	}
	if en.Deadline != 0 {
		grace = min(grace, en.Deadline)
	}
	return min(next, began.Add(grace+1))
}

// nextAged returns the first entry from an index on that ages before a time, or −1.
func (m *Metrics) nextAged(from int32, before clock.Time) int32 {
	t := m.totals
	for _, i := range t.edited {
		m.entries[i].isEdited = false
		t.ages.set(int(i), m.agesAt(&m.entries[i]))
	}
	t.edited = t.edited[:0]
	return int32(t.ages.next(int(from), before))
}

// aged yields the indexes of the entries that have aged by now.
func (m *Metrics) aged(yield func(int32) bool) {
	for i := m.nextAged(0, m.now+1); i >= 0; i = m.nextAged(i+1, m.now+1) {
		if !yield(i) {
			return
		}
	}
}

// minTree is a segment tree of times, which are clock.Never until they are set. The second half holds the times,
// and each other element i > 0 is the minimum of elements 2i and 2i + 1.
type minTree []clock.Time

func (t *minTree) set(index int, at clock.Time) {
	for index >= len(*t)/2 {
		t.grow()
	}
	tree, i := *t, len(*t)/2+index
	for ; i > 0 && tree[i] != at; i /= 2 {
		tree[i] = at
		at = min(at, tree[i^1])
	}
}

// grow doubles the number of times.
func (t *minTree) grow() {
	times := (*t)[len(*t)/2:]
	*t = make(minTree, max(4*len(times), 2))
	for i := range *t {
		(*t)[i] = clock.Never
	}
	for i, at := range times {
		t.set(i, at)
	}
}

// next returns the first index, starting at from, whose time is before a limit, or −1.
func (t minTree) next(from int, limit clock.Time) int {
	size := len(t) / 2
	if from >= size || t[1] >= limit {
		return -1
	}
	i := size + from
	for t[i] >= limit {
		for i%2 == 1 {
			i /= 2
		}
		if i == 0 {
			return -1
		}
		i++
	}
	for i < size {
		i *= 2
		if t[i] >= limit {
			i++
		}
	}
	return i - size
}
