package machine

import (
	"fmt"
	"iter"
	"reflect"
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// Lifetime is the mildest crash that erases a table.
type Lifetime trace.StateLoss

const (
	UntilCrash        = Lifetime(trace.LoseNothing)
	UntilStateLost    = Lifetime(trace.LoseState)
	UntilIdentityLost = Lifetime(trace.LoseIdentity)
	Forever           = UntilIdentityLost + 1
)

// State is the part of a table's entry that the machine maintains. Every entry type embeds it.
type State struct {
	machine *Machine
	node    sim.NodeID
	table   string
	key     any
	resets  int
	history [record.HistoryLength]*trace.Event // the latest last
}

func (s *State) state() *State { return s }

// stateOf returns the State that an entry embeds.
func stateOf(entry any) *State { return entry.(interface{ state() *State }).state() }

// Node returns the node that has the state.
func (s *State) Node() sim.NodeID { return s.node }

// Key returns the key of the entry.
func (s *State) Key() any { return s.key }

// Note adds an event to the history.
func (s *State) Note(e *trace.Event) {
	if last := len(s.history) - 1; e != nil && (s.history[last] == nil || s.history[last].Seq < e.Seq) {
		copy(s.history[:], s.history[1:])
		s.history[last] = e
	}
}

// Violation returns a finding about this state.
func (s *State) Violation(rule string, e *trace.Event, format string, args ...any) *record.Finding {
	f := record.Violation(rule, e, format, args...)
	key := keyText(s.machine.run, reflect.ValueOf(s.key))
	f.Subject = strings.TrimSpace(fmt.Sprintf("%s's %s %s", s.machine.run.Name(s.node), s.table, key))
	for _, past := range s.history {
		if past != nil {
			f.History = append(f.History, past)
		}
	}
	return f
}

// keyText formats a key, with ids in place of node numbers.
func keyText(run *record.Run, key reflect.Value) string {
	switch {
	case key.Type() == reflect.TypeFor[sim.NodeID]():
		return run.Name(sim.NodeID(key.Int()))
	case key.Kind() != reflect.Struct:
		return fmt.Sprint(key)
	}
	parts := make([]string, key.NumField())
	for i := range parts {
		parts[i] = keyText(run, key.Field(i))
	}
	return strings.Join(parts, ", ")
}

// Table holds an entry of type S for each node and key. S must embed [State]. A table with one entry
// per node has the key type struct{}.
type Table[K comparable, S any] struct {
	machine  *Machine
	name     string
	lifetime Lifetime
	init     func(*S, K)
	entries  map[place[K]]*S
	keys     map[sim.NodeID][]K // in order of creation
	started  map[sim.NodeID]*trace.Event
}

type place[K comparable] struct {
	node sim.NodeID
	key  K
}

// NewTable adds a table to a machine. Findings put its name between the node and the key, as in "n0's
// handshake with n1". init, if not nil, sets the initial values of a new or erased entry.
func NewTable[K comparable, S any](m *Machine, name string, lifetime Lifetime, init func(*S, K)) *Table[K, S] {
	if init == nil {
		init = func(*S, K) {}
	}
	t := &Table[K, S]{m, name, lifetime, init, map[place[K]]*S{}, map[sim.NodeID][]K{}, map[sim.NodeID]*trace.Event{}}
	m.tables = append(m.tables, t)
	return t
}

// At is like Peek, but also adds the current event to the entry's history.
func (t *Table[K, S]) At(node sim.NodeID, key K) *S {
	entry := t.Peek(node, key)
	stateOf(entry).Note(t.machine.current)
	return entry
}

// Peek returns an entry, which it creates if necessary.
func (t *Table[K, S]) Peek(node sim.NodeID, key K) *S {
	entry := t.Find(node, key)
	if entry == nil {
		entry = new(S)
		t.entries[place[K]{node, key}], t.keys[node] = entry, append(t.keys[node], key)
		s := stateOf(entry)
		*s = State{machine: t.machine, node: node, table: t.name, key: key}
		s.Note(t.started[node])
		t.init(entry, key)
	}
	return entry
}

// Find returns an entry, or nil if it was never created.
func (t *Table[K, S]) Find(node sim.NodeID, key K) *S { return t.entries[place[K]{node, key}] }

// Of iterates over a node's entries in order of creation, including those that were reset.
func (t *Table[K, S]) Of(node sim.NodeID) iter.Seq2[K, *S] {
	return func(yield func(K, *S) bool) {
		for _, key := range t.keys[node] {
			if !yield(key, t.Find(node, key)) {
				return
			}
		}
	}
}

// Reset returns an entry to its initial values and cancels its timers. It keeps the history.
func (t *Table[K, S]) Reset(node sim.NodeID, key K) {
	entry := t.At(node, key)
	kept := *stateOf(entry)
	kept.resets++
	var zero S
	*entry = zero
	*stateOf(entry) = kept
	t.init(entry, key)
}

func (t *Table[K, S]) restart(up *trace.Event) {
	if up.Lose == trace.NoLose {
		return
	}
	t.started[up.Node] = up
	for key, entry := range t.Of(up.Node) {
		if stateOf(entry).Note(up); Lifetime(up.Lose) >= t.lifetime {
			t.Reset(up.Node, key)
		}
	}
}
