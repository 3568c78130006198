// Command credit is meshsim with a custom trust rule: a truth earns 1, a lie costs 2, and debtors are blocked.
package main

import (
	"fmt"
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

type credit struct {
	trust.StateMachine
	balance map[sim.NodeID]int
}

func (c credit) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Repeated:
	case e.Kind == trust.Override:
		delete(c.balance, e.Peer)
	case e.Kind == trust.Verified:
		c.balance[e.Peer]++
	case e.Kind == trust.Conflict:
		c.balance[e.Peer] -= 2
	}
	switch {
	case c.balance[e.Peer] < 0:
		return trust.Blocked
	case e.Kind == trust.Conflict:
		return e.Level
	}
	return c.StateMachine.Judge(e)
}

func (c credit) Describe(peer sim.NodeID) string { return fmt.Sprint("balance ", c.balance[peer]) }

var options = scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) {
	return credit{balance: map[sim.NodeID]int{}}, nil
}}

func main() { os.Exit(cli.MainWith(options)) }
