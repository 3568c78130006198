// Package machine is the lifecycle of a host: it boots, steps, kills and restarts a program, and applies faults to it.
// Function hosts use it in the simulator's process, and commands in their own.
//
// The overlay copies it into the standard library, below package net, so it must not import net or the simulator.
package machine
