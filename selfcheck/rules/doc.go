// Package rules checks the built-in protocols against docs/spec/protocols.md. Each [Rule] is a model that
// package machine replays from the events of a run, so none needs a further run.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Models are written from the specification rather than from the code that they check. They take
// expected values from the scenario, and read messages in their wire format.
package rules
