package program

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

const (
	startLimit = 30 * time.Second // wall time for the answer to start
	stopLimit  = time.Second      // wall time from stop to the end by force
	pollEvery  = 100 * time.Millisecond
	maxLine    = 16 << 20 // bytes
)

// answerLimit is the wall time for answers to other questions. Tests shorten it.
var answerLimit = 5 * time.Second

// ErrInterrupted is returned if the user ended the run while a program was thinking.
var ErrInterrupted = errors.New("interrupted")

// process is one life of a program.
type process struct {
	cmd    *exec.Cmd
	in     *os.File // its stdin
	out    *os.File // its stdout
	lines  *bufio.Reader
	long   []byte // collects a line that does not come at once
	stderr *tail
	silent chan struct{} // closed when its stderr has ended
	exited chan struct{} // closed when the process has ended; its children may go on
	polled time.Time     // the deadlines of in and out are pollEvery later
}

// launch starts a program in a folder. MESHSIM_NODE is the id of its node. Each line that
// it prints to stderr is also passed to print, which may be nil.
func launch(command []string, dir, node string, print func(line string)) (*process, error) {
	var pipes [3][2]*os.File // stdin, stdout, stderr: read and write end
	closeAll := func() {
		for _, p := range pipes {
			p[0].Close() // also fine for nil
			p[1].Close()
		}
	}
	for i := range pipes {
		r, w, err := os.Pipe()
		if err != nil {
			closeAll()
			return nil, err
		}
		pipes[i] = [2]*os.File{r, w}
	}
	p := &process{in: pipes[0][1], out: pipes[1][0], stderr: &tail{print: print}, silent: make(chan struct{}), exited: make(chan struct{})}
	p.lines = bufio.NewReaderSize(p.out, 64<<10)
	p.cmd = exec.Command(command[0], command[1:]...)
	p.cmd.Dir = dir
	p.cmd.Env = append(surroundings(p.cmd.Environ()), "TZ=UTC", "PYTHONHASHSEED=0", "PYTHONDONTWRITEBYTECODE=1", "MESHSIM_NODE="+node)
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = pipes[0][0], pipes[1][1], pipes[2][1]
	ownGroup(p.cmd)
	if err := withFixedAddresses(p.cmd.Start); err != nil {
		closeAll()
		return nil, err
	}
	pipes[0][0].Close()
	pipes[1][1].Close()
	pipes[2][1].Close()
	go func() {
		io.Copy(p.stderr, pipes[2][0]) // ends with the last process that holds the other end
		pipes[2][0].Close()
		close(p.silent)
	}()
	go func() {
		p.cmd.Wait()
		close(p.exited)
	}()
	return p, nil
}

// surroundings removes the variables that differ between the processes of meshsim, and so
// would change where a program keeps its objects.
func surroundings(env []string) []string {
	return slices.DeleteFunc(env, func(v string) bool {
		return strings.HasPrefix(v, "MESHSIM_") || strings.HasPrefix(v, "GO") || strings.HasPrefix(v, "PWD=")
	})
}

// ask writes a question, which ends with a line feed, and returns the answer without one.
// It is valid until the next question. stop is polled while the program thinks.
func (p *process) ask(question []byte, limit time.Duration, stop func() bool) ([]byte, error) {
	if err := p.unasked(); err != nil {
		return nil, err
	}
	asked := time.Now()
	p.long = p.long[:0]
	wait := func() error { // after a deadline
		switch now := time.Now(); {
		case stop != nil && stop():
			return ErrInterrupted
		case now.Sub(asked) >= limit:
			if closedWithin(p.exited, pollEvery) { // a child holds its stdout open
				return errors.New(p.ending())
			}
			return fmt.Errorf("gave no answer within %v", limit)
		default:
			p.setDeadline(now)
			return nil
		}
	}
	if asked.Sub(p.polled) > pollEvery/2 {
		p.setDeadline(asked)
	}
	for len(question) > 0 {
		n, err := p.in.Write(question)
		question = question[n:]
		if errors.Is(err, os.ErrDeadlineExceeded) {
			err = wait()
		}
		if err != nil {
			if isEnded(err) {
				break // reading tells how it ended
			}
			return nil, err
		}
	}
	for {
		part, err := p.lines.ReadSlice('\n')
		if err == nil && len(p.long) == 0 {
			return bytes.TrimRight(part, "\r\n"), nil
		}
		if p.long = append(p.long, part...); len(p.long) > maxLine {
			return nil, fmt.Errorf("answered a line of more than %d MiB", maxLine>>20)
		}
		switch {
		case err == nil:
			return bytes.TrimRight(p.long, "\r\n"), nil
		case errors.Is(err, bufio.ErrBufferFull):
		case errors.Is(err, os.ErrDeadlineExceeded):
			if err := wait(); err != nil {
				return nil, err
			}
		case errors.Is(err, io.EOF):
			return nil, errors.New(p.ending())
		default:
			return nil, err
		}
	}
}

func (p *process) setDeadline(now time.Time) {
	p.polled = now
	p.in.SetWriteDeadline(now.Add(pollEvery))
	p.out.SetReadDeadline(now.Add(pollEvery))
}

// ending describes how a program ended that closed its stdout.
func (p *process) ending() string {
	if !closedWithin(p.exited, stopLimit) {
		return "closed its stdout, and goes on running"
	}
	return fmt.Sprintf("ended without an answer (%v)", p.cmd.ProcessState)
}

// lastWords ends a program that has failed, and returns the last lines of its stderr. Only
// then is it certain that they have all been read.
func (p *process) lastWords() string {
	killGroup(p.cmd.Process)
	closedWithin(p.silent, stopLimit)
	return p.stderr.last()
}

func closedWithin(c <-chan struct{}, limit time.Duration) bool {
	select {
	case <-c:
		return true
	case <-time.After(limit):
		return false
	}
}

// unasked returns an error if the program has printed something since its last answer.
func (p *process) unasked() error {
	text, _ := p.lines.Peek(p.lines.Buffered())
	if len(text) == 0 {
		text = waitingIn(p.out)
	}
	if len(text) == 0 {
		return nil
	}
	line, _, _ := bytes.Cut(bytes.TrimSpace(text), []byte("\n"))
	return fmt.Errorf("printed %s without being asked", quoted(line))
}

// stop ends the process and everything that it started in its group. With a last question
// it gets the chance to end by itself within limit, and stop reports whether it did.
func (p *process) stop(last []byte, limit time.Duration) (byItself bool) {
	if last != nil {
		p.in.SetWriteDeadline(time.Now().Add(limit))
		p.in.Write(last)
		p.in.Close()
		byItself = closedWithin(p.silent, limit)
	}
	killGroup(p.cmd.Process)
	<-p.exited
	p.in.Close()
	p.out.Close()
	return byItself
}
