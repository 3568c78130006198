// Package render writes an explanation as lines of text, in full or as the summary of a failed run.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package render
