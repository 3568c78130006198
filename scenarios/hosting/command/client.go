package command

import (
	"bytes"
	"fmt"
	"regexp"
	"time"
	"unicode/utf8"

	"meshsim/mesh"
	"meshsim/scenarios/hosting/hostrun"
)

// Client describes a command that is expected to exit; see schema.Client.
type Client struct {
	Every        time.Duration // from the end of a run to the next; if 0, it runs once
	Timeout      time.Duration // 0 means none
	UntilSuccess bool

	// Op, if it is not nil, returns the name and the arguments of the n-th run's operation.
	Op                        func(n int) []string
	Result, Missing, Mismatch *regexp.Regexp
}

// The operations whose result is not read from stdout.
const (
	opPut = "put"
	opCAS = "cas"
)

func (i *invocation) reads() bool { return i.op != "" && i.op != opPut && i.op != opCAS }

func (s *supervisor) clientStarts() {
	if s.starts == 1 {
		s.lastSuccess = s.view.TrueTime
	}
	if s.Client.Timeout > 0 {
		s.setAlarm(s.Client.Timeout)
	}
	if s.Client.Op != nil {
		s.callOperation(s.Client.Op(s.starts))
	}
}

func (s *supervisor) timeOut() {
	s.log(fmt.Sprint("the client timed out after ", s.Client.Timeout))
	s.current.timedOut = true
	s.kill()
	s.ended(killedStatus, false)
	s.scheduleClient(killedStatus)
}

// scheduleClient plans the next run, after one that no fault has interrupted.
func (s *supervisor) scheduleClient(status int) {
	s.done = s.Client.Every == 0 || s.Client.UntilSuccess && status == 0
	if !s.done {
		s.setAlarm(s.Client.Every)
	}
}

func (s *supervisor) reportClient(succeeded bool) {
	if succeeded {
		s.reports[reportOK]++
		s.reports[reportStreak]++
		s.lastSuccess = s.view.TrueTime
	} else {
		s.reports[reportStreak] = 0
	}
	for name := range s.Count {
		s.reports[name] = float64(s.current.counts[name])
	}
}

func (s *supervisor) callOperation(words []string) {
	if len(words) == 0 {
		return
	}
	s.current.op = words[0]
	var args []any
	for _, word := range words[1:] {
		args = append(args, historyValue([]byte(word)))
	}
	s.record(func(o *mesh.Outbox) { o.Call(uint64(s.starts), words[0], args...) })
}

// isNegative reports whether a line says that a read found no value, or that a comparison failed.
func (s *supervisor) isNegative(line []byte) bool {
	return s.current.reads() && matches(s.Client.Missing, line) || s.current.op == opCAS && matches(s.Client.Mismatch, line)
}

// completeOperation reports whether a run that has exited got an answer, and records that answer. Without one,
// the operation stays pending, because it may still take effect.
func (s *supervisor) completeOperation(status int) bool {
	run := &s.current
	var result any
	switch {
	case status != 0 && !run.negative:
		return false
	case run.op == "":
		return true
	case run.op == opCAS:
		result = !run.negative
	case run.reads() && !run.negative:
		result = s.valueRead()
	}
	s.record(func(o *mesh.Outbox) { o.Return(uint64(s.starts), result) })
	return true
}

// valueRead returns the value in the stdout of a successful read, or nil if there is none.
func (s *supervisor) valueRead() any {
	text := bytes.TrimSpace(s.current.stdout)
	if s.Client.Result == nil {
		if len(text) == 0 {
			return nil
		}
		return historyValue(text)
	}
	// Without the final newline, $ means what it does in the patterns for lines.
	for _, candidate := range [][]byte{s.current.stdout, text} {
		if groups := s.Client.Result.FindSubmatch(candidate); groups != nil {
			return historyValue(groups[len(groups)-1])
		}
	}
	s.fail(fmt.Sprintf("the client succeeded, but its output %.200q matches neither client.result nor client.missing", text), nil)
	return nil
}

// historyValue returns text in a form that survives JSON.
func historyValue(text []byte) any {
	if utf8.Valid(text) {
		return string(text)
	}
	return map[string][]byte{"base64": text}
}

func (s *supervisor) record(write func(*mesh.Outbox)) { s.queue(hostrun.Recorded(write)...) }
