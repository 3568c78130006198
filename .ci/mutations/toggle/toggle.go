// Package toggle tells instrumented code which mutation is on, and records the sites that it reaches.
package toggle

import (
	"os"
	"strconv"
)

var (
	active, _ = strconv.Atoi(os.Getenv("MUTATION")) // 0: none
	reached   [1 << 12]bool
)

// On reports whether mutation n is on.
func On(n int) bool {
	reached[n] = true
	return n == active
}

// Reached returns the mutations whose sites were executed since the last call.
func Reached() (numbers []int) {
	for n, was := range reached {
		if was {
			numbers = append(numbers, n)
		}
	}
	clear(reached[:])
	return numbers
}
