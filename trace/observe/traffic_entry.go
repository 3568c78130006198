package observe

import (
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// TrafficEntry is a traffic entry whose messages count.
type TrafficEntry struct {
	Name string

	// Rows is the number of rows of its flow file; 0: it has none. See Flow.File.
	Rows int

	Deadline        time.Duration // for the delivery of a message, or the answer to a request; 0: none
	Request, Answer string        // message types; "": it sends no requests
}

// entry is the state of a traffic entry.
type entry struct {
	tally
	TrafficEntry

	class int32 // 1 + index in Metrics.names; 0: it has none
	asked requestList

	pathDelay
	uninterrupted pathDelay  // without transmissions during MetricsConfig.Outages; unused if that is nil
	lastOpening   clock.Time // when a message last had to wait for its session to open; −1 if none did

	inSessions ageList // the open messages that sessions hold
	held       bool    // a fault held one of its messages at the end of the run

	isEdited bool // it is in totals.edited
}

// pathDelay has two maxima whose product bounds the delay of an envelope that never waits.
type pathDelay struct {
	longestPath int           // links
	longestHop  time.Duration // from the start of a transmission to its arrival
}

// noteHop records a transmission that no fault delayed, and that completes a path of so
// many links. It reports whether a maximum rose.
func (e *pathDelay) noteHop(links int, took time.Duration) bool {
	if links <= e.longestPath && took <= e.longestHop {
		return false
	}
	e.longestPath, e.longestHop = max(e.longestPath, links), max(e.longestHop, took)
	return true
}

// in reports whether an entry belongs to a class; all belong to class 0.
func (e *entry) in(class int32) bool { return class == 0 || e.class == class }

// messageDeadline returns the deadline for deliveries, or 0. That of an entry with requests
// applies to the answers instead.
func (e *entry) messageDeadline() time.Duration {
	if e.Request != "" {
		return 0
	}
	return e.Deadline
}

// entryOf returns the index of the entry that a flow belongs to, and creates it if
// needed. Consecutive messages often have the same flow, and rows the same file.
func (m *Metrics) entryOf(f trace.Flow) int32 {
	if f.IsRow && m.rowEntry >= 0 {
		return m.rowEntry
	}
	if f == m.lastFlow {
		return m.lastEntry
	}
	at, known := m.entryAt[f]
	if !known {
		at = m.newEntry(f)
	}
	m.lastFlow, m.lastEntry = f, at
	return at
}

// newEntry returns the index of the entry for a flow that has not occurred yet. Rows that
// belong to no entry of the configuration share one without a name, per class.
func (m *Metrics) newEntry(f trace.Flow) int32 {
	class, named, files := m.classOf[f], f, int32(0)
	if f.IsRow {
		named.Name = "of class " + strconv.Itoa(int(class))
		row, _ := strconv.Atoi(f.Name)
		for i := range m.entries {
			if files == f.File && row < m.entries[i].Rows {
				named = trace.Flow{Name: m.entries[i].Name}
			}
			if m.entries[i].Rows > 0 {
				files++
			}
		}
	}
	at, known := m.entryAt[named]
	if !known {
		e := TrafficEntry{Name: named.Name}
		if f.IsRow {
			e.Name = ""
		}
		at = m.addEntry(e)
		m.entries[at].class, m.entryAt[named] = class, at
	}
	if f.IsRow && (files == 1 || files == 0 && len(m.classOf) == 0) {
		m.rowEntry = at
	}
	m.entryAt[f] = at
	return at
}

func (m *Metrics) addEntry(e TrafficEntry) int32 {
	at := int32(len(m.entries))
	m.entries = append(m.entries, entry{
		tally:        tally{latency: new(Histogram), roundTrip: new(Histogram), inTime: make([]int64, len(m.limits))},
		TrafficEntry: e, lastOpening: -1, asked: requestList{oldest: -1, cursor: -1, due: -1},
	})
	return at
}

// messageTotals returns traffic.sent and traffic.delivered.
func (m *Metrics) messageTotals() (sent, delivered int64) {
	m.track()
	all := m.totals.byClass[0]
	return all.sent, all.delivered
}
