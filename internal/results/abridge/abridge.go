// Package abridge tells printers how to shorten an explanation, whose own text is frozen for -q and --json.
package abridge

// Hints say how to shorten one explanation.
type Hints struct {
	Answers map[string]string // lines of the answer, and their forms with units and rounded values
	Cases   map[string]int    // titles of the accounts that list similar cases, and how many of those are worth showing
}
