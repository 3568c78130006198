// Package cmdspec resolves the scenario keys of nodes that run a command, and expands their placeholders.
package cmdspec
