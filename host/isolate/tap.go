package isolate

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// tappedHosts are real hosts whose steps pass through a function. It returns the actions that take effect.
type tappedHosts struct {
	assemble.Hosts
	tap func(step) []wire.Action
}

// NewHost implements assemble.Hosts.
func (t tappedHosts) NewHost(program string, env world.NodeEnv, run assemble.HostRun) assemble.Host {
	h := t.Hosts.NewHost(program, env, run).(*hostrun.Host)
	h.Machine = tappedMachine{h.Machine, env.Self, t.tap}
	return h
}

type tappedMachine struct {
	hostrun.Machine
	node sim.NodeID
	tap  func(step) []wire.Action
}

func (m tappedMachine) Handle(in wire.Input) []wire.Action {
	return m.tap(step{summarize(m.node, in), m.Machine.Handle(in)})
}
