// Package linkmodel is the reference model of wires. From the scenario and the packets that nodes
// send, it recomputes every packet's way through the uplink, the queue, the link and the downlink, up
// to the instant at which the receiver handles it. Each event of a wire must be one that the model
// predicts, and each one that it predicts must happen.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The model is written from docs/spec/links.md. It uses none of netmodel's code, and only the
// random streams and ratios of sim. Begin with Check in model.go.
package linkmodel
