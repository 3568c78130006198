//go:build meshsim_host

package main

import (
	"testing"

	"examples/hosts/internal/exampletest"
)

func TestMain(m *testing.M) { exampletest.Main(m, main) }

func TestGossipsub(t *testing.T) {
	for _, file := range []string{"tcp.toml", "quic.toml"} {
		exampletest.Repeatable(t, file)
		exampletest.Fails(t, file, "connect_once=true", "at the end")
	}
}
