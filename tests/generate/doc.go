// Package generate draws scenarios for the module's own property tests, and saves those that a property fails on.
//
// Check runs a property. Troubled (troubled.go), Learning and Healing (learning.go) draw scenarios, and fault.go their faults.
package generate
