package command

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"sync/atomic"
	"time"

	"meshsim/internal/testcache"
	"meshsim/scenarios/hosting/wire"
)

const (
	// replyLimit is twice the limit of the child's own watchdog, which can also tell where the program is stuck.
	replyLimit = time.Minute
	watchTicks = 60 // the limit is counted in ticks, so that a suspended simulator doesn't blame its children

	maxCrashReport = 256 << 10
	fatalStatus    = 2 // of a fatal error in the Go runtime
)

const hungCause = "watchdog: the command's process stopped responding (a machine-dependent verdict)"

// child is the process of a node. It lasts for the whole run, and replaces its own image for each start of the program.
type child struct {
	limit time.Duration // of the real time for one reply

	cmd               *exec.Cmd // nil until the first start
	requests, replies *os.File
	reader            *bufio.Reader
	closed            bool
	reaped            chan struct{}

	phase atomic.Uint64 // odd while a reply is due
	hung  atomic.Bool

	// The real stderr has only what the Go runtime prints. It may be read after close.
	crashReport []byte
	reportPhase uint64
}

func (c *child) ask(in wire.Input) (actions []wire.Action, err error) {
	if c.closed || c.cmd == nil && in.Program == nil {
		return nil, nil
	}
	if c.cmd == nil {
		if err := c.launch(in.Program); err != nil {
			c.close()
			return nil, fmt.Errorf("can't start its process: %w", err)
		}
	}
	c.phase.Add(1)
	defer c.phase.Add(1)
	if err = wire.Write(c.requests, &in); err == nil {
		err = wire.Read(c.reader, &actions)
	}
	if err != nil {
		return c.lost(err)
	}
	for _, a := range actions {
		if a.Kind == wire.Overran { // the program is still spinning
			c.close()
		}
	}
	return actions, nil
}

func (c *child) launch(p *wire.Program) (err error) {
	if err := Supported(); err != nil {
		return err
	}
	if err := testcache.Disable(); err != nil {
		return err
	}
	var theirRequests, theirReplies *os.File
	if theirRequests, c.requests, err = blockingPipe(); err != nil {
		return err
	}
	defer theirRequests.Close()
	if c.replies, theirReplies, err = blockingPipe(); err != nil {
		return err
	}
	defer theirReplies.Close()
	cmd := &exec.Cmd{
		Path: p.Path, Args: p.Args, Env: wire.Environ(p.Env), Dir: "/", Stderr: c,
		ExtraFiles: []*os.File{theirRequests, theirReplies}, SysProcAttr: tiedToThread(), WaitDelay: 10 * time.Second,
	}
	c.reader, c.reaped = bufio.NewReaderSize(c.replies, 64<<10), make(chan struct{})
	started := make(chan error)
	go func() {
		runtime.LockOSThread() // otherwise another goroutine could end this thread, and the child with it
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		started <- err
		if err == nil {
			c.watch(cmd.Process)
		}
	}()
	if err := <-started; err != nil {
		return err
	}
	c.cmd = cmd
	return nil
}

// watch kills the process if a reply takes too long.
func (c *child) watch(process *os.Process) {
	ticker := time.NewTicker(c.limit / watchTicks)
	defer ticker.Stop()
	var last uint64
	for stuck := 0; stuck < watchTicks; stuck++ {
		select {
		case <-c.reaped:
			return
		case <-ticker.C:
		}
		if phase := c.phase.Load(); phase != last || phase%2 == 0 {
			last, stuck = phase, 0
		}
	}
	c.hung.Store(true)
	_ = process.Kill() // fails if it has just ended
}

// Write keeps the beginning of what the process has written to its real stderr during the latest step.
func (c *child) Write(data []byte) (int, error) {
	if phase := c.phase.Load(); phase != c.reportPhase {
		c.crashReport, c.reportPhase = c.crashReport[:0], phase
	}
	c.crashReport = append(c.crashReport, data[:min(len(data), maxCrashReport-len(c.crashReport))]...)
	return len(data), nil
}

// crashHeadline finds the line of the runtime's report that is the same in every run.
var crashHeadline = regexp.MustCompile(`(?m)^(fatal error|panic|SIG[A-Z]+): .*`)

// lost explains why the process has not replied. The disk is lost with it, so the run can't go on.
func (c *child) lost(err error) ([]wire.Action, error) {
	c.close()
	switch state := c.cmd.ProcessState; {
	case c.hung.Load():
		return []wire.Action{{Kind: wire.Overran, Text: c.cmd.Path}, {Kind: wire.Fail, Text: hungCause}}, nil
	case state.ExitCode() == fatalStatus:
		cause := cmp.Or(string(crashHeadline.Find(c.crashReport)), state.String())
		return []wire.Action{{Kind: wire.Fail, Text: "the command's process died: " + cause, Data: c.crashReport}}, nil
	case state.ExitCode() >= 0: // the real machine has refused something, such as another descriptor
		return nil, fmt.Errorf("its process ended with %v: %.500q", state, bytes.TrimSpace(c.crashReport))
	default:
		return nil, fmt.Errorf("its process ended outside the simulation (%v), perhaps for lack of memory: %w", state, err)
	}
}

func (c *child) close() {
	if c.closed {
		return
	}
	c.closed = true
	if c.cmd != nil {
		_ = c.cmd.Process.Kill() // fails if it has ended
		_ = c.cmd.Wait()         // the outcome is in ProcessState
		close(c.reaped)
	}
	c.requests.Close()
	c.replies.Close()
}
