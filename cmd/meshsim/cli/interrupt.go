package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"meshsim/host/isolate"
	"meshsim/internal/outfile/cleanup"
	"meshsim/scenarios/rerun"
)

// An interrupt is handled in two stages. First it cancels the command's context, which lets the
// command stop and report what it has finished. If the command is still running after the grace
// period, it is abandoned. So a phase needs to poll only if it has a partial result to save.
var gracePeriod = 700 * time.Millisecond // tests change it

// writeLimit bounds the wait for a last message, in case nobody reads the pipe that it goes to.
const writeLimit = time.Second

// signalDelay is how much later than its children this process may get a signal that is sent to all of them.
const signalDelay = 100 * time.Millisecond

// interruptSignals returns the signals of Ctrl-C, a kill and the loss of the terminal.
func interruptSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as under nohup
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}

// context returns the context of the command, which an interrupt cancels.
func (a *app) context() context.Context { return cmp.Or(a.ctx, context.Background()) }

// interrupted reports whether the user has interrupted the command.
func (a *app) interrupted() bool { return a.context().Err() != nil }

// executeInterruptibly is execute for the command line of the process, which signals interrupt.
func (a *app) executeInterruptibly(args []string, colour bool) int {
	signals, wanted := make(chan os.Signal, 1), interruptSignals()
	if cmd, _, _ := (&app{}).root().Find(args); cmd != nil && cmd.Annotations[forwardsSignals] != "" {
		// Its child must inherit ignored signals, and takes as long to stop as it needs.
		ctx, stop := signal.NotifyContext(context.Background(), slices.DeleteFunc(wanted, signal.Ignored)...)
		defer stop()
		a.ctx = ctx
		return a.execute(args, colour)
	}
	signal.Notify(signals, wanted...)
	defer signal.Stop(signals)
	return a.supervise(args, signals, func() int { return a.execute(args, colour) })
}

// forwardsSignals is the annotation of a command that passes signals on to a child process.
const forwardsSignals = "forwards signals"

// supervise runs the command and returns its status, or abandons it after a signal.
func (a *app) supervise(args []string, signals <-chan os.Signal, command func() int) int {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	out, err := asStream(a.out), asStream(a.err)
	a.ctx, a.out, a.err = ctx, out, err
	var status int
	done := make(chan struct{})
	go func() {
		status = command()
		close(done)
	}()
	select {
	case <-done:
		return status
	case <-signals:
	case cause := <-a.fatal:
		select {
		case <-signals: // the same signal has ended a child first
		case <-time.After(signalDelay):
			ended := abandon(args, out, err, done, cause)
			cancel()
			closedWithin(ended, gracePeriod) // main may have another command
			return exitBadInput
		}
	}
	cancel()
	// Further signals don't shorten the grace period, since tools such as timeout send two.
	if closedWithin(done, gracePeriod) || a.unsaved.Load() && awaitSaving(done, signals, err.w) {
		return status
	}
	abandon(args, out, err, done, rerun.ErrInterrupted)
	return exitInterrupted
}

// abort makes the command end with an error instead of its results. It returns once the command is cancelled.
func (a *app) abort(cause error) {
	select {
	case a.fatal <- cause:
	default: // another run was first
	}
	<-a.context().Done()
}

// awaitSaving waits for a command that has results to save, or for another signal. It reports
// whether the command has ended.
func awaitSaving(done <-chan struct{}, signals <-chan os.Signal, stderr io.Writer) bool {
	for len(signals) > 0 {
		<-signals
	}
	limitWrite(func() {
		fmt.Fprintln(stderr, clearLine(stderr)+"meshsim: saving the results; interrupt again to discard them")
	})
	select {
	case <-done:
		return true
	case <-signals:
		return false
	}
}

// abandon silences a command that is still running, discards its unfinished files and child
// processes, and reports the cause in its place. done is closed if the command ever ends, and
// ended once files can be created again.
func abandon(args []string, out, err *stream, done <-chan struct{}, cause error) (ended chan struct{}) {
	out.muted.Store(true)
	err.muted.Store(true)
	last := &app{out: &stream{w: out.w}, err: err.w, rawErr: err.w}
	cmd, _, _ := last.root().Find(args)
	// This must follow root, which resets the flags. Stdout has one document at most.
	last.json = wantsJSON(args) && !out.used.Load()
	limitWrite(func() {
		fmt.Fprint(last.err, clearLine(last.err))
		last.finish(last.writeCIReports(cmd, args, cause))
	})
	reopen := cleanup.Run()
	ended = make(chan struct{})
	go func() {
		<-done
		reopen()
		close(ended)
	}()
	return ended
}

// noteInterrupt makes a command that has returned err report an interrupt, even if the command
// overlooked it. It is no error, because the command may have printed its JSON document.
func (a *app) noteInterrupt(err error) {
	if !a.interrupted() || errors.Is(err, rerun.ErrInterrupted) {
		return
	}
	a.setStatus(exitInterrupted)
	if !a.reportedInterrupt {
		fmt.Fprintln(a.err, "meshsim:", rerun.ErrInterrupted)
	}
}

// untilInterrupt returns the result of load, or rerun.ErrInterrupted as soon as ctx is cancelled.
// It then abandons load, which must therefore only read. Unlike abandoning the whole command,
// this keeps the results for other scenarios.
func untilInterrupt[T any](ctx context.Context, load func() (*T, error)) (*T, error) {
	var result *T
	done := make(chan error, 1)
	go func() {
		done <- recoverPanics(func() (err error) {
			result, err = load()
			return err
		})
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return nil, rerun.ErrInterrupted
	}
}

// runChild runs another meshsim, whose context must be that of the command. An interrupt is
// passed on to the child, because killing it would leave its programs running.
func runChild(cmd *exec.Cmd) error {
	isolate.Tie(cmd)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	ended := make(chan struct{})
	defer close(ended)
	forget, err := cleanup.Acquire(cmd.Start, func() {
		if !closedWithin(ended, gracePeriod) {
			_ = cmd.Process.Kill() // fails if it has just ended
		}
	})
	if err != nil {
		return err
	}
	defer forget()
	return cmd.Wait()
}

// clearLine returns the text that erases a progress line from w.
func clearLine(w io.Writer) string {
	if isTerminal(w) && !isDumb() {
		return "\r\x1b[K"
	}
	return ""
}

// limitWrite calls write, and waits for it no longer than writeLimit.
func limitWrite(write func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		write()
	}()
	closedWithin(done, writeLimit)
}

func closedWithin(c <-chan struct{}, limit time.Duration) bool {
	select {
	case <-c:
		return true
	case <-time.After(limit):
		return false
	}
}
