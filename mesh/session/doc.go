// Package session carries a node's messages through the reliable sessions of package rtt.
// docs/spec/protocols.md, "Sessions", has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with session.go, which passes a node's inputs to its sessions. output.go carries out what they
// decide, and segment.go writes their segments.
package session
