package rerun

import (
	"meshsim/sim"
	"meshsim/trace"
)

// sessionEndFinder finds out why a session lost its messages. The event of such a drop doesn't tell,
// and a session that is reconnecting ends without a session_close.
type sessionEndFinder struct {
	clears bool // session.on_reconnect is "clear"

	restarted map[sim.NodeID]uint64 // the number of each node's latest restart
	opened    map[nodePair]uint64   // the number of each session's latest opening, by node and peer
	atDrop    map[uint64]sessionEnd // by number of the event
}

// sessionEnd holds what may have ended a session for good.
type sessionEnd struct{ byRestart, byBlock bool }

func newSessionEndFinder() sessionEndFinder {
	return sessionEndFinder{restarted: map[sim.NodeID]uint64{}, opened: map[nodePair]uint64{}, atDrop: map[uint64]sessionEnd{}}
}

func (f *sessionEndFinder) observe(e *trace.Event, blocks *blockFinder) {
	session := nodePair{e.Node, e.Peer}
	switch {
	case e.Kind == trace.NodeUp && e.Incarnation > 1:
		f.restarted[e.Node] = e.Seq
	case e.Kind == trace.SessionOpen:
		f.opened[session] = e.Seq
	case e.Kind == trace.SessionDrop && e.Why == trace.LostInSession && len(f.atDrop) < maxRecorded:
		f.atDrop[e.Seq] = sessionEnd{
			byRestart: f.restarted[e.Peer] > f.opened[session],
			byBlock:   len(blocks.inForce(session, nodePair{e.Peer, e.Node})) > 0,
		}
	}
}

// describe says why the session of a drop ended.
func (f *sessionEndFinder) describe(drop *trace.Event) string {
	switch end, isKnown := f.atDrop[drop.Seq]; {
	case end.byBlock:
		return "its session ended after a block"
	case end.byRestart: // what was sent to the old incarnation is lost with any on_reconnect
		return "its session ended after the peer restarted"
	case isKnown && f.clears:
		return `its session closed, and session.on_reconnect = "clear" discarded it`
	}
	return "its session ended for good"
}
