package export

import (
	"meshsim/sim"
	"meshsim/trace"
)

var radiosTable = Table{Name: "radios", Doc: "a node whose radio sent a frame or was sent one", Columns: columns(radioColumns), open: openRadios}

var radioColumns = []column[radioRow]{
	{Column{"node", Text, "id of the node"}, func(r *radioRow) cell { return text(r.name) }},
	{Column{"frames", Integer, "frames committed, including retries and repeats, but not acknowledgements"}, func(r *radioRow) cell { return integer(r.frames) }},
	{Column{"retries", Integer, "frames that retry or repeat an earlier one"}, func(r *radioRow) cell { return integer(r.retries) }},
	{Column{"acks", Integer, "acknowledgements committed"}, func(r *radioRow) cell { return integer(r.acks) }},
	{Column{"air_ns", Integer, "total length of these frames and acknowledgements, ns"}, func(r *radioRow) cell { return integer(r.air) }},
	{Column{"incoming", Integer, "packets sent to the node while it was in range; each try counts"}, func(r *radioRow) cell { return integer(r.incoming) }},
	{Column{"collisions", Integer, "incoming packets lost to a collision"}, func(r *radioRow) cell { return integer(r.collisions) }},
	{Column{"half_duplex", Integer, "incoming packets lost because the node was sending"}, func(r *radioRow) cell { return integer(r.halfDuplex) }},
}

// radioRow adds up the events of a node's radio.
type radioRow struct {
	name                                                         string
	frames, retries, acks, air, incoming, collisions, halfDuplex int64
}

// radios adds up the events of the channel by node.
type radios struct {
	all []radioRow
	run *Run
	out rowWriter

	floodAcks map[trace.EnvelopeID]bool // a radio_frame doesn't name the type of its envelope
}

func openRadios(r *Run, out rowWriter) rows {
	return &radios{all: make([]radioRow, len(r.Header.Names)), run: r, out: out, floodAcks: map[trace.EnvelopeID]bool{}}
}

func (t *radios) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.EnvelopeSent && e.IsFloodAck():
		t.floodAcks[e.ID] = true
	case e.Node < 0 || !t.run.chosen.has(e):
	case e.Kind == trace.RadioFrame:
		t.all[e.Node].addFrame(e, e.Ack || t.floodAcks[e.ID])
	case e.Peer < 0:
	case e.ByRadio():
		t.all[e.Peer].incoming++
	case e.Kind != trace.EnvelopeDropped && !e.LeavesLink():
	case e.Reason == trace.Collision:
		t.all[e.Peer].collisions++
	case e.Reason == trace.HalfDuplex:
		t.all[e.Peer].halfDuplex++
	}
}

func (r *radioRow) addFrame(e *trace.Event, ack bool) {
	r.air += int64(e.Arrive - e.Start)
	if ack {
		r.acks++
		return
	}
	if r.frames++; e.Try > 0 {
		r.retries++
	}
}

func (t *radios) finish() {
	used := false
	for i, row := range t.all {
		if row != (radioRow{}) && t.run.chosen.hasNode(sim.NodeID(i)) {
			row.name, used = t.run.Header.Names[i], true
			writeRow(t.out, radioColumns, &row)
		}
	}
	if !used {
		t.run.note(`the table is empty: it needs a scenario with [radio], and a trace at the level "all"`)
	}
}
