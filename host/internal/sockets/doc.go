// Package sockets is the network stack of a simulated host: IP addresses, ports, UDP, and blocking
// TCP sockets on top of package tcp. In a build with the overlay, package net finds the caller's Stack
// through the runtime and calls its exported methods; scenarios/hosting/overlay has that side.
//
// docs/spec/go-daemons.md describes the addresses, options and limits that programs see. Linux is the reference:
// TestCallsMatchLinux makes generated calls on both, and lists the deliberate differences.
//
// A closed UDP port answers with an ICMP message, which the trace counts as UDP. A connected socket reports it
// as "connection refused".
//
// # Package net/http
//
// Each incarnation gets its own copy of http.DefaultTransport and http.DefaultServeMux when it first uses
// them, with the settings and handlers that they have then. The variables themselves and their fields,
// such as http.DefaultClient.Timeout, are shared by all hosts, so set them in main only.
// Proxy settings in the environment are ignored. Other clients and transports belong inside the program:
// one in a package-level variable would share its connections between hosts.
package sockets
