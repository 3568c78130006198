package main

import (
	"testing"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

// These tests are meant to fail.

func TestMissed(t *testing.T)            { meshtest.Fuzz(t, "missed.toml", 2, scenarios.Options{}) }
func TestMissedWithOwnRule(t *testing.T) { meshtest.Fuzz(t, "missed.toml", 2, options) }

func TestMissedInCheck(t *testing.T) {
	s, err := scenarios.Load(nil, "liar.toml")
	if err != nil {
		t.Fatal(err)
	}
	meshtest.CheckProperty(t, options, func(*rapid.T) *scenarios.Scenario { return s }, nil)
}
