package command

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"

	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
)

const (
	stdout = 1
	stderr = 2
)

const (
	maxText     = 4 << 20  // of a line, and of the stdout of a read; more is an error, since it can't be checked
	maxLog      = 32 << 20 // of a node in a run; later lines are checked and counted, but not logged
	logOverhead = 64       // is charged for each line, so that maxLog also bounds their number
	maxEager    = 4 << 10  // of an unfinished line that is matched again after each write
)

// output handles a write to stdout or stderr.
func (s *supervisor) output(fd uint64, data []byte) {
	run := &s.current
	if fd == stdout && run.reads() {
		s.collect(&run.stdout, data, "the result of an operation")
	}
	partial := &run.partial[fd-stdout]
	for piece := range bytes.Lines(data) {
		text, complete := bytes.CutSuffix(piece, []byte("\n"))
		s.collect(partial, text, "a line of output")
		if complete || s.isForbiddenPrefix(*partial) {
			s.line(bytes.TrimSuffix(*partial, []byte("\r")), complete)
			*partial = (*partial)[:0]
		}
	}
}

func (s *supervisor) collect(buffer *[]byte, data []byte, what string) {
	if len(*buffer)+len(data) > maxText {
		s.abort(fmt.Errorf("%s is longer than the limit of %d MiB", what, maxText>>20))
		return
	}
	*buffer = append(*buffer, data...)
}

// isForbiddenPrefix reports whether a line matches Never before its newline, which may never come. The second match
// rules out patterns that need the line or the word to end here.
func (s *supervisor) isForbiddenPrefix(text []byte) bool {
	return len(text) <= maxEager && matches(s.Never, text) && s.Never.Match(slices.Concat(text, []byte("x \x00")))
}

// flush ends the unfinished lines of a program that has ended. Unless it has succeeded, a directive may have been
// cut short, and would then record a wrong value.
func (s *supervisor) flush(status int) {
	for _, text := range s.current.partial {
		if len(text) > 0 {
			s.line(text, status == 0)
		}
	}
	clear(s.current.partial[:])
}

// finalError returns the error that has aborted the run. An unfinished line that might match Never is also one.
func (s *supervisor) finalError() error {
	for _, text := range s.current.partial {
		if !s.failed && len(text) > 0 && matches(s.Never, text) {
			return fmt.Errorf("the run ended within a line that so far matches output.never: %.200q", text)
		}
	}
	return s.err
}

func (s *supervisor) line(text []byte, complete bool) {
	if directive, ok := bytes.CutPrefix(text, []byte(directivePrefix)); ok && complete {
		if err := s.directive(string(directive)); err != nil {
			s.fail(fmt.Sprintf("the command printed %.200q: %v", text, err), nil)
		}
	} else if len(text) > 0 {
		s.current.lastLine = string(text)
		s.log(s.current.lastLine)
		s.warnOfRecoveredPanic(text)
		s.current.negative = s.current.negative || s.isNegative(text)
	}
	if matches(s.Never, text) {
		s.fail("a line matches output.never: "+hostrun.StableText(string(text)), nil)
	}
	for name, pattern := range s.Count {
		switch {
		case !pattern.Match(text):
		case s.Client == nil:
			s.reports[name]++
		default:
			s.current.counts[name]++
		}
	}
}

func (s *supervisor) log(text string) {
	if s.logged > maxLog {
		return
	}
	text = hostrun.StableText(text)
	s.logged += len(text) + logOverhead
	if s.logged > maxLog {
		text = fmt.Sprintf("a command's log was cut after %d MiB; output.never and output.count still see every line", maxLog>>20)
		s.queue(wire.Action{Kind: wire.Note, Name: text, Text: text})
	}
	s.queue(wire.Action{Kind: wire.Log, Name: wire.InfoLevel, Text: text})
}

func matches(pattern *regexp.Regexp, text []byte) bool { return pattern != nil && pattern.Match(text) }
