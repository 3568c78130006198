// Package outfile writes files that appear complete or not at all. It writes to
// PATH.partial, and renames that to PATH when it is complete. If the process is killed,
// PATH.partial remains. It creates missing folders.
// Most users don't need this package; docs/go.md lists the ones that they need.
package outfile
