package main

import (
	"testing"

	"meshsim/meshtest"
)

// One truth earns trust, and a peer without credit is blocked for its first lie.
func TestTrustConverges(t *testing.T) {
	meshtest.CheckConvergence(t, options, meshtest.Promise{Nodes: 6, Truths: 1, Lies: 1})
}
