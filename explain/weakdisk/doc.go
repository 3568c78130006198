// Package weakdisk recognizes failures that need a file system with weaker guarantees than default ext4's.
// docs/spec/go-daemons.md has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package weakdisk
