package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Action is an operator's action on a node.
type Action struct {
	At      clock.Time
	Node    sim.NodeID
	Peer    sim.NodeID // peer that the action is about; sim.NoNode: none
	Kind    string
	Detail  string   // description for traces
	Message *Message // message that the node's application submits; nil: Command is used
	Command mesh.Command
}

// Actions is the source of operators' actions. Those at the same time happen in the order
// of the list.
type Actions []Action

// Start implements Source.
func (a Actions) Start(s *Schedule) {
	for i := range a {
		s.At(a[i].At, uint64(i))
	}
}

// Do implements Source. The tag is the index of the action. If the node is down, the
// action has no effect, and its event says so.
func (a Actions) Do(s *Schedule, tag uint64) {
	action := &a[tag]
	s.noteAction(action)
	detail := action.Detail
	if !s.NodeUp(action.Node) {
		if detail != "" {
			detail += ", but "
		}
		detail += "the node is down"
	}
	seq := s.emitFact(trace.Event{Kind: trace.Action, Node: action.Node, Peer: action.Peer, Payload: trace.Payload{What: action.Kind, Detail: detail}}, 0)
	if action.Message != nil {
		m := *action.Message
		m.Cause = seq
		s.Submit(m)
		return
	}
	if kind := action.Command.Kind; (kind == mesh.Block || kind == mesh.Override) && s.NodeUp(action.Node) {
		s.setBlock(action.Node, action.Peer, kind == mesh.Block, seq)
	}
	s.Command(action.Node, action.Command, seq)
}

// setBlock records that an operator's block begins or ends. The global routing table omits the
// link between two nodes while such a block is in force at either end.
func (w *World) setBlock(node, peer sim.NodeID, blocked bool, cause uint64) {
	if w.blocks[[2]sim.NodeID{node, peer}] == blocked {
		return
	}
	if w.blocks == nil {
		w.blocks = map[[2]sim.NodeID]bool{}
	}
	w.blocks[[2]sim.NodeID{node, peer}] = blocked
	w.net.SetExcluded(node, peer, blocked || w.blocks[[2]sim.NodeID{peer, node}])
	w.reportRoutes(cause)
}

// forgetBlocks ends the operator's blocks at nodes that lose their state.
func (w *World) forgetBlocks(nodes []sim.NodeID, cause uint64) {
	if w.blocks == nil {
		return
	}
	for _, node := range nodes {
		for peer := range sim.NodeID(len(w.nodes)) {
			w.setBlock(node, peer, false, cause)
		}
	}
}

// actionGroup stands for the actions of one kind and time, as when every node is told the same.
type actionGroup struct {
	kind string
	at   clock.Time
}

func (w *World) noteAction(a *Action) {
	if w.tookEffect == nil {
		w.tookEffect = map[actionGroup]bool{}
	}
	group := actionGroup{a.Kind, a.At}
	needsNoNode := a.Message == nil && a.Command.Kind == mesh.SetHuman
	w.tookEffect[group] = w.tookEffect[group] || w.nodes[a.Node].up || needsNoNode
}

// MissedActions reports whether there were actions of a kind at a time, and all were lost because their nodes were down.
func (w *World) MissedActions(kind string, at clock.Time) bool {
	tookEffect, wasDue := w.tookEffect[actionGroup{kind, at}]
	return wasDue && !tookEffect
}
