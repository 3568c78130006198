package overlay

import _ "embed"

//go:embed net.go.txt
var netSource string

// netFiles are the files that the overlay adds for networking, by path below GOROOT/src.
var netFiles = map[string]string{"net/sim.go": netSource}

// netEdits connect package net of Go 1.26 to the simulated network, and to nothing else.
var netEdits = []edit{
	{"net/dial.go", 1, "func (d *Dialer) DialContext(ctx context.Context, network, address string) (Conn, error) {", "$0\nif n := simNet(); n != nil { return simDial(ctx, n, d, network, address) }"},
	{"net/dial.go", 1, "func (lc *ListenConfig) Listen(ctx context.Context, network, address string) (Listener, error) {", "$0\nif n := simNet(); n != nil { return n.Listen(network, address) }"},
	{"net/dial.go", 1, "func (lc *ListenConfig) ListenPacket(ctx context.Context, network, address string) (PacketConn, error) {", "$0\nif n := simNet(); n != nil { return n.ListenPacket(network, address) }"},
	{"net/sock_posix.go", 1, "\ts, err := sysSocket(family, sotype, proto)\n", "if simNet() != nil { return nil, errSimulated }\n$0"},
	{"net/lookup.go", 1, "func (r *Resolver) LookupHost(ctx context.Context, host string) (addrs []string, err error) {", "$0\nif simNet() != nil { return nil, errSimulated }"},
	{"net/lookup.go", 1, "\tif trace != nil && trace.DNSStart != nil {", "if simNet() != nil { return nil, errSimulated }\n$0"},
}
