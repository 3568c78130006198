package program

import (
	"strings"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// examination is the table of checks.
var examination = [...]struct {
	name string
	skip func(x *examiner) bool // nil if the check applies to every program
	ask  func(x *examiner, out *mesh.Outbox) *answer
	want func(a *answer) string // returns what is wrong; nil: any valid answer is fine
}{
	{"responds to start", nil, func(x *examiner, out *mesh.Outbox) *answer { return x.note(x.start(out, nil, trace.NoLose)) }, nil},
	{"handles an ordinary message (type MESSAGE, payload {})", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.deliver(out, "MESSAGE", 1, "{}", true)
	}, nil},
	{"handles a message of an unknown type", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.deliver(out, "SOMETHING_ELSE", 1, `{"text":"żółw 🐢 \u0000","none":null,"half":0.5,"big":123456789012345678901,"deep":[[{"a":[]}]]}`, true)
	}, nil},
	{"handles a message of 1 MB", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.deliver(out, "SOMETHING_ELSE", 1, `{"text":"`+strings.Repeat("x", 1_000_000)+`"}`, true)
	}, nil},
	{"handles a broadcast", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.deliver(out, "MESSAGE", sim.Everyone, "{}", true)
	}, nil},
	{"drops a duplicate message", inModeApp, func(x *examiner, out *mesh.Outbox) *answer { return x.again(out, true) }, wantDrop},
	{"drops an unverified message", inModeApp, func(x *examiner, out *mesh.Outbox) *answer { return x.deliver(out, "MESSAGE", 1, "{}", false) }, wantDrop},
	{"handles a message for another node", inModeApp, func(x *examiner, out *mesh.Outbox) *answer { return x.deliver(out, "MESSAGE", 3, "{}", true) }, nil},
	{"handles a message from its application", inModeApp, func(x *examiner, out *mesh.Outbox) *answer {
		x.last.Origin, x.last.Hops, x.last.Destination = 1, nil, 3
		x.last.ID[0] ^= 1
		x.host.begin("submit", x.now)
		x.host.addEnvelope(x.last)
		x.held[x.last.ID.String()] = true
		return x.note(x.host.ask(out, x.holds))
	}, nil},
	{"handles a broadcast from the radio (rssi_mdb, snr_mdb)", ignoresRadio, func(x *examiner, out *mesh.Outbox) *answer {
		x.signal = mesh.Signal{Radio: true, RSSI: -121_500, SNR: -7_480}
		return x.deliver(out, "MESSAGE", sim.Everyone, "{}", true)
	}, nil},
	{"cancels nothing for an unverified copy", ignoresRadio, func(x *examiner, out *mesh.Outbox) *answer { return x.again(out, false) }, wantNoCancel},
	{"drops a duplicate from the radio", ignoresRadio, func(x *examiner, out *mesh.Outbox) *answer { return x.again(out, true) }, wantDrop},
	{"handles a link going down", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.tell(out, mesh.Input{Kind: mesh.NeighbourDown, From: 2})
	}, nil},
	{"handles a link coming up", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.tell(out, mesh.Input{Kind: mesh.NeighbourUp, From: 2})
	}, nil},
	{"handles a change in a link's latency", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.tell(out, mesh.Input{Kind: mesh.LinkCost, From: 2, Cost: time.Second})
	}, nil},
	{"handles its timers", nil, func(x *examiner, out *mesh.Outbox) (a *answer) {
		for n := x.host.timers.last; n > 0; n-- {
			if x.host.timers.waiting[n].tag != nil {
				return x.tell(out, mesh.Input{Kind: mesh.Timer, Tag: n})
			}
		}
		return nil // it has none
	}, nil},
	{"restarts with its saved state", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.note(x.start(out, x.host.state, trace.LoseNothing))
	}, nil},
	{"restarts without its saved state", nil, func(x *examiner, out *mesh.Outbox) *answer {
		return x.note(x.start(out, nil, trace.LoseState))
	}, nil},
	{"restarts without its store", storeIsEmpty, func(x *examiner, out *mesh.Outbox) *answer {
		*x.host.env.Store = mesh.Store{}
		return x.note(x.start(out, nil, trace.LoseIdentity))
	}, nil},
}

func inModeApp(x *examiner) bool    { return x.host.App }
func storeIsEmpty(x *examiner) bool { return x.host.env.Store.Size() == 0 }

// ignoresRadio reports whether the program has shown no sign of using a radio. A program that was
// written for wires never gets the radio's fields there, so it need not accept them.
func ignoresRadio(x *examiner) bool { return !x.radio }

func wantNoCancel(a *answer) string {
	if len(a.cancel) > 0 {
		return `the response has "cancel" although "verified" is false, so a tamperer could silence this node`
	}
	return ""
}

func wantDrop(a *answer) string {
	if a.Drop == "" {
		return `the response has no "drop"; in mode node the program must drop this message`
	}
	return ""
}
