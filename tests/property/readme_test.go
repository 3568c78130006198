//go:build full

package property_test

import (
	"testing"
	"time"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

func TestMeshKeepsItsPromise(t *testing.T) {
	nodes := scenarios.Options{} // the built-in ones; set NewPolicy, NewNode or NewTrust to test yours
	promise := meshtest.Promise{Nodes: 50, Recovery: 30 * time.Second, Paths: meshtest.Fastest}
	meshtest.CheckRouting(t, nodes, promise)     // connected nodes reach each other again
	meshtest.CheckHopLimit(t, nodes, promise)    // no message goes too far, or stops too early
	meshtest.CheckConvergence(t, nodes, promise) // honest nodes trust each other, and block a liar
}
