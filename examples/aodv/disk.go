package main

import (
	"encoding/binary"

	"meshsim/sim"
)

// restoreSeqs reads the sequence numbers from disk. Without them, a restarted node could accept a
// route that leads through itself. RFC 3561, 6.13, waits for such routes to expire instead.
func (n *node) restoreSeqs() {
	n.seq = n.loadSeq(n.env.Self)
	if n.mistake == rebootForgets {
		return
	}
	for dest := range n.routes {
		n.routes[dest].seq = n.loadSeq(sim.NodeID(dest))
	}
}

func (n *node) setOwnSeq(seq seqno) {
	n.seq = seq
	n.saveSeq(n.env.Self, seq)
}

func (n *node) saveSeq(of sim.NodeID, seq seqno) {
	n.env.Store.Set(n.env.Names[of], binary.BigEndian.AppendUint64(nil, uint64(seq)))
}

func (n *node) loadSeq(of sim.NodeID) seqno {
	data, ok := n.env.Store.Get(n.env.Names[of])
	if !ok {
		return 0
	}
	return seqno(binary.BigEndian.Uint64(data))
}
