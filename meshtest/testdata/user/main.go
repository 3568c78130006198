// Command user stands for a user's module in the tests of meshtest.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// lenient never blocks a peer.
type lenient struct{ trust.StateMachine }

func (m lenient) Judge(e trust.Evidence) trust.Level {
	if level := m.StateMachine.Judge(e); level != trust.Blocked {
		return level
	}
	return e.Level
}

var options = scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return lenient{}, nil }}

func main() { os.Exit(cli.MainWith(options)) }
