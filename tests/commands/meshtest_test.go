//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"bufio"
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestMeshtest(t *testing.T) {
	p := newProject(t)
	p.tiny()
	meshtest.Fuzz(t, p.path("tiny.toml"), 1, scenarios.Options{})
}

func TestCommandBesideFunctionHost(t *testing.T) {
	hosts := host.Programs{"client": func(h *host.Host) error {
		conn, err := net.Dial("tcp", "n0:7000")
		if err != nil {
			return err
		}
		fmt.Fprintln(conn, "hello")
		reply, err := bufio.NewReader(conn).ReadString('\n')
		h.Report("bytes", float64(len(reply)))
		return err
	}}
	if _, err := hosts.Runtime(); err != nil {
		t.Skip(err)
	}
	p := newProject(t)
	p.scenario(`node_defaults.command = ["bin/tiny", "serve"]
node = [{ id = "n1", go = "client" }]
expect = [{ at_end = "program('n1').bytes == 6" }]`)
	meshtest.Fuzz(t, p.path("s.toml"), 2, scenarios.Options{Hosts: hosts})
}

// failures collects the errors of a test that is meant to fail.
type failures struct {
	testing.TB
	text string
}

func (f *failures) Error(args ...any) { f.text += fmt.Sprint(args...) }

func TestMeshtestExplainsAndRepeats(t *testing.T) {
	p := newProject(t)
	p.scenario(`node_defaults.command = ["bin/probe", "panic"]`)
	t.Chdir(p.dir)
	first, again := &failures{TB: t}, &failures{TB: t}
	meshtest.Fuzz(first, "s.toml", 1, scenarios.Options{})
	require.Contains(t, first.text, "panic: broken")
	require.NotContains(t, first.text, "can't")
	meshtest.Fuzz(again, "testdata/"+t.Name()+"/s-1.fail.toml", 1, scenarios.Options{Exec: schema.ExecRules{Allow: true, Dir: "."}})
	require.Contains(t, again.text, "panic: broken")
}
