package logline

import (
	"encoding/json"
	"strings"

	"meshsim/trace"
)

// EventType is the event type of the program events whose payload is a Line.
const EventType = "host.log"

// StallLevel is the level of the line with which meshsim records a sleep or yield that the fault stall has caused.
const StallLevel = "STALL"

// The levels of the lines with which meshsim records the effect of a power failure on a private disk.
const (
	UndoneLevel   = "UNDONE"    // a change was lost
	WeakDiskLevel = "WEAK-DISK" // ext4 rules this outcome out
)

// FaultLevel is the level of the line with which meshsim records a file operation that a fault has affected.
const FaultLevel = "FAULT"

// Line is one record of a logger.
type Line struct {
	Level   string `json:"level"`
	Message string `json:"message"`
	Attrs   string `json:"attrs,omitempty"` // key=value pairs, as slog.TextHandler writes them
}

// Is reports whether e is a log line.
func Is(e *trace.Event) bool { return e.Kind == trace.ProgramEvent && e.What == EventType }

// Of returns the line in a log event. Any node can emit an event of this type, so a payload of
// another form becomes the message.
func Of(e *trace.Event) Line {
	var line Line
	if json.Unmarshal([]byte(e.Detail), &line) != nil || line.Level == "" {
		return Line{Level: "INFO", Message: e.Detail}
	}
	return line
}

// OfPowerFailure reports whether the line describes the effect of a power failure.
func (l Line) OfPowerFailure() bool { return l.Level == UndoneLevel || l.Level == WeakDiskLevel }

// OfFileFault reports whether the line describes a file operation that a fault has affected.
func (l Line) OfFileFault() bool { return l.Level == FaultLevel }

// Text returns the message and its attributes.
func (l Line) Text() string { return strings.TrimSpace(l.Message + " " + l.Attrs) }
