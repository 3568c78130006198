//go:build linux && amd64

package guest

import "golang.org/x/sys/unix"

// setStdin makes a text the standard input, which is otherwise /dev/null. It uses a file in memory, because a pipe
// would block on a long text.
func setStdin(text string) {
	if text == "" {
		return
	}
	fd := memoryFile("stdin", []byte(text))
	defer unix.Close(fd)
	check("dup", unix.Dup2(fd, unix.Stdin))
}
