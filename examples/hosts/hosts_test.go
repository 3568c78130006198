//go:build meshsim_host

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"examples/hosts/internal/exampletest"
)

func TestMain(m *testing.M) { exampletest.Main(m, main) }

var command = exampletest.Command

func TestRunsAreIdentical(t *testing.T) {
	for _, name := range []string{"http2", "quic", "raft", "memberlist", "grpc", "bbolt", "mdns", "serf", "yggdrasil"} {
		t.Run(name, func(t *testing.T) { exampletest.Repeatable(t, name+".toml") })
	}
}

// Without faults, the workloads of examples/hosts/README.md must pass, or a search would fail for the wrong reason.
// serf is left out, since its workload can meet the bug "leaving" without any fault.
func TestWorkloadsPassWithoutFaults(t *testing.T) {
	for _, name := range []string{"bbolt", "grpc", "http2", "mdns", "memberlist", "quic", "yggdrasil"} {
		t.Run(name, func(t *testing.T) { command(t, 0, nil, "run", "hunt/"+name+".toml", "--no-file") })
	}
}

func TestVolatileStoreIsFound(t *testing.T) {
	dir := t.TempDir()
	command(t, 1, nil, "fuzz", "raft.toml", "--set", "node_defaults.params.store=volatile",
		"--runs", "50", "--fail-fast", "--workers", "1", "--out", dir)
	files, err := filepath.Glob(filepath.Join(dir, "*.fail.toml"))
	if err != nil || len(files) != 1 {
		t.Fatalf("got the failure files %v (%v), want one", files, err)
	}
	failure, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(failure, []byte("outages = [")) || bytes.Contains(failure, []byte(`duration = "40s"`)) {
		t.Errorf("the failure was not shrunk to a shorter run with a list of crashes:\n%s", failure)
	}
	command(t, 0, nil, "replay", files[0])
	explanation := command(t, 0, nil, "explain", files[0])
	for _, want := range []string{"state_machine_safety", "node down", "applied", "logs INFO"} {
		if !strings.Contains(explanation, want) {
			t.Errorf("the explanation lacks %q:\n%s", want, explanation)
		}
	}
}

func TestDiskPasses(t *testing.T) {
	command(t, 0, nil, "fuzz", "raft.toml", "--runs", "20", "--out", t.TempDir())
}

func TestMistakesAreFound(t *testing.T) {
	exampletest.Fails(t, "grpc.toml", "ignore_errors=true", "notices the partition")
	exampletest.Fails(t, "bbolt.toml", "no_sync=true", "host_programs")
	exampletest.Fails(t, "mdns.toml", "cache=true", "notices the partition")
	exampletest.Fails(t, "serf.toml", "join_once=true", "at the end")
	exampletest.Fails(t, "yggdrasil.toml", "new_key=true", "at the end")
}

func TestKillAndPowerFailureCorruptBbolt(t *testing.T) {
	out := command(t, 1, nil, "run", "hunt/reopen.toml", "--no-file", "--no-rerun")
	if !strings.Contains(out, "host_programs") {
		t.Errorf("the run fails for another reason:\n%s", out)
	}
}

func TestWiresharkDecodesTheTraffic(t *testing.T) {
	if _, err := exec.LookPath("tshark"); err != nil {
		t.Skip(err)
	}
	for name, filter := range map[string]string{
		"grpc":  `grpc && http2.headers.path == "/grpc.health.v1.Health/Check"`,
		"http2": `tls.handshake.extensions_alpn_str == "h2"`,
		"mdns":  `dns.qry.name == "_mesh._udp.local" && ipv6.dst == ff02::fb`,
	} {
		capture := filepath.Join(t.TempDir(), name+".pcapng")
		command(t, 0, nil, "export", name+".toml", "--out", capture)
		matches := func(filter string) int {
			out, err := exec.Command("tshark", "-r", capture, "-o", "tcp.check_checksum:true", "-o", "ip.check_checksum:true",
				"-o", "udp.check_checksum:true", "-d", "tcp.port==9000,http2", "-Y", filter).Output()
			if err != nil {
				t.Fatal(err)
			}
			return bytes.Count(out, []byte("\n"))
		}
		if matches(filter) == 0 || matches("tcp.checksum.status == 0 || udp.checksum.status == 0 || ip.checksum.status == 0") > 0 {
			t.Errorf("%s: no packet matches %s, or a checksum is wrong", name, filter)
		}
	}
}
