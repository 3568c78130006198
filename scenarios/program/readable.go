package program

import (
	"regexp"
	"strings"
)

// The text of a failure is part of the run's digest and of its signature, so its wording is
// frozen. The tables below translate it for display.
var (
	failedRequest = regexp.MustCompile(`^(.*?), asked (\w+) at (\S+) \(question (\d+)\), `)

	failureOpenings = [][2]string{
		{"answered request ", "responded to request "},
		{"answered ", "responded with "},
		{"gave no answer ", "did not respond "},
		{"ended without an answer", "exited without responding"},
		{"before its crash says: ", "had an unhandled error when the node crashed: "},
		{"before its crash ", "before the node crashed, it "},
		{"names types;", `sets "types";`},
		{"sends on the envelope", "forwards the envelope"},
		{"sends something without id or envelope; allowed: one of them", `has a "send" entry that needs exactly one of "id" and "envelope"`},
		{"sends with to or id; allowed in mode app: envelopes of its own, which the node below routes", `sends with "to" or "id"; in mode app, send new envelopes and let the node route them`},
		{"sends without to; allowed in mode node: a neighbour or a list of them", `sends without "to"; in mode node, name a neighbour or a list of neighbours`},
		{"has no recorded answer: the record ends before, or this is another run", "has no recorded response; the recording ends earlier or is from another run"},
		{"has no recorded answer to this question", "has no recorded response to this request"},
	}

	failurePhrases = strings.NewReplacer(
		"; its last words:", "; its stderr ended with:",
		" answers at one instant, and is asked again", " responses without simulated time advancing",
		" without being asked", " without a request",
		"one line per question", "one line per request",
		"its earlier answers", "its earlier responses",
		"its last answer", "its last response",
		"flush after the answer", "flush after the response",
		"the question has none", "the request has none",
		"allowed: in the answer to", "allowed only in the response to",
		"which is no neighbour", "which is not a neighbour",
		", and goes on running", " but kept running",
	)
)

// Readable rewords the failure of a program for display. The program's error message and
// stderr are left as they are.
func Readable(failure string) string {
	request := failedRequest.FindString(failure)
	why := failure[len(request):]
	request = failedRequest.ReplaceAllString(request, "$1, on request $4 ($2, at $3), ")
	if message, ok := strings.CutPrefix(why, "says: "); ok {
		return request + "reported an error: " + message
	}
	for _, opening := range failureOpenings {
		if rest, ok := strings.CutPrefix(why, opening[0]); ok {
			why = opening[1] + rest
			break
		}
	}
	first, _, _ := strings.Cut(why, "\n")
	return request + failurePhrases.Replace(first) + why[len(first):]
}
