// Package timeouts has the time limit of programs that tests in another package shorten.
package timeouts

import "time"

// Answer is the wall time for the answer to any question but start.
var Answer = 5 * time.Second
