package program

import "time"

// CutNumber separates an answer from its request number.
func CutNumber(object []byte) (rest, number []byte) { return cutField(object, "request") }

// SetAnswerLimit changes how long a program may think, and returns the old limit.
func SetAnswerLimit(limit time.Duration) time.Duration {
	old := answerLimit
	answerLimit = limit
	return old
}
