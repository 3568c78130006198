// Package datagram tracks the datagrams that links have duplicated.
//
// A router drops each further copy of an envelope. An IP network delivers a link's duplicate, and code that uses
// sockets must cope with it. So each node lets one such repeat of a datagram pass. The repeat has the same path as the
// copy that the node accepted first, which distinguishes it from the copies that a flood makes.
package datagram

import (
	"slices"

	"meshsim/sim"
)

// The message types of datagrams.
const (
	OfHost    = "UDP"
	OfProgram = "DATAGRAM" // sent by meshaio.py
)

// generation is the least number of datagrams that a Log remembers.
const generation = 1 << 16

// Log remembers some datagrams, usually the duplicated ones, by the hashes of their ids.
type Log struct {
	types         []string
	recent, older map[uint64][]visit
	anyRefusal    bool
	anyRepeat     bool
}

// visit is what a node has done with a tracked datagram.
type visit struct {
	node     sim.NodeID
	hops     []sim.NodeID // of the copy that it accepted first
	repeated bool
}

// NewLog returns a log for datagrams of these types.
func NewLog(types ...string) *Log { return &Log{types: types} }

// Track adds an envelope to the log if it is a datagram. Messages of the scenario's traffic have a flow, and are no datagrams.
func (l *Log) Track(id uint64, typ, flow string) {
	if flow != "" || !slices.Contains(l.types, typ) || l.generationOf(id) != nil {
		return
	}
	if l.recent == nil || len(l.recent) == generation {
		l.recent, l.older = map[uint64][]visit{}, l.recent
	}
	l.recent[id] = nil
}

// Accepted notes the hops of a copy that a node has accepted, unless it has accepted an earlier one.
func (l *Log) Accepted(id uint64, node sim.NodeID, hops []sim.NodeID) {
	if v := l.visitOf(id, node); v != nil && v.hops == nil {
		v.hops = slices.Clone(hops)
	}
}

// IsRepeat reports whether a further copy is a link's duplicate of the one that the node has accepted.
func (l *Log) IsRepeat(id uint64, node sim.NodeID, hops []sim.NodeID) bool {
	v := l.visitOf(id, node)
	return v != nil && !v.repeated && slices.Equal(v.hops, hops)
}

// Repeat notes that a node processes an envelope again. It reports whether that is the one repeat of a tracked datagram.
// A restart doesn't allow another.
func (l *Log) Repeat(id uint64, node sim.NodeID) bool {
	v := l.visitOf(id, node)
	if v == nil || v.repeated {
		return false
	}
	v.repeated, l.anyRepeat = true, true
	return true
}

// Refuse notes that a program has dropped a repeat as a duplicate, as an older meshnode.py does.
func (l *Log) Refuse() { l.anyRefusal = true }

// AnyRefusal reports whether Refuse has been called. l may be nil.
func (l *Log) AnyRefusal() bool { return l != nil && l.anyRefusal }

// IsEmpty reports whether the log has never tracked a datagram.
func (l *Log) IsEmpty() bool { return l.recent == nil }

// AnyRepeat reports whether Repeat has ever returned true. l may be nil.
func (l *Log) AnyRepeat() bool { return l != nil && l.anyRepeat }

// visitOf returns nil unless the envelope is a tracked datagram.
func (l *Log) visitOf(id uint64, node sim.NodeID) *visit {
	visits := l.generationOf(id)
	if visits == nil {
		return nil
	}
	i := slices.IndexFunc(visits[id], func(v visit) bool { return v.node == node })
	if i < 0 {
		i, visits[id] = len(visits[id]), append(visits[id], visit{node: node})
	}
	return &visits[id][i]
}

func (l *Log) generationOf(id uint64) map[uint64][]visit {
	if _, ok := l.recent[id]; ok {
		return l.recent
	}
	if _, ok := l.older[id]; ok {
		return l.older
	}
	return nil
}
