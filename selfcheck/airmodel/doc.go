// Package airmodel is the reference model of the radio channel. From a run's frames and the scenario's
// links and faults, it recomputes the outcome of every frame at every receiver, and the times at which
// each radio may send.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The model is written from docs/spec/radio.md and uses none of the code in netmodel/radio. It has its
// own defaults and air times (channel.go), compares frames in pairs (outcomes.go), and replays each
// radio's queue (queue.go, access.go). It repeats the random draws of back-offs, jitter and losses.
// Begin with Check in model.go.
package airmodel
