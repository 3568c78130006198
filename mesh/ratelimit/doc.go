// Package ratelimit polices the packets that a node receives, with one token bucket per neighbour.
// See docs/spec/protocols.md, "Rate limit".
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The limit wraps a node, so a scenario without one pays nothing for it.
//
// The limit keeps a flooder from filling a slow link, but the junk that an honest neighbour relays uses
// up that neighbour's allowance. The table gives the mean of traffic.flows.outbound.delivery_ratio over
// seeds 1 to 30 for variants of the built-in scenario rate-limit, in which honest messages share a link
// with relayed junk. docs/trust/attacks-and-defences.md has the figures for the built-in itself.
//
//	shared link   latency      without a limit   with "50/s"
//	200 kbit/s    5 ms           8 %             20 %
//	unlimited     1 to 30 ms   100 %             69 %
//	unlimited     5 ms         100 %             16 %
//
// Constant latency is the worst case, because the junk arrives in step with the tokens.
package ratelimit
