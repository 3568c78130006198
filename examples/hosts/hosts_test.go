//go:build meshsim_host

package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

var runs = flag.Int("runs", 20, "the number of runs per scenario that must be identical")

// asCommand is an environment variable that turns the test binary into the command.
const asCommand = "HOSTS_EXAMPLE_COMMAND"

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		main()
	}
	m.Run()
}

// command runs the example in a new process, requires an exit status, and returns the output.
func command(t *testing.T, status int, env []string, args ...string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), self, args...)
	cmd.Env = append(append(os.Environ(), asCommand+"=1"), env...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); cmd.ProcessState.ExitCode() != status {
		t.Fatalf("%v %v: got %v, want exit status %d\n%s%s", env, args, err, status, &stdout, &stderr)
	}
	return stdout.String()
}

// TestRunsAreIdentical requires that each scenario passes with one digest, whatever the settings
// of Go's scheduler and collector. The digest covers the bytes of every packet.
func TestRunsAreIdentical(t *testing.T) {
	for _, name := range []string{"http2", "quic", "raft", "memberlist", "grpc", "bbolt", "mdns", "serf"} {
		t.Run(name, func(t *testing.T) {
			command(t, 0, nil, "check", name+".toml")
			var first string
			for i := range *runs {
				env := []string{
					fmt.Sprint("GOMAXPROCS=", []int{1, 2, 8}[i%3]),
					fmt.Sprint("GOGC=", []int{100, 400, 200, 10}[i%4]),
				}
				var result struct{ Verdict, Digest string }
				out := command(t, 0, env, "run", name+".toml", "--json", "--out", t.TempDir())
				if err := json.Unmarshal([]byte(out), &result); err != nil {
					t.Fatal(err)
				}
				if i == 0 {
					first = result.Digest
				}
				if result.Verdict != "passed" || result.Digest == "" || result.Digest != first {
					t.Errorf("run %d with %v: got %+v, want a pass with digest %s", i+1, env, result, first)
				}
			}
		})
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
	for name, mistake := range map[string]string{"grpc": "ignore_errors", "bbolt": "no_sync", "mdns": "cache", "serf": "join_once"} {
		command(t, 1, nil, "run", name+".toml", "--set", "node_defaults.params."+mistake+"=true", "--no-file", "--no-rerun")
	}
}

func TestWiresharkDecodesTheTraffic(t *testing.T) {
	if _, err := exec.LookPath("tshark"); err != nil {
		t.Skip(err)
	}
	for name, filter := range map[string]string{
		"grpc":  `grpc && http2.headers.path == "/grpc.health.v1.Health/Check"`,
		"http2": `tls.handshake.extensions_alpn_str == "h2"`,
		"mdns":  `dns.qry.name == "_mesh._udp.local" && ip.dst == 224.0.0.251`,
	} {
		capture := filepath.Join(t.TempDir(), name+".pcapng")
		command(t, 0, nil, "export", name+".toml", "--out", capture)
		matches := func(filter string) int {
			out, err := exec.Command("tshark", "-r", capture, "-o", "tcp.check_checksum:true", "-o", "ip.check_checksum:true", "-d", "tcp.port==9000,http2", "-Y", filter).Output()
			if err != nil {
				t.Fatal(err)
			}
			return bytes.Count(out, []byte("\n"))
		}
		if matches(filter) == 0 || matches("tcp.checksum.status == 0 || ip.checksum.status == 0") > 0 {
			t.Errorf("%s: no packet matches %s, or a checksum is wrong", name, filter)
		}
	}
}
