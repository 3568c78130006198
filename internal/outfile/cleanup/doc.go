// Package cleanup tracks what must not outlive the process: unfinished files, temporary
// folders and child processes.
//
// Their owners normally release them with deferred calls. Those never run if the command line
// abandons a command that doesn't respond to Ctrl-C, so it calls Run instead. The registry is
// global because many packages create such resources.
package cleanup
