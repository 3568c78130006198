package explain

import (
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/trace"
)

// sessionDrops holds, by sender and receiver, the latest packet that a session has lost since it last delivered
// a message. Either direction counts, since a lost acknowledgement also stops the sender.
type sessionDrops map[nodePair]*trace.Event

var sessionTypes = msgtype.Of(msgtype.RTT)

func (d sessionDrops) observe(e *trace.Event) {
	switch {
	case e.Kind == trace.SessionDeliver:
		delete(d, nodePair{e.Peer, e.Node})
	case isLoss(e) && slices.Contains(sessionTypes, e.Type):
		drop := new(e.Clone())
		d[nodePair{e.Origin, e.Destination}] = drop
		if back := (nodePair{e.Destination, e.Origin}); d[back] == nil || d[back].Origin == e.Origin { // the sender's own drop says more
			d[back] = drop
		}
	}
}
