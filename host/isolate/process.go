package isolate

import (
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"sync"
	"time"

	"meshsim/internal/outfile/cleanup"
)

// Executable returns a path that starts this program again. On Linux it does so even after the file is replaced.
func Executable() (string, error) {
	path, err := os.Executable()
	if err == nil && runtime.GOOS == "linux" {
		return "/proc/self/exe", nil
	}
	return path, err
}

// Tie makes a command of this executable end with this process, if it has hosts.
func Tie(cmd *exec.Cmd) { cmd.Env = append(cmd.Environ(), origin{Parent: os.Getpid()}.env()) }

// followParent ends this process when its parent ends, until stop is called. A busy host would never notice.
func followParent() (stop func()) {
	stopped := make(chan struct{})
	var watcher sync.WaitGroup
	if self().Parent != 0 {
		watcher.Go(func() {
			for os.Getppid() == self().Parent {
				select {
				case <-stopped:
					return
				case <-time.After(100 * time.Millisecond):
				}
			}
			os.Exit(1)
		})
	}
	return func() {
		close(stopped)
		watcher.Wait()
	}
}

// setupError says why a new process can't repeat what its parent did before the run.
type setupError string

func (e setupError) Error() string { return string(e) }

// start starts the process, and waits until it is ready.
func (c *child) start() error {
	dir, err := os.MkdirTemp("", "meshsim")
	if err != nil {
		return setupError(err.Error())
	}
	c.release = func() { os.RemoveAll(dir) }
	stdin, wasRead, err := probeStdin()
	if err != nil {
		return err
	}
	defer stdin.Close()
	forget, err := cleanup.Acquire(func() error { return c.spawn(dir, stdin) }, func() {
		_ = c.cmd.Process.Kill() // fails if it has just ended
		os.RemoveAll(dir)
	})
	if err != nil {
		return err
	}
	c.release = func() {
		os.RemoveAll(dir)
		forget()
	}
	var ready message
	if c.requests.Encode(c.request) != nil || c.messages.Decode(&ready) != nil {
		c.end(false, time.Minute)
		if !c.cmd.ProcessState.Exited() {
			return fmt.Errorf("it ended with %v", c.cmd.ProcessState)
		}
		ready.Error = "it ended before it reached the call that started it"
	}
	if wasRead() {
		return setupError("the program reads stdin, which can't be read twice")
	}
	if ready.Error != "" {
		return setupError(ready.Error)
	}
	return nil
}

// probeStdin returns the stdin of a new process. Input that this process has consumed is gone, so the
// new one gets only a blank line, which shows whether its set-up reads stdin.
func probeStdin() (stdin *os.File, wasRead func() bool, err error) {
	own, _ := os.Stdin.Stat()
	if null, _ := os.Stat(os.DevNull); os.SameFile(own, null) {
		stdin, err = os.Open(os.DevNull)
		return stdin, func() bool { return false }, err
	}
	stdin, w, err := os.Pipe()
	if err != nil {
		return nil, nil, err
	}
	defer w.Close()
	_, err = w.WriteString("\n")
	return stdin, func() bool {
		n, _ := stdin.Read(make([]byte, 1))
		return n == 0
	}, err
}

// firstDir is the directory in which this process started. The new one repeats any change of it.
var firstDir, _ = os.Getwd()

func (c *child) spawn(tempDir string, stdin *os.File) error {
	path, err := Executable()
	if err != nil {
		return err
	}
	theirRequests, requests, err := os.Pipe()
	if err != nil {
		return err
	}
	defer theirRequests.Close()
	messages, theirMessages, err := os.Pipe()
	c.pipes = [...]*os.File{requests, messages}
	if err != nil {
		return err
	}
	defer theirMessages.Close()
	config := c.owner.config
	cmd := exec.Command(path, config.Args...)
	cmd.Args[0] = os.Args[0]
	from := origin{Parent: os.Getpid(), Key: config.Key, Statuses: config.statuses, TempDir: tempDir}
	// By default, the race detector waits for a second at the exit.
	cmd.Env = slices.Concat([]string{"GORACE=atexit_sleep_ms=0"}, cmd.Environ(), config.Env, []string{from.env()})
	if config.Abort != nil { // a test cleans up, but main can't go on without the status of the command
		cmd.Env = append(cmd.Env, "TMPDIR="+tempDir)
	}
	ownGroup(cmd)
	cmd.Dir, cmd.Stdin, cmd.Stderr, cmd.ExtraFiles = firstDir, stdin, os.Stderr, []*os.File{theirRequests, theirMessages, os.Stdout}
	if err := cmd.Start(); err != nil {
		return err
	}
	c.cmd, c.requests, c.messages = cmd, gob.NewEncoder(requests), gob.NewDecoder(messages)
	return nil
}
