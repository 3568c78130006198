package command

import (
	"fmt"

	"meshsim/scenarios/hosting/hostrun"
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

// withLastLine completes the text of an exit that fails the run. Only the first line enters the digest and identifies
// the failure, so the program's words, which often have a time, go on the second.
func (e ending) withLastLine(text string) string {
	if e.lastLine != "" {
		text += fmt.Sprintf("\nits last line was %.500q", hostrun.StableText(e.lastLine))
	}
	return text
}
