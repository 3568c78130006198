package program

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReadable(t *testing.T) {
	const recorded, shown = "n2: python3 a.py, asked timer at 3s (question 10), ", "n2: python3 a.py, on request 10 (timer, at 3s), "
	for why, want := range map[string]string{
		"says: I lost its last answer": "reported an error: I lost its last answer",
		"ended without an answer (exit status 3); its last words:\nits last answer": "exited without responding (exit status 3); its stderr ended with:\nits last answer",
		"answered request 9 instead of 10":                                          "responded to request 9 instead of 10",
		"answered a line of more than 16 MiB":                                       "responded with a line of more than 16 MiB",
		strayLine([]byte("hi")).Error():                                             "printed hi without a request; the likely cause is a debugging print: stdout takes one line per request, so print to stderr",
		"sends an envelope without a type $1.":                                      "sends an envelope without a type $1.",
	} {
		assert.Equal(t, shown+want, Readable(recorded+why))
		assert.Equal(t, want, Readable(why))
	}
}
