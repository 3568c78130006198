// Package faultmatrix tests each kind of users' code against each kind of generated fault. A probe reports what it
// observes. Either it sees the fault, or the campaign lists the kind as untested.
//
// With the overlay, as in .ci/hosts, the test covers hosts. Without it, it covers all other kinds of code.
package faultmatrix
