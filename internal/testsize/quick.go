//go:build !full

package testsize

// Full reports whether tests are built with the tag full.
const Full = false
