//go:build !planted

package bugs

// Bug is the active bug: none, in builds without the tag.
const Bug = None
