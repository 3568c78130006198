// Package sockets is the network stack of a simulated host: IP addresses, ports, UDP, and blocking
// TCP sockets on top of package tcp. In a build with the overlay, package net finds the caller's Stack
// through the runtime and calls its exported methods; internal/hosting/overlay has that side.
//
// # Addresses
//
// Node i has the addresses 10.0.0.0, fd00:: and fe80:: plus i + 1 on eth0, and 127.0.0.0/8 and ::1 on lo.
// Node names and localhost resolve at once, to IPv6 only if the network is one such as "tcp6". Other names,
// and all SRV, MX, NS and TXT records, are not found. No name server is asked, not even through
// Resolver.Dial. Other addresses are unreachable. Raw IP and Unix sockets are refused.
//
// A wildcard socket of "tcp" or "udp" serves both IP versions. Unlike on Linux, its address is 0.0.0.0, and it
// reports IPv4 peers by their plain addresses. Link-local addresses are routed like the others. A multicast or
// broadcast reaches the node's direct neighbours, by wire or radio. A packet from a host to itself takes up
// to 50 µs, is never lost, and does not appear in the trace.
//
// # Limits
//
//   - Every path has one MTU: the smallest mtu of any link or fault, between 512 and 1,500 bytes. Links with
//     a smaller one drop large packets.
//   - A datagram holds up to 65,507 bytes, and its headers take 28; over IPv6, 65,527 and 48. It is
//     fragmented unless IP_MTU_DISCOVER forbids that. A host keeps 64 incomplete datagrams, each for 30 s.
//   - A UDP socket queues 256 small datagrams or 92 large ones, and drops further ones. SetReadBuffer
//     changes that, up to 8 MiB.
//   - A closed UDP port answers with a 56-byte ICMP message, which the trace counts as UDP.
//     A connected socket reports it as "connection refused".
//   - A listener holds 4,096 connections that were not accepted yet, including incomplete handshakes.
//     It ignores further requests, which their senders repeat.
//   - Ephemeral ports are 32768 to 60999.
//   - Keep-alive settings, SetLinger(0), SO_REUSEPORT, TCP_USER_TIMEOUT and the options for multicast work.
//     Others succeed and do nothing, and the run's summary lists them. TCP buffers have
//     1 MiB in each direction, unless SetReadBuffer changes one.
//   - Control messages (ECN, packet information) are neither sent nor received. File is refused.
//   - On linux/amd64 and linux/arm64, SyscallConn offers setsockopt, getsockopt for the buffer sizes, read
//     and write for TCP, and recvmsg, recvmmsg and sendmsg for UDP. Elsewhere Control does nothing, and
//     Read and Write are refused; pass libraries a struct{ net.PacketConn } there.
//   - A socket works only in the incarnation that opened it, and a real socket does not work in a host.
//
// # Package net/http
//
// Each incarnation gets its own copy of http.DefaultTransport and http.DefaultServeMux when it first uses
// them, with the settings and handlers that they have then. The variables themselves and their fields,
// such as http.DefaultClient.Timeout, are shared by all hosts, so set them in main only.
// Proxy settings in the environment are ignored. Other clients and transports belong inside the program:
// one in a package-level variable would share its connections between hosts.
package sockets
