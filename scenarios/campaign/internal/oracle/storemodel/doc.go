// Package storemodel is the reference model of docs/protocols.md, "Stores". It gives each node the
// inputs that the trace shows, predicts its steps in order, and reports the first step that differs.
//
// Begin with Check in model.go. agenda.go has a node's timers, and steps.go compares
// the predictions with the trace. The other files have the rules.
package storemodel
