// Package examples holds programs that use meshsim as any other module would.
//
// Start with tiny, the smallest one. The folders hosts and raft are modules of their own, because they
// depend on other projects. docs/code/write-go-nodes.md explains the interfaces that the examples implement.
package examples
