package run

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/hosting/command"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// clientInvariant is vacuous unless each client has succeeded at least once. Only runs with clients have it.
const clientInvariant = "clients_succeed"

// commands holds the nodes of a run that have the key command. It is nil if there are none.
type commands struct {
	builder *assemble.Builder
	specOf  func(id string) *cmdspec.Spec
	scope   cmdspec.Scope
	hosts   []*command.Host // by node; nil if it has no command
	problem error           // the first error in preparing a start
}

// prepareCommands checks all binaries, and tells the builder how to start them.
func prepareCommands(b *assemble.Builder) (*commands, error) {
	s := b.Scenario
	if !cmdspec.Any(s) {
		return nil, nil
	}
	if err := CheckExec(s); err != nil {
		return nil, err
	}
	ids := b.Mesh.IDs()
	c := &commands{builder: b, specOf: cmdspec.Index(s), scope: cmdspec.NewScope(s, ids, addressOf)}
	c.scope.Linked = func(from, to int) bool { return b.Mesh.Link(sim.NodeID(from), sim.NodeID(to)) != nil }
	c.hosts = make([]*command.Host, len(ids))
	b.NewCommand = c.newHost
	return c, nil
}

func (c *commands) newHost(env world.NodeEnv, run assemble.HostRun) assemble.Host {
	c.hosts[env.Self] = command.New(c.config(env.Self), env, run)
	return c.hosts[env.Self]
}

// liveReports returns the reports of a node's command, which the world doesn't have.
func (c *commands) liveReports(node sim.NodeID) map[string]float64 {
	if c == nil || node == sim.NoNode || c.hosts[node] == nil {
		return nil
	}
	return c.hosts[node].LiveReports()
}

// err returns a problem of the real machine that makes the run meaningless, such as a process that could not start.
func (c *commands) err() error {
	if c == nil {
		return nil
	}
	err := c.problem
	for _, h := range c.hosts {
		if h != nil && err == nil {
			err = h.Err()
		}
	}
	return err
}

func (c *commands) noteError(scope cmdspec.Scope, err error) {
	if err != nil && c.problem == nil {
		c.problem = fmt.Errorf("the command of node %s: %w", scope.IDs[scope.Self], err)
	}
}

func (c *commands) hasClients() bool {
	return c != nil && slices.ContainsFunc(c.scope.IDs, func(id string) bool { return c.specOf(id).IsClient() })
}

// warnOfRestarts names the server that has exited most often. The key restart would otherwise hide one that never works.
func (c *commands) warnOfRestarts(res *Result) {
	if c == nil {
		return
	}
	var total, most int
	var worst string
	for node, h := range c.hosts {
		if h == nil {
			continue
		}
		count, last := h.UnaskedExits()
		total += count
		if count > most {
			most, worst = count, fmt.Sprintf("%s had %d, and last %s", c.scope.IDs[node], count, last)
		}
	}
	if total > 0 {
		exits := human.Plural(int64(total), "exit", "exits")
		res.warn("restarts", fmt.Sprintf("the key restart excused %s of servers; %s", exits, worst))
	}
}

// checkClients returns the result of clientInvariant, if the run has clients.
func (c *commands) checkClients() []trace.Invariant {
	if !c.hasClients() {
		return nil
	}
	result := trace.Invariant{Name: clientInvariant, Verdict: Passed}
	for node, id := range c.scope.IDs {
		if !c.specOf(id).IsClient() {
			continue
		}
		result.Evaluations++
		why := "never ran"
		if h := c.hosts[node]; h != nil {
			why = h.Unexercised()
		}
		if why != "" {
			result.Verdict, result.Unexercised = Vacuous, true
			result.Detail = cmp.Or(result.Detail, "the client "+id+" "+why)
		}
	}
	return []trace.Invariant{result}
}
