//go:build linux && amd64

package command

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"meshsim/scenarios/hosting/wire"
)

func TestMain(m *testing.M) {
	if os.Getenv(wire.Variable) == "" {
		os.Exit(m.Run())
	}
	actAsChild(os.Args[1])
}

func bootAs(role string, args ...string) wire.Input {
	args = append([]string{"child", role}, args...)
	env := []string{"K=v", "GOGC=50", "GOMAXPROCS=2", "LD_PRELOAD=none.so", wire.Variable + "=9"}
	return wire.Input{Kind: wire.Boot, Program: &wire.Program{Path: "/proc/self/exe", Args: args, Env: env}}
}

// actAsChild handles one input, and then ignores even the end of its pipe.
func actAsChild(role string) {
	_ = wire.Read(os.NewFile(wire.InputDescriptor, ""), new(wire.Input))
	replies := os.NewFile(wire.ActionDescriptor, "")
	defer replies.Close() // otherwise the garbage collector may close it early
	switch role {
	case "echo":
		_ = wire.Write(replies, &reply{{Text: fmt.Sprint(os.Args[2:], os.Environ()), Tag: uint64(os.Getpid())}})
	case "simulator":
		actions, _ := (&child{limit: replyLimit}).ask(bootAs("echo"))
		_ = wire.Write(replies, &actions)
	case "fatal":
		fmt.Fprintln(os.Stderr, "noise")
		new(sync.Mutex).Unlock()
	case "noisy":
		fmt.Fprint(os.Stderr, strings.Repeat("x", 2*maxCrashReport))
		os.Exit(7)
	case "killed":
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	}
	time.Sleep(replyLimit)
}

func TestChild(t *testing.T) {
	for name, c := range map[string]struct {
		in        wire.Input
		hangs     bool
		text, err string
	}{
		"no shell": {in: bootAs("echo", "$K;*"), text: "[$K;*] [MESHSIM_GUEST=3 GOMAXPROCS=1 GOGC=50]"},
		"fatal":    {in: bootAs("fatal"), text: "died: fatal error: sync: unlock of unlocked mutex"},
		"noisy":    {in: bootAs("noisy"), err: `exit status 7: "xxx`},
		"killed":   {in: bootAs("killed"), err: "signal: killed"},
		"hung":     {in: bootAs("hung"), hangs: true, text: "machine-dependent"},
		"missing":  {in: wire.Input{Program: &wire.Program{Path: t.TempDir() + "/none"}}, err: "no such file"},
	} {
		t.Run(name, func(t *testing.T) {
			process := &child{limit: replyLimit}
			if c.hangs {
				process.limit = watchTicks * time.Millisecond
			}
			actions, err := process.ask(c.in)
			process.close()
			var last wire.Action
			overran := false
			for _, last = range actions {
				overran = overran || last.Kind == wire.Overran
			}
			wantText(t, "reply", last.Text, c.text)
			wantText(t, "error", errorText(err), c.err)
			if overran != c.hangs || len(process.crashReport) > maxCrashReport {
				t.Errorf("overran: %v; the report has %d bytes", overran, len(process.crashReport))
			}
		})
	}
}

func TestChildEndsWithKilledSimulator(t *testing.T) {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil { // to inherit the orphan
		t.Fatal(err)
	}
	simulator := &child{limit: replyLimit}
	actions, err := simulator.ask(bootAs("simulator"))
	simulator.close()
	if err != nil || len(actions) != 1 {
		t.Fatal(actions, err)
	}
	var status syscall.WaitStatus
	if _, err := syscall.Wait4(int(actions[0].Tag), &status, 0, nil); err != nil || status.Signal() != syscall.SIGKILL {
		t.Errorf("the orphan ended with the status %#x, error %v; want SIGKILL", status, err)
	}
}
