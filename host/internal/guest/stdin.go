//go:build linux && amd64

package guest

import (
	"io"

	"golang.org/x/sys/unix"
)

// setStdin makes a text the standard input, which is otherwise /dev/null. It uses a file in memory, because a pipe
// would block on a long text.
func setStdin(text string) {
	if text == "" {
		return
	}
	const what = "preparing stdin"
	fd, err := unix.MemfdCreate("stdin", 0)
	check(what, err)
	defer unix.Close(fd)
	_, err = pipe(fd).Write([]byte(text))
	check(what, err)
	_, err = unix.Seek(fd, 0, io.SeekStart)
	check(what, err)
	check(what, unix.Dup2(fd, unix.Stdin))
}
