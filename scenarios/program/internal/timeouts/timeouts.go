// Package timeouts holds the programs' time limit, so that tests can shorten it.
package timeouts

import "time"

// Answer is the wall time for the answer to any question but start.
var Answer = 5 * time.Second
