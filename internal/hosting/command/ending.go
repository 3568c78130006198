package command

import (
	"fmt"

	"meshsim/internal/hosting/hostrun"
)

// ending describes how a run of the program ended.
type ending struct {
	status   int
	timedOut bool
	lastLine string // of its output, which usually has the reason
}

func (e ending) String() string {
	text := fmt.Sprint("ended with status ", e.status)
	if e.timedOut {
		text = "timed out"
	}
	if e.lastLine != "" {
		text += fmt.Sprintf(" after printing %.200q", hostrun.StableText(e.lastLine))
	}
	return text
}
