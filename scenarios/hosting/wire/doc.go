// Package wire defines the data that the simulator exchanges with the machine of a host.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// It imports only the standard library, and nothing that depends on package net, because the overlay copies it
// into commands.
package wire
