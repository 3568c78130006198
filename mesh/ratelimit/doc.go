// Package ratelimit polices the packets that a node receives, with one token bucket per neighbour.
// See docs/spec/protocols.md, "Rate limit".
//
// The limit wraps a node, so a scenario without one pays nothing for it.
package ratelimit
