package world

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// This file and radio_*.go drive the shared channel of package netmodel/radio. S is the sender of a
// frame, and R a receiver. "Peer" of a frame is R if the node addressed one neighbour (unicast),
// and otherwise sim.Everyone.
//
// # Queueing
//
// envelope_sent or envelope_forwarded has copies = the wires that get one, plus 1 for the radio. The
// wires are served first. The radio's copy then waits like any copy that no link has taken
// (observe.HandOver). If it ends there, envelope_dropped has layer wire, node S, the frame's peer, a
// path that ends at S, and the envelope_sent or envelope_forwarded as its cause. The reasons are
// mtu, queue_full, channel_busy, duty_cycle, cancelled and node_down.
//
// # Commit
//
// radio_frame has node S, the frame's peer, and as its cause the envelope_sent or
// envelope_forwarded. size is the bytes on the air, headers included. try counts the earlier tries
// or repeats, and senses counts the busy senses before this try. path ends at S. The waiting copy
// becomes "copies" waiting copies, and these events follow at once, caused by the radio_frame:
//
//   - envelope_transmitted for each receiver with a link that is up and not cut, by ascending node.
//     It takes one of the copies, as on a wire, and has the frame's start and end, and rssi_mdb. A
//     link whose mtu is too small drops its copy instead.
//   - If a repeat will follow, one more copy goes on waiting, also between the repeats.
//   - If that leaves no copy, "copies" is 0, the waiting copy is unchanged, and envelope_dropped
//     ends it as unheard. For unicast, see below.
//
// A frame starts a turnaround after its commit; under slotted, at the first multiple of the slot from
// then on. It is sensed by, and disturbs, all nodes whose link was up and not cut at the commit.
//
// # End
//
// The receivers are served in turn. A copy is lost to link_down or partition if its link went down
// or was cut at any time from the commit to just before the end. A lost copy gets envelope_dropped
// as on a wire: layer wire, node S, peer R, a path that ends at R, and its envelope_transmitted as the
// cause. As there, corrupt has node R and peer S, and node_down has layer node. "because" has
// the strongest other radio_frame for collision (if only the lock decided: the strongest that was
// committed earlier), and R's own for half_duplex. Other copies enter their node.
//
// # Unicast
//
// Each try is a radio_frame. It has copies = 1 and an envelope_transmitted if R has a link and has
// not got the copy yet, and otherwise copies = 0 and none. At the end of a try that fails,
// radio_missed has node S, peer R, the reason, "because" as above, and the radio_frame as its cause.
// If the try had an envelope_transmitted and another try follows, radio_missed has copies = 1 and a
// path that ends at R: the copy leaves the link and waits at S again. After the last try it has
// copies = 0, and envelope_dropped follows with the same reason unless R got the copy earlier. That
// drop is of the copy on the link if the try had an envelope_transmitted, and else of the waiting one.
// With retries = 0 there is no radio_missed, only the drop.
//
// An acknowledgement is a radio_frame with ack, node R, peer S, the id and try of the frame that it
// answers, copies = 0, no path, and that frame as its cause. It is committed before R handles the
// copy. If it fails, radio_missed has ack, node R, peer S and copies = 0; the reason is unheard if there
// is no link back. An acknowledgement that is omitted has no event.

// Radios describes the shared channel of a world.
type Radios struct {
	radio.Config
	Nodes []sim.NodeID // those with a radio
	Links []RadioLink  // those of Config.Links that use the channel; the others are wires
}

// RadioLink is one direction of a link between two radios.
type RadioLink struct {
	From, To sim.NodeID
	Level    radio.Level                  // at the receiver
	LevelAt  func(clock.Time) radio.Level // replaces Level if a node moves; otherwise nil
}

// channel is the state of all radios.
type channel struct {
	*radio.Config
	medium   *radio.Medium
	outgoing slots[outgoing]
	frames   slots[frame]

	wires, addressees []sim.NodeID // see splitRecipients
	order             []int32      // see servingOrder
}

// transceiver is the radio of a node.
type transceiver struct {
	node    sim.NodeID
	wired   bool         // the node has wires too
	links   []radioLink  // by ascending receiver
	inRange []*radioLink // those that are in contact; a moving node has far more links than that

	backoff, retry sim.Stream

	queue   outgoingList                   // the radio works on the first one
	resting outgoingList                   // they join the queue after a delay
	byID    map[trace.EnvelopeID]*outgoing // the latest of either list with each id
	frames  []*frame                       // committed and not ended; two only at the instant at which one ends
	idleAt  clock.Time                     // the end of the latest inter-frame spacing, or wait for an acknowledgement

	latestSize [2]int64 // by packetKind: of the latest envelope that the node gave it
}

// radioLink is a link of a transceiver.
type radioLink struct {
	netmodel.RadioLink
	to      sim.NodeID
	level   radio.Level
	levelAt func(clock.Time) radio.Level
}

// createRadios gives the nodes their radios.
func (w *World) createRadios(keys []string) {
	c := w.config.Radios
	w.air = &channel{Config: &c.Config, medium: radio.NewMedium(&c.Config, len(keys))}
	for _, id := range c.Nodes {
		p := &w.nodes[id]
		seed, path := w.config.Seed, "radio/"+keys[id]
		p.radio = &transceiver{
			node: id, backoff: seed.Stream(path + "/backoff"), retry: seed.Stream(path + "/retry"), byID: map[trace.EnvelopeID]*outgoing{},
		}
		p.updateFastPaths()
	}
	for _, l := range c.Links {
		t := w.nodes[l.From].radio
		t.links = append(t.links, radioLink{w.net.RadioLink(l.From, l.To), l.To, l.Level, l.LevelAt})
	}
	for _, id := range c.Nodes {
		t := w.nodes[id].radio
		slices.SortFunc(t.links, func(a, b radioLink) int { return cmp.Compare(a.to, b.to) })
		for i := range t.links {
			t.inRange = append(t.inRange, &t.links[i])
		}
		t.wired = len(t.links) < len(w.net.Neighbours(id))
	}
}

// linkTo returns the radio link to a node, or nil if there is none or t is nil.
func (t *transceiver) linkTo(to sim.NodeID) *radioLink {
	if t == nil {
		return nil
	}
	i, found := slices.BinarySearchFunc(t.links, to, func(l radioLink, to sim.NodeID) int { return cmp.Compare(l.to, to) })
	if !found {
		return nil
	}
	return &t.links[i]
}

// setInRange tells the radios that links have come into contact, or have left it.
func (w *World) setInRange(links []netmodel.Ends, in bool) {
	for _, ends := range links {
		t := w.nodes[ends.From].radio
		l := t.linkTo(ends.To)
		if l == nil {
			continue
		}
		i, found := slices.BinarySearchFunc(t.inRange, l, func(a, b *radioLink) int { return cmp.Compare(a.to, b.to) })
		if in && !found {
			t.inRange = slices.Insert(t.inRange, i, l)
		} else if !in && found {
			t.inRange = slices.Delete(t.inRange, i, i+1)
			w.cutFrames(t)
		}
	}
}

// splitRecipients divides the recipients of a send into wires and addressees of a frame. It
// returns the number of copies that the send makes.
func (w *World) splitRecipients(t *transceiver, a *mesh.Act) int {
	c := w.air
	c.wires, c.addressees = c.wires[:0], c.addressees[:0]
	for _, to := range a.To {
		switch {
		case a.Air != nil && !t.wired:
		case t.linkTo(to) == nil:
			c.wires = append(c.wires, to)
		case a.Air == nil:
			c.addressees = append(c.addressees, to)
		}
	}
	if a.Air != nil || len(c.addressees) > 0 {
		return len(c.wires) + 1
	}
	return len(c.wires)
}

// handOverWithRadio is handOverAll for a node with a radio, after splitRecipients.
func (w *World) handOverWithRadio(t *transceiver, a *mesh.Act) (cause uint64) {
	c, e := w.air, a.Envelope
	cause = w.emit()
	w.event.Skew, e.Hint = 0, w.event.Hint
	for _, to := range c.wires {
		w.handOver(t.node, to, e, e.Key, cause, false)
	}
	if a.Air != nil || len(c.addressees) > 0 {
		w.offer(w.newOutgoing(t, e, e.Key, c.addressees, a.Air, cause))
	}
	return cause
}

// eachRadioCopy is eachCopy for the copies that wait at a radio or are in its frames. t may be nil.
func (w *World) eachRadioCopy(t *transceiver, f func(*mesh.Envelope, []sim.NodeID, int32, trace.Place)) {
	if t == nil {
		return
	}
	t.eachOutgoing(func(o *outgoing) {
		if o.waits {
			f(o.envelope, w.pathOf(o.envelope), observe.HandOver, trace.InQueue)
		}
	})
	for _, frame := range t.frames {
		for i := range frame.hearers {
			if h, e := &frame.hearers[i], frame.of.envelope; h.transmitted != 0 {
				f(e, append(w.pathOf(e), h.link.to), 0, trace.OnLink)
			}
		}
	}
}

// countRadioCopies adds the copies that wait at a node's radio, and those on the air towards the
// node, to its state.
func (w *World) countRadioCopies(id sim.NodeID, s *State) {
	for i := range w.nodes {
		w.eachRadioCopy(w.nodes[i].radio, func(_ *mesh.Envelope, path []sim.NodeID, _ int32, at trace.Place) {
			switch {
			case at == trace.InQueue && sim.NodeID(i) == id:
				s.AtLinks++
			case at == trace.OnLink && path[len(path)-1] == id:
				s.Arriving++
			}
		})
	}
}
