package overlay

import _ "embed"

var (
	//go:embed net.go.txt
	netSource string
	//go:embed net_fd.go.txt
	netFDSource string
	//go:embed net_options.go.txt
	netOptionsSource string
	//go:embed net_udp.go.txt
	netUDPSource string
	//go:embed net_unix.go.txt
	netUnixSource string
	//go:embed net_raw.go.txt
	netRawSource string
	//go:embed net_poll.go.txt
	pollSource string
	//go:embed net_http.go.txt
	httpSource string
)

// netFiles are the files that the overlay adds for networking, by path below GOROOT/src.
var netFiles = map[string]string{
	"net/sim.go":         netSource,
	"net/sim_fd.go":      netFDSource,
	"net/sim_options.go": netOptionsSource,
	"net/sim_udp.go":     netUDPSource,
	"net/sim_unix.go":    netUnixSource,
	"net/http/sim.go":    httpSource,

	"internal/poll/sim.go": pollSource,

	// The system calls of SyscallConn's callbacks are simulated on two platforms.
	"net/sim_raw.go": netRawSource,
	"net/sim_raw_other.go": `//go:build !(linux && (amd64 || arm64))

package net

const simControlMessages = false

func (fd *simFD) callback(func(uintptr)) bool { return false }
`,
	"net/sim_unsupported.go": `//go:build !linux && !darwin

package net

var _ int = "simulated hosts need Linux or macOS"
`,
}

// inHost returns an edit that makes a function of package net return results in a host, whose network is n.
func inHost(files string, count int, signature, results string) edit {
	return edit{files, count, signature + " {", "$0\nif n := simNet(); n != nil { return " + results + " }"}
}

// netEdits connect package net to the simulated network, and to nothing else.
var netEdits = []edit{
	// Every socket has a simFD, which is either simulated or real.
	{"net/fd_posix.go", 1, "\tpfd poll.FD\n", "\tpfd simFD\n"},
	{"net/fd_posix.go", 1, "\t\"internal/poll\"\n", ""},
	{"net/fd_unix.go", 1, "pfd: poll.FD{", "pfd: simFD{FD: poll.FD{"},
	{"net/fd_unix.go", 1, "\t\t},\n\t\tfamily: family,", "\t\t}},\n\t\tfamily: family,"},
	{"net/fd_unix.go", 1, "func (fd *netFD) accept() (netfd *netFD, err error) {", "$0\nif !fd.pfd.isReal() { return fd.simAccept() }"},
	{"net/rawconn.go", 1, "return &c.fd.pfd", "if !c.fd.pfd.isReal() { return nil }\n$0.FD"},
	{"net/ipsock_posix.go", 1, "\tfamily, ipv6only := favoriteAddrFamily(",
		"if n := simNet(); n != nil { return simOpen(ctx, n, net, sotype, laddr, raddr, ctrlCtxFn) }\n$0"},
	inHost("net/udpsock_posix.go", 2, "MulticastUDP(c *UDPConn, ifi *Interface, ip IP) error", "simListenGroup(c, ifi, ip)"),

	// The kernel cannot copy from or to a simulated socket.
	{"net/sendfile.go", 1, "if !supportsSendfile() {", "if !supportsSendfile() || !c.pfd.isReal() {"},
	{"net/sendfile.go", 1, "&c.pfd,", "&c.pfd.FD,"},
	{"net/splice_linux.go", 1, "written, handled, err = pollSplice(&c.pfd, &s.pfd,",
		"if !c.pfd.isReal() || !s.pfd.isReal() { return }\nwritten, handled, err = pollSplice(&c.pfd.FD, &s.pfd.FD,"},
	{"net/splice_linux.go", 1, "written, handled, err = pollSplice(&uc.fd.pfd, &c.pfd,",
		"if !c.pfd.isReal() { return }\nwritten, handled, err = pollSplice(&uc.fd.pfd.FD, &c.pfd.FD,"},

	// A host opens no real socket.
	{"net/sock_posix.go", 1, "\ts, err := sysSocket(family, sotype, proto)\n",
		"if n := simNet(); n != nil { return simOpenUnix(ctx, n, net, sotype, laddr, raddr, ctrlCtxFn) }\n$0"},
	{"net/unixsock_posix.go", 1, "ln.path[0] != '@' && ln.unlink", "$0 && ln.fd.pfd.ownsFile()"},
	inHost("net/file_posix.go", 1, "func newFileFD(f *os.File) (*netFD, error)", "simFileFD(n, f)"),
	inHost("net/mptcpsock_linux.go", 1, "func supportsMultipathTCP() bool", "false"),

	// A socket from syscall.Socket is unknown to the real poller, and to the runtime's fcntl, which os.NewFile calls.
	{"internal/syscall/unix/fcntl_unix.go", 1, "func Fcntl(fd int, cmd int, arg int) (int, error) {", `$0
if fd >= syscall.SimFirstFile {
	r, _, errno := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(cmd), uintptr(arg))
	if errno != 0 { return -1, errno }
	return int(r), nil
}`},
	{"internal/poll/fd_poll_runtime.go", 1, "type pollDesc struct {", "$0\nsocket simSocket"},
	{"internal/poll/fd_poll_runtime.go", 1, "init(fd *FD) error {", "$0\nif pd.simInit(fd.Sysfd) { return nil }"},
	{"internal/poll/fd_poll_runtime.go", 1, "evict() {", "$0\nif pd.simulated() { pd.socket.Close() }"},
	{"internal/poll/fd_poll_runtime.go", 1, "pollable() bool {", "$0\nif pd.simulated() { return true }"},
	{"internal/poll/fd_poll_runtime.go", 1, "wait(mode int, isFile bool) error {",
		"$0\nif pd.simulated() { return pd.simWait(isFile) }"},
	{"internal/poll/fd_poll_runtime.go", 1, "\tif fd.pd.runtimeCtx == 0 {",
		"if fd.pd.simulated() { if mode == 'w' { return nil }; return fd.pd.socket.SetReadDeadline(t) }\n$0"},

	// A goroutine may block while it uses a simulated descriptor, so those that wait for it must give up their turn.
	{"internal/poll/fd_mutex.go", 1, "type fdMutex struct {\n\tstate uint64", "$0\nsimulated bool"},
	{"internal/poll/fd_mutex.go", 1, "runtime_Semacquire(mutexSema)", "mu.simAcquire(mutexSema)"},
	{"internal/poll/fd_unix.go", 1, "\tfd.SysFile.init()\n", "$0fd.fdmu.simulated = fd.Sysfd >= syscall.SimFirstFile\n"},
	{"internal/poll/fd_unix.go", 1, "runtime_Semacquire(&fd.csema)", "fd.fdmu.simAcquire(&fd.csema)"},

	// Names. lookupIPAddr returns before it can join another host's query.
	{"net/lookup.go", 1, "\tresolverFunc := r.lookupIP\n",
		"if n := simNet(); n != nil { return simLookupIP(ctx, n, network, host, trace) }\n$0"},
	inHost("net/lookup_unix.go", 1, "lookupHost(ctx context.Context, host string) (addrs []string, err error)",
		"simLookupHost(ctx, n, host)"),
	inHost("net/lookup_unix.go", 1, "lookupPort(ctx context.Context, network, service string) (int, error)",
		"lookupPortMap(network, service)"),
	inHost("net/lookup_unix.go", 1, "lookupCNAME(ctx context.Context, name string) (string, error)", "simLookupCNAME(n, name)"),
	inHost("net/lookup_unix.go", 1, "lookupAddr(ctx context.Context, addr string) ([]string, error)", "simLookupAddr(n, addr)"),
	inHost("net/lookup_unix.go", 1, "name string) (string, []*SRV, error)", `"", nil, simNotFound(name)`),
	inHost("net/lookup_unix.go", 1, "name string) ([]*MX, error)", "nil, simNotFound(name)"),
	inHost("net/lookup_unix.go", 1, "name string) ([]*NS, error)", "nil, simNotFound(name)"),
	inHost("net/lookup_unix.go", 1, "lookupTXT(ctx context.Context, name string) ([]string, error)", "nil, simNotFound(name)"),

	// Interfaces. A host leaves the cache of the machine's IPv6 zones alone.
	{"net/interface.go", 4, "= interfaceTable(", "= simInterfaceTable("},
	{"net/interface.go", 2, "= interfaceAddrTable(", "= simInterfaceAddrTable("},
	{"net/interface.go", 1, "\tifat, err := interfaceMulticastAddrTable(", "if simNet() != nil { return nil, nil }\n$0"},
	inHost("net/interface.go", 1, "update(ift []Interface, force bool) (updated bool)", "false"),
	inHost("net/interface.go", 1, "func (zc *ipv6ZoneCache) name(index int) string", "simZones[index]"),

	// Each host has its own default transport and default ServeMux, and no proxy.
	{"net/http/transport.go", 1, "func (t *Transport) roundTrip(req *Request) (_ *Response, err error) {", "$0\nt = t.simOwn()"},
	{"net/http/transport.go", 1, "func (t *Transport) RegisterProtocol(scheme string, rt RoundTripper) {",
		"$0\nif scheme != \"https\" { t = t.simOwn() }"}, // HTTP/2 registers https while simOwn clones the transport
	{"net/http/transport.go", 1, "func (t *Transport) CloseIdleConnections() {", "$0\nt = t.simOwn()"},
	{"net/http/transport.go", 1, "func (t *Transport) CancelRequest(req *Request) {", "$0\nt = t.simOwn()"},
	{"net/http/transport.go", 1, "\treturn envProxyFunc()(req.URL)", "if simLocals() != nil { return nil, nil }\n$0"},
	{"net/http/server.go", 1, "func (mux *ServeMux) registerErr(patstr string, handler Handler) error {", "$0\nmux = mux.simOwn()"},
	{"net/http/server.go", 1, "func (mux *ServeMux) findHandler(r *Request) (h Handler, patStr string, _ *pattern, matches []string) {",
		"$0\nmux = mux.simOwn()"},
	{"net/http/server.go", 6, ".mux121.", ".simOwn().mux121."},
}
