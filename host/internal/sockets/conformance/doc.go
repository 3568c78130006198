// Package conformance tests a host's sockets with golang.org/x/net. It is a separate module, because
// that library would force newer dependencies on meshsim.
package conformance
