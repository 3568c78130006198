// Package statetest tests hosts that use package-level state. It is a package of its own, because the
// goroutines of its initializers would be shared by the hosts of all other tests.
package statetest
