package property_test

import (
	"reflect"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/mesh/routing"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// This file has wrong code that repeats too many messages, or too few.

// resendAtOnce makes link_state repeat adverts in bursts, even to a neighbour that is still receiving the first copies.
func resendAtOnce(n wrappedNode, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	markNeighboursStuck(n, in, true)
	if protocol := linkStateOfTimer(n, in); protocol.IsValid() {
		*(*time.Duration)(protocol.FieldByName("resendGap").Addr().UnsafePointer()) = time.Nanosecond
	}
	n.builtIn.Step(now, in, out)
}

// neverResend makes link_state leave a lost advert to the next periodic one.
func neverResend(n wrappedNode, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	markNeighboursStuck(n, in, false)
	n.builtIn.Step(now, in, out)
}

// markNeighboursStuck overwrites the private flag by which a timer of link_state decides whether to repeat adverts.
func markNeighboursStuck(n wrappedNode, in *mesh.Input, stuck bool) {
	if protocol := linkStateOfTimer(n, in); protocol.IsValid() {
		for _, link := range protocol.FieldByName("links").Seq2() {
			*(*bool)(link.FieldByName("stuck").Addr().UnsafePointer()) = stuck
		}
	}
}

// linkStateOfTimer returns the routing.LinkState whose timer is the input, or the zero value.
func linkStateOfTimer(n wrappedNode, in *mesh.Input) reflect.Value {
	if in.Kind != mesh.Timer {
		return reflect.Value{}
	}
	protocol, _ := n.builtIn.(*mesh.Router).TimerOwner(in.Tag).(*routing.LinkState)
	return reflect.ValueOf(protocol).Elem()
}

// relayEveryRequest makes distance_vector relay a request for a sequence number even if the node has no route
// to the destination. Like other requests, it is relayed at most once per hello.
func relayEveryRequest(s *schema.Scenario, o *scenarios.Options) {
	type request struct {
		node    sim.NodeID
		payload string
	}
	relayed := map[request]clock.Time{}
	wrongNode(func(n wrappedNode, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
		n.builtIn.Step(now, in, out)
		if in.Kind != mesh.Arrive || in.Envelope.Type != "SEQNO_REQUEST" {
			return
		}
		payload := in.Envelope.Payload.(mesh.SealedPayload)
		key := request{n.env.Self, string(payload.AppendJSON(nil))}
		if now.Sub(relayed[key]) < time.Second {
			return
		}
		relayed[key] = now
		router := n.builtIn.(*mesh.Router)
		destination := sim.NodeID(reflect.ValueOf(payload).Elem().FieldByName("destination").Int())
		probe := &mesh.Envelope{Origin: n.env.Self, Destination: destination}
		if destination == n.env.Self || len(router.Route(probe, sim.NoNode, nil)) > 0 {
			return
		}
		others := slices.DeleteFunc(slices.Clone(n.env.Neighbours), func(id sim.NodeID) bool { return id == in.From })
		router.ContextOf(router.TimerOwner(0), now, out).SendControl("SEQNO_REQUEST", payload, others)
	})(s, o)
}

// neverRefresh makes distance_vector advertise only changes, so nothing makes up for a lost one.
func neverRefresh(s *schema.Scenario, _ *scenarios.Options) { s.Routing.Advertise = time.Hour }

// ignoreRestatements makes a node that has lost its state ignore the authors whose statements it had received.
func ignoreRestatements(s *schema.Scenario, o *scenarios.Options) {
	type statement struct {
		receiver, author sim.NodeID
	}
	firstReceiver := map[statement]mesh.Node{} // a node that loses its state is replaced
	wrongNode(func(n wrappedNode, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
		if e := in.Envelope; in.Kind == mesh.Arrive && e.Type == "FACT_PROPOSE" && e.Destination == n.env.Self {
			key := statement{n.env.Self, e.Origin}
			if firstReceiver[key] == nil {
				firstReceiver[key] = n.builtIn
			}
			if firstReceiver[key] != n.builtIn {
				out.Drop(e, trace.Duplicate)
				return
			}
		}
		n.builtIn.Step(now, in, out)
	})(s, o)
}

// giveUpOnStatements makes nodes stop sending statements after a minute, which is shorter than some partitions.
func giveUpOnStatements(n wrappedNode, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	n.builtIn.Step(now, in, out)
	if now < clock.Time(time.Minute) {
		return
	}
	for i, act := range out.Acts {
		if act.Kind == mesh.ActSend && act.Envelope.Type == "FACT_PROPOSE" && act.Envelope.Origin == n.env.Self {
			out.Acts[i] = mesh.Act{Kind: mesh.ActDrop, Envelope: act.Envelope, Reason: trace.NoRoute}
		}
	}
}
