// Package command is the simulator's side of a host that runs an unmodified Go binary.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The node's machine, with its sockets and disk, lives in a child process for the whole run. A supervisor passes the
// simulator's inputs to that child. Like an init system, it also reads the program's output, and decides what an exit
// means and when the program runs again.
package command
