//go:build !linux

package cli

// askForHugePages does nothing: only Linux takes such a request.
func askForHugePages() {}
