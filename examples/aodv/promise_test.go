package main

import (
	"testing"
	"time"

	"meshsim/meshtest"
)

// Raise Nodes to 50 for a longer search.
func TestPromise(t *testing.T) {
	promise := meshtest.Promise{Nodes: 6, Recovery: 30 * time.Second}
	meshtest.CheckRouting(t, options, promise)
	meshtest.CheckHopLimit(t, options, promise)
}
