// Package testsize says how much the tests of this module do. A plain go test takes few
// examples, seeds and rows of each long test; with the build tag full, it takes
// all. Adding the tag brief runs the long tests with the quick number of examples,
// which skips those that have only an ExtraExample. Begin with Pick.
package testsize
