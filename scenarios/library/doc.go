// Package library has the built-in scenarios, in groups, and their data files. README.md
// lists the sources of the data.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package library
