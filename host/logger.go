package host

import (
	"log/slog"
	"math"
	"strconv"
	"strings"

	"meshsim/scenarios/hosting/hostrun"
	"meshsim/trace"
)

// Logger returns a logger whose lines, of all levels, appear in "meshsim logs" and "meshsim explain"
// with the simulated time. Messages and attributes are each cut after 4 KiB.
//
// A line is a program event of the type host.log. It is part of the digest, so it must be the
// same in every run. Pointers are not, so 0x followed by 9 to 12 hexadecimal digits is logged as
// "0x…". Don't log stack traces, whose goroutine numbers also vary. "fuzz --faults" aims at
// the events of Host.Event, but never at log lines.
func (h *Host) Logger() *slog.Logger {
	return newLogger(func(line trace.LogLine) { h.Event(trace.LogEventType, line) })
}

// newLogger returns a logger that passes its lines of all levels to emit.
func newLogger(emit func(trace.LogLine)) *slog.Logger {
	return slog.New(slog.NewTextHandler(logWriter(emit), &slog.HandlerOptions{Level: slog.Level(math.MinInt)}))
}

// logWriter splits the records of a slog.TextHandler, which arrive in one Write each, as
// `time=… level=… msg=… key=value…`. It drops the time, because the event has its own.
type logWriter func(trace.LogLine)

func (emit logWriter) Write(record []byte) (int, error) {
	_, text, _ := strings.Cut(strings.TrimSuffix(string(record), "\n"), slog.LevelKey+"=")
	level, text, _ := strings.Cut(text, " "+slog.MessageKey+"=")
	message, attrs, _ := strings.Cut(text, " ")
	if strings.HasPrefix(text, `"`) {
		quoted, _ := strconv.QuotedPrefix(text) // the handler quotes with package strconv
		message, _ = strconv.Unquote(quoted)
		attrs = strings.TrimPrefix(text[len(quoted):], " ")
	}
	emit(trace.LogLine{Level: level, Message: hostrun.StableText(message), Attrs: hostrun.StableText(attrs)})
	return len(record), nil
}
