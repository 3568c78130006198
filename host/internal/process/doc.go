// Package process turns goroutines into a deterministic state machine. Each step gives them
// the time and an input, waits until all of them are blocked, and returns the time of their
// next timer. The result depends only on the seed and the inputs.
//
// Processes need the runtime overlay of meshsim/scenarios/hosting/overlay. Without it the package
// builds, but [Available] is false.
package process
