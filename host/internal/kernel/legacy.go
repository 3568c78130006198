//go:build linux && amd64

package kernel

import (
	"slices"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
)

// legacyCall is an older system call that takes a path, expressed as a newer one. Package os doesn't
// use such calls, but code that was translated from C does.
type legacyCall struct {
	trap uintptr
	args []any // an int is the index of an argument of the older call, and an int64 is a constant
}

const cwd = int64(unix.AT_FDCWD)

var legacyCalls = map[uintptr]legacyCall{
	unix.SYS_OPEN:     {unix.SYS_OPENAT, []any{cwd, 0, 1, 2}},
	unix.SYS_CREAT:    {unix.SYS_OPENAT, []any{cwd, 0, int64(unix.O_CREAT | unix.O_WRONLY | unix.O_TRUNC), 1}},
	unix.SYS_STAT:     {unix.SYS_NEWFSTATAT, []any{cwd, 0, 1}},
	unix.SYS_LSTAT:    {unix.SYS_NEWFSTATAT, []any{cwd, 0, 1, int64(unix.AT_SYMLINK_NOFOLLOW)}},
	unix.SYS_ACCESS:   {unix.SYS_FACCESSAT, []any{cwd, 0, 1}},
	unix.SYS_READLINK: {unix.SYS_READLINKAT, []any{cwd, 0, 1, 2}},
	unix.SYS_MKDIR:    {unix.SYS_MKDIRAT, []any{cwd, 0, 1}},
	unix.SYS_MKNOD:    {unix.SYS_MKNODAT, []any{cwd, 0, 1, 2}},
	unix.SYS_RMDIR:    {unix.SYS_UNLINKAT, []any{cwd, 0, int64(unix.AT_REMOVEDIR)}},
	unix.SYS_UNLINK:   {unix.SYS_UNLINKAT, []any{cwd, 0}},
	unix.SYS_RENAME:   {unix.SYS_RENAMEAT, []any{cwd, 0, cwd, 1}},
	unix.SYS_LINK:     {unix.SYS_LINKAT, []any{cwd, 0, cwd, 1}},
	unix.SYS_SYMLINK:  {unix.SYS_SYMLINKAT, []any{0, cwd, 1}},
	unix.SYS_CHMOD:    {unix.SYS_FCHMODAT, []any{cwd, 0, 1}},
	unix.SYS_CHOWN:    {unix.SYS_FCHOWNAT, []any{cwd, 0, 1, 2}},
	unix.SYS_LCHOWN:   {unix.SYS_FCHOWNAT, []any{cwd, 0, 1, 2, int64(unix.AT_SYMLINK_NOFOLLOW)}},
}

func init() {
	for trap, c := range legacyCalls {
		var pointers []int
		for i, arg := range c.args {
			if from, ok := arg.(int); ok && slices.Contains(calls[c.trap].pointers, i) {
				pointers = append(pointers, from)
			}
		}
		process.Intercept(trap, true, pointers)
	}
}

// modern returns the request as a call of the table calls.
func (r request) modern() request {
	c, legacy := legacyCalls[r.trap]
	if !legacy {
		return r
	}
	m := request{trap: c.trap}
	for i, arg := range c.args {
		switch arg := arg.(type) {
		case int:
			m.words[i], m.pointers[i] = r.words[arg], r.pointers[arg]
		case int64:
			m.words[i] = uintptr(arg)
		}
	}
	return m
}
