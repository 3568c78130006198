package export

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

var messagesTable = Table{
	Name: "messages", Doc: "an application message; a broadcast is one row, with its first arrival anywhere", Columns: columns(messageColumns), open: openMessages,
}

var deliveriesTable = Table{
	Name: "deliveries", Doc: "an application message and one of its expected receivers, whether or not it arrived there", Columns: columns(deliveryColumns), open: openDeliveries,
}

// message is an application message with what these tables add to it.
type message = delivery.Message[messageData]

type messageData struct {
	first  receipt
	chosen bool // one of its events is in the cut
}

// messageRow is a row of either table.
type messageRow struct {
	*message
	run      *Run
	class    string
	receiver sim.NodeID // in messages, the destination
	arrival  receipt
}

func (m *messageRow) node(id sim.NodeID) cell { return text(nameOf(m.run.Header.Names, id)) }

// outcomeColumns are the first columns of both tables.
var outcomeColumns = []column[messageRow]{
	{Column{"id", Text, "id of the message, a UUID"}, func(m *messageRow) cell { return text(m.ID.String()) }},
	{Column{"type", Text, "message type"}, func(m *messageRow) cell { return text(m.Type) }},
	{Column{"class", Text, "traffic class, if any"}, func(m *messageRow) cell { return text(m.class) }},
	{Column{"flow", Text, "name of the [[traffic]] entry, or zero-based row of its flow file"}, func(m *messageRow) cell { return text(m.Flow.Name) }},
	{Column{"n", Integer, "zero-based index of the message within its flow and origin"}, func(m *messageRow) cell { return integer(m.N) }},
	{Column{"origin", Text, "node that submitted the message"}, func(m *messageRow) cell { return m.node(m.Origin) }},
	{Column{"destination", Text, "destination node; * for a broadcast"}, func(m *messageRow) cell { return m.node(m.Destination) }},
	{Column{"size", Integer, "size in bytes, without the link header"}, func(m *messageRow) cell { return integer(m.Size) }},
	{Column{"sent_ns", Integer, "virtual time of submission, ns"}, func(m *messageRow) cell { return integer(m.Sent) }},
	{Column{"delivered_ns", Integer, "virtual time of first arrival, ns; empty if not delivered"}, func(m *messageRow) cell { return m.arrival.cell(int64(m.arrival.at)) }},
	{Column{"latency_ns", Integer, "time from submission to first arrival, ns"}, func(m *messageRow) cell { return m.arrival.cell(int64(m.arrival.at.Sub(m.Sent))) }},
	{Column{"hops", Integer, "hop count of the first arrival"}, func(m *messageRow) cell { return m.arrival.cell(m.arrival.hops) }},
}

var reasonColumn = column[messageRow]{
	Column{"reason", Text, "cause of loss, as in `traffic.lost_by` (for a whole broadcast, the most frequent one); empty if delivered, or still in flight or in a store at the end"},
	func(m *messageRow) cell {
		switch {
		case m.arrival.happened || m.Lost() == 0:
			return null
		case m.LacksMisses():
			m.run.note("the trace has no delivery_missed events, so a flood's losses all get the reason of its last drop; export the scenario to get the causes")
		}
		if m.receiver == sim.Everyone {
			return text(m.MainCause().String())
		}
		return text(m.Cause(m.receiver).String())
	},
}

var measuredColumn = column[messageRow]{
	Column{"measured", Boolean, "true if submitted within the [measure] window, and therefore counted in the run's metrics"},
	func(m *messageRow) cell { return cell{boolean: m.run.measured(m.Sent)} },
}

var messageColumns = slices.Concat(outcomeColumns, []column[messageRow]{
	{Column{"copies", Integer, "packets created for the message; empty if it used a session or the trace lacks this data"}, func(m *messageRow) cell {
		return cell{integer: m.Copies, null: m.InSession || !m.run.Header.Complete()}
	}},
	reasonColumn,
	measuredColumn,
})

var deliveryColumns = slices.Concat(outcomeColumns, []column[messageRow]{
	{Column{"receiver", Text, "the destination; for a broadcast, each other node that was running when it was sent or that received it"}, func(m *messageRow) cell { return m.node(m.receiver) }},
	reasonColumn,
	measuredColumn,
})

func openMessages(r *Run, out rowWriter) rows {
	classes := r.classes()
	return trackMessages(r, delivery.Hooks[messageData]{
		OnDelivered: func(m *message, e *trace.Event) {
			if m.Delivered == 1 {
				m.Data.first = receiptOf(e)
			}
		},
		OnEvent: func(m *message, e *trace.Event) { m.Data.chosen = m.Data.chosen || r.chosen.has(e) },
		OnEnded: func(m *message) {
			if !m.Data.chosen {
				return
			}
			if m.Destination == sim.Everyone {
				r.note("a broadcast is one row here, which shows only its first arrival; --table deliveries has a row for each receiver")
			}
			if m.Stored() > 0 && m.Delivered == 0 {
				r.note("a row without delivered_ns and reason is a message that still waits in a store; it counts as not delivered")
			}
			writeRow(out, messageColumns, &messageRow{message: m, run: r, class: classes[m.Flow], receiver: m.Destination, arrival: m.Data.first})
		},
	})
}

// openDeliveries writes each arrival at once, so that memory does not grow with the number of
// receivers. The cut goes by the submission: which rows it keeps must not depend on the outcome.
func openDeliveries(r *Run, out rowWriter) rows {
	classes := r.classes()
	write := func(m *message, receiver sim.NodeID, a receipt) {
		if r.chosen.hasTime(m.Sent) && (r.chosen.hasNode(m.Origin) || r.chosen.hasNode(receiver)) {
			writeRow(out, deliveryColumns, &messageRow{m, r, classes[m.Flow], receiver, a})
		}
	}
	if r.chosen.kinds != nil {
		r.note("--kinds does not apply to this table")
	}
	return trackMessages(r, delivery.Hooks[messageData]{
		OnDelivered: func(m *message, e *trace.Event) { write(m, e.Node, receiptOf(e)) },
		OnEnded: func(m *message) {
			for receiver := range m.Missing() {
				write(m, receiver, receipt{})
			}
		},
	})
}
