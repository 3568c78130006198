//go:build meshsim_host

package sockets_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestNames(t *testing.T) {
	// If a lookup escaped the simulation, it would end here and not at a name server.
	r := &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		t.Error("a host asked a name server")
		return nil, errors.New("no name server")
	}}
	ctx := context.Background()
	newNetwork(t).run(1, func() {
		for name, ip := range map[string]string{"n0": "10.0.0.1", "N1.": "10.0.0.2", "localhost": "127.0.0.1"} {
			assert.Equal(t, []string{ip}, must(r.LookupHost(ctx, name)))
			assert.Equal(t, ip, must(r.LookupIP(ctx, "ip4", name))[0].String())
			assert.Equal(t, ip, must(r.LookupIPAddr(ctx, name))[0].String())
			assert.Equal(t, ip, must(r.LookupNetIP(ctx, "ip", name))[0].String())
		}
		assert.Equal(t, []string{"n0"}, must(r.LookupAddr(ctx, "10.0.0.1")))
		assert.Equal(t, "n0.", must(r.LookupCNAME(ctx, "n0")))

		_, _, srvErr := r.LookupSRV(ctx, "", "", "n0")
		for i, err := range []error{
			errOf(r.LookupHost(ctx, "n2")), errOf(r.LookupIPAddr(ctx, "n2")), errOf(r.LookupCNAME(ctx, "n2")),
			errOf(r.LookupAddr(ctx, "10.0.0.3")), errOf((&net.Dialer{Resolver: r}).Dial("tcp", "n2:80")),
			errOf(r.LookupMX(ctx, "n0")), errOf(r.LookupNS(ctx, "n0")), errOf(r.LookupTXT(ctx, "n0")), srvErr,
		} {
			dns, ok := errors.AsType[*net.DNSError](err)
			assert.True(t, ok && dns.IsNotFound, "%d: %v", i, err)
		}
	})
}

func TestInterfaces(t *testing.T) {
	newNetwork(t).run(1, func() {
		assert.Equal(t, "[127.0.0.1/8 ::1/128 10.0.0.2/8 fd00::2/64 fe80::2/64]", fmt.Sprint(must(net.InterfaceAddrs())))
		assert.Len(t, must(net.Interfaces()), 2)
		assert.Equal(t, "[10.0.0.2/8 fd00::2/64 fe80::2/64]", fmt.Sprint(must(must(net.InterfaceByName("eth0")).Addrs())))
		assert.Equal(t, "lo", must(net.InterfaceByIndex(1)).Name)
		assert.Error(t, errOf(net.InterfaceByIndex(3)))
	})
}

func TestHostsReachNoRealSocket(t *testing.T) {
	l := must(net.Listen("tcp4", "127.0.0.1:0")).(*net.TCPListener)
	defer l.Close()
	client, server := must(net.Dial("tcp", l.Addr().String())), must(l.Accept())
	defer server.Close()
	file := must(l.File())
	defer file.Close()
	path := filepath.Join(t.TempDir(), "s")

	newNetwork(t).run(0, func() {
		assert.ErrorIs(t, errOf(net.Dial("tcp", l.Addr().String())), syscall.ECONNREFUSED)
		assert.NoError(t, errOf(net.Listen("tcp", l.Addr().String())), "the real listener has this port")
		assert.NoError(t, errOf(net.Listen("unix", path)))
		for i, err := range []error{
			errOf(client.Write([]byte("leak"))), client.Close(), errOf(net.FileListener(file)),
			errOf(net.ListenPacket("unixgram", path)), errOf(net.ListenPacket("ip4:icmp", "")),
			errOf(must(net.ListenUDP("udp", nil)).File()),
		} {
			assert.ErrorIs(t, err, errors.ErrUnsupported, i)
		}
	})

	assert.NoFileExists(t, path)
	must(client.Write([]byte("real")))
	assert.NoError(t, client.Close())
	assert.Equal(t, "real", string(must(io.ReadAll(server))))
}

func TestSocketsBelongToOneHost(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	var c net.Conn
	n.run(1, func() { c = dial() })
	n.run(0, func() { assert.ErrorContains(t, errOf(c.Write([]byte("x"))), "package-level variables") })
}

func init() {
	http.HandleFunc("/init/{rest...}", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.PathValue("rest")) })
}

func TestEachIncarnationHasItsOwnHTTPDefaults(t *testing.T) {
	t.Setenv("HTTP_PROXY", "http://n0:3128")
	serve := func(text string) func() {
		return func() {
			http.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, text) })
			panic(http.ListenAndServe(":80", nil))
		}
	}
	get := func(url string) string {
		response := must(http.Get(url))
		defer response.Body.Close()
		return string(must(io.ReadAll(response.Body)))
	}
	n := newNetwork(t)
	n.start(0, serve("zero"))
	n.start(1, serve("one"))
	n.run(0, func() {
		assert.Equal(t, "zero one a/b", get("http://n0/")+" "+get("http://n1/")+" "+get("http://n1/init/a/b"))
	})
	n.run(1, func() {
		for _, roundTrips := range []time.Duration{2, 1} { // the second request reuses the connection
			start := time.Now()
			assert.Equal(t, "zero", get("http://n0/"))
			assert.Equal(t, roundTrips*2*latency, time.Since(start))
		}
	})
	n.restart(0)
	n.start(0, serve("again"))
	n.run(0, func() { assert.Equal(t, "again", get("http://n0/")) })
	n.run(1, func() { assert.Equal(t, "again", get("http://n0/")) })

	_, pattern := http.DefaultServeMux.Handler(must(http.NewRequest("GET", "/", nil)))
	assert.Empty(t, pattern, "a host's handler is visible outside of it")
}

func TestFilesAreCopiedWithoutSendfile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f")
	assert.NoError(t, os.WriteFile(path, []byte("content"), 0o600))
	f := must(os.Open(path))
	defer f.Close()
	n := newNetwork(t)
	n.serve(func(c *net.TCPConn) { must(io.Copy(c, f)); c.Close() })
	n.run(1, func() { assert.Equal(t, "content", string(must(io.ReadAll(dial())))) })
}
