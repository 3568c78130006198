// Package testsize says how much the tests of this module do. A plain go test takes few
// examples, seeds and rows of each long test; with the build tag full, as in the gate, it takes
// all. Begin with Pick.
package testsize
