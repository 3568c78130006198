// Package congestion has the round-trip estimator (RFC 6298) and the NewReno congestion
// window (RFC 9002) that the sessions of package rtt and the TCP of hosts share.
package congestion
