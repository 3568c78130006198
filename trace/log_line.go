package trace

import (
	"encoding/json"
	"strings"
)

// LogEventType is the event type of the program events whose payload is a Line.
const LogEventType = "host.log"

// StallLevel is the level of the line with which meshsim records a sleep or yield that the fault stall has caused.
const StallLevel = "STALL"

// The levels of the lines with which meshsim records the effect of a power failure on a private disk.
const (
	UndoneLevel   = "UNDONE"    // a change was lost
	WeakDiskLevel = "WEAK-DISK" // ext4 rules this outcome out
)

// FaultLevel is the level of the line with which meshsim records a file operation that a fault has affected.
const FaultLevel = "FAULT"

// LogLine is one record of a logger.
type LogLine struct {
	Level   string `json:"level"`
	Message string `json:"message"`
	Attrs   string `json:"attrs,omitempty"` // key=value pairs, as slog.TextHandler writes them
}

// IsLogLine reports whether e is a log line.
func IsLogLine(e *Event) bool { return e.Kind == ProgramEvent && e.What == LogEventType }

// LogLineOf returns the line in a log event. Any node can emit an event of this type, so a payload of
// another form becomes the message.
func LogLineOf(e *Event) LogLine {
	var line LogLine
	if json.Unmarshal([]byte(e.Detail), &line) != nil || line.Level == "" {
		return LogLine{Level: "INFO", Message: e.Detail}
	}
	return line
}

// OfPowerFailure reports whether the line describes the effect of a power failure.
func (l LogLine) OfPowerFailure() bool { return l.Level == UndoneLevel || l.Level == WeakDiskLevel }

// OfFileFault reports whether the line describes a file operation that a fault has affected.
func (l LogLine) OfFileFault() bool { return l.Level == FaultLevel }

// Text returns the message and its attributes.
func (l LogLine) Text() string { return strings.TrimSpace(l.Message + " " + l.Attrs) }
