//go:build linux && amd64

package kernel

import (
	"maps"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
)

// callNumbers is above the number of every call, with room for future ones.
const callNumbers = 512

// class says what becomes of a system call.
type class int

const (
	refused class = iota // it fails, with a note
	simulated
	harmless // the real machine answers, and the run stays repeatable
	passed   // the real machine answers, with a note, unless the host is strict
)

// call describes a system call. It has at most one of the three handlers.
type call struct {
	name     string // from callNames
	class    class  // a handler implies simulated
	pointers []int  // the arguments that a handler reads as pointers

	// changesReal marks a call that would change the real machine even through a read-only descriptor.
	changesReal bool

	// onSocket marks a call that only simulated sockets answer.
	onSocket bool

	onFile func(*Kernel, *handle, request) (int, error) // for a private descriptor as its first argument
	always func(*Kernel, request) (int, error)
	onPath pathCall
}

// harmlessCalls concern only the caller's memory, thread or pipes, or return constants.
var harmlessCalls = strings.Fields(`madvise membarrier sched_yield sched_get_priority_max sched_get_priority_min
	rt_sigprocmask rt_sigreturn sigaltstack restart_syscall pipe pipe2`)

// calls has every system call, by number. Those that aren't listed here are added by init.
var calls = map[uintptr]call{
	unix.SYS_IO_URING_SETUP: {}, // a ring can open sockets
	unix.SYS_OPENAT2:        {},
	unix.SYS_EXECVE:         {}, // it would replace the simulator
	unix.SYS_EXECVEAT:       {},

	unix.SYS_KILL:       {always: kill},
	unix.SYS_EXIT:       {always: exit},
	unix.SYS_EXIT_GROUP: {always: exit},
	unix.SYS_GETPID:     {always: ownID},
	unix.SYS_GETTID:     {always: ownID},
	unix.SYS_GETPGRP:    {always: ownID},
	unix.SYS_GETPGID:    {always: leaderID},
	unix.SYS_GETSID:     {always: leaderID},
	unix.SYS_GETPPID:    {always: returns(parentID)},
	unix.SYS_GETUID:     {always: asRoot(returns(0))},
	unix.SYS_GETEUID:    {always: asRoot(returns(0))},
	unix.SYS_GETGID:     {always: asRoot(returns(0))},
	unix.SYS_GETEGID:    {always: asRoot(returns(0))},
	unix.SYS_GETGROUPS:  {always: asRoot(returns(0))},
	unix.SYS_GETRESUID:  {pointers: []int{0, 1, 2}, always: asRoot(zeroIDs)},
	unix.SYS_GETRESGID:  {pointers: []int{0, 1, 2}, always: asRoot(zeroIDs)},
	unix.SYS_UMASK:      {always: setUmask},
	unix.SYS_GETRLIMIT:  {pointers: []int{1}, always: getrlimit},
	unix.SYS_SETRLIMIT:  {always: setrlimit},
	unix.SYS_PRLIMIT64:  {pointers: []int{2, 3}, always: prlimit},
	unix.SYS_MLOCK:      {always: returns(0)}, // a host's memory is never swapped
	unix.SYS_MLOCK2:     {always: returns(0)},
	unix.SYS_MLOCKALL:   {always: returns(0)},
	unix.SYS_MUNLOCK:    {always: returns(0)},
	unix.SYS_MUNLOCKALL: {always: returns(0)},

	unix.SYS_GETRANDOM:         {pointers: []int{0}, always: getrandom},
	unix.SYS_GETTIMEOFDAY:      {pointers: []int{0, 1}, always: gettimeofday},
	unix.SYS_TIME:              {pointers: []int{0}, always: seconds},
	unix.SYS_TIMES:             {pointers: []int{0}, always: times},
	unix.SYS_ADJTIMEX:          {pointers: []int{0}, always: adjtimex(0)},
	unix.SYS_CLOCK_ADJTIME:     {pointers: []int{1}, always: adjtimex(1)},
	unix.SYS_CLOCK_GETRES:      {pointers: []int{1}, always: clockResolution},
	unix.SYS_NANOSLEEP:         {pointers: []int{0}, always: nanosleep},
	unix.SYS_CLOCK_NANOSLEEP:   {pointers: []int{2}, always: clockNanosleep},
	unix.SYS_GETCPU:            {pointers: []int{0, 1}, always: getcpu},
	unix.SYS_UNAME:             {pointers: []int{0}, always: uname},
	unix.SYS_CLOCK_GETTIME:     {pointers: []int{1}, always: clockGettime},
	unix.SYS_SYSINFO:           {pointers: []int{0}, always: sysinfo},
	unix.SYS_SCHED_GETAFFINITY: {pointers: []int{2}, always: affinity},
	unix.SYS_GETRUSAGE:         {pointers: []int{1}, always: rusage},

	unix.SYS_OPENAT:            {pointers: []int{1}, onPath: pathCall{at: true, writes: opensForWriting, do: (*Kernel).open}},
	unix.SYS_NEWFSTATAT:        {pointers: []int{1, 2}, onPath: pathCall{at: true, do: existing(statAt)}},
	unix.SYS_FACCESSAT:         {pointers: []int{1}, onPath: pathCall{at: true, do: existing(succeed)}},
	unix.SYS_FACCESSAT2:        {pointers: []int{1}, onPath: pathCall{at: true, do: existing(succeed)}},
	unix.SYS_READLINKAT:        {pointers: []int{1, 2}, onPath: pathCall{at: true, do: existing(readlink)}},
	unix.SYS_STATFS:            {pointers: []int{0, 1}, onPath: pathCall{do: existing(statfs)}},
	unix.SYS_CHDIR:             {pointers: []int{0}, onPath: pathCall{do: existing(chdir), refusesReal: true}},
	unix.SYS_MKDIRAT:           {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: (*Kernel).mkdir}},
	unix.SYS_UNLINKAT:          {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: (*Kernel).unlink}},
	unix.SYS_RENAMEAT:          {pointers: []int{1, 3}, onPath: pathCall{at: true, writes: always, do: (*Kernel).rename}},
	unix.SYS_RENAMEAT2:         {pointers: []int{1, 3}, onPath: pathCall{at: true, writes: always, do: (*Kernel).rename}},
	unix.SYS_LINKAT:            {pointers: []int{1, 3}, onPath: pathCall{at: true, writes: always, do: (*Kernel).link}},
	unix.SYS_TRUNCATE:          {pointers: []int{0}, onPath: pathCall{writes: always, do: existing(truncate)}},
	unix.SYS_FCHMODAT:          {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: existing(chmod)}},
	unix.SYS_FCHMODAT2:         {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: existing(chmod)}},
	unix.SYS_FCHOWNAT:          {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: existing(succeed)}},
	unix.SYS_UTIMENSAT:         {pointers: []int{1, 2}, onPath: pathCall{at: true, writes: always, do: existing(setTimes)}},
	unix.SYS_SYMLINKAT:         {pointers: []int{0, 2}, onPath: pathCall{at: true, skip: 1, writes: always}},
	unix.SYS_MKNODAT:           {pointers: []int{1}, onPath: pathCall{at: true, writes: always, do: (*Kernel).mknod}},
	unix.SYS_SETXATTR:          {pointers: []int{0, 1, 2}, onPath: pathCall{writes: always}},
	unix.SYS_LSETXATTR:         {pointers: []int{0, 1, 2}, onPath: pathCall{writes: always}},
	unix.SYS_REMOVEXATTR:       {pointers: []int{0, 1}, onPath: pathCall{writes: always}},
	unix.SYS_LREMOVEXATTR:      {pointers: []int{0, 1}, onPath: pathCall{writes: always}},
	unix.SYS_UTIME:             {pointers: []int{0, 1}, onPath: pathCall{writes: always}},
	unix.SYS_UTIMES:            {pointers: []int{0, 1}, onPath: pathCall{writes: always}},
	unix.SYS_FUTIMESAT:         {pointers: []int{1, 2}, onPath: pathCall{at: true, writes: always}},
	unix.SYS_STATX:             {pointers: []int{1, 4}, onPath: pathCall{at: true, do: existing(statx)}},
	unix.SYS_INOTIFY_ADD_WATCH: {pointers: []int{1}, onPath: pathCall{skip: 1, writes: never}},
	unix.SYS_GETXATTR:          {pointers: []int{0}, onPath: pathCall{do: existing(noAttribute)}},
	unix.SYS_LGETXATTR:         {pointers: []int{0}, onPath: pathCall{do: existing(noAttribute)}},
	unix.SYS_LISTXATTR:         {pointers: []int{0}, onPath: pathCall{do: existing(succeed)}},
	unix.SYS_LLISTXATTR:        {pointers: []int{0}, onPath: pathCall{do: existing(succeed)}},
	unix.SYS_GETCWD:            {pointers: []int{0}, always: withDisk((*Kernel).getcwd)},

	unix.SYS_CLOSE:           {onFile: (*Kernel).close},
	unix.SYS_READ:            {pointers: []int{1}, onFile: (*Kernel).read},
	unix.SYS_PREAD64:         {pointers: []int{1}, onFile: (*Kernel).pread},
	unix.SYS_WRITE:           {pointers: []int{1}, onFile: (*Kernel).write},
	unix.SYS_PWRITE64:        {pointers: []int{1}, onFile: (*Kernel).pwrite},
	unix.SYS_READV:           {pointers: []int{1}, onFile: (*Kernel).readv},
	unix.SYS_PREADV:          {pointers: []int{1}, onFile: (*Kernel).readv},
	unix.SYS_PREADV2:         {pointers: []int{1}, onFile: (*Kernel).readv},
	unix.SYS_WRITEV:          {pointers: []int{1}, onFile: (*Kernel).writev},
	unix.SYS_PWRITEV:         {pointers: []int{1}, onFile: (*Kernel).writev},
	unix.SYS_PWRITEV2:        {pointers: []int{1}, onFile: (*Kernel).writev},
	unix.SYS_DUP:             {onFile: (*Kernel).dup},
	unix.SYS_DUP2:            {always: (*Kernel).dupTo},
	unix.SYS_DUP3:            {always: (*Kernel).dupTo},
	unix.SYS_READAHEAD:       {onFile: onInode(succeed)},
	unix.SYS_FLISTXATTR:      {onFile: onInode(succeed)},
	unix.SYS_FGETXATTR:       {onFile: onInode(noAttribute)},
	unix.SYS_LSEEK:           {onFile: (*Kernel).seek},
	unix.SYS_GETDENTS64:      {pointers: []int{1}, onFile: (*Kernel).readDir},
	unix.SYS_FSYNC:           {onFile: (*Kernel).fsync},
	unix.SYS_SYNC:            {always: (*Kernel).syncAll},
	unix.SYS_SYNCFS:          {onFile: (*Kernel).syncfs},
	unix.SYS_FDATASYNC:       {onFile: (*Kernel).fsync},
	unix.SYS_FTRUNCATE:       {onFile: (*Kernel).ftruncate},
	unix.SYS_FALLOCATE:       {onFile: (*Kernel).fallocate},
	unix.SYS_FLOCK:           {onFile: (*Kernel).flock},
	unix.SYS_FCNTL:           {pointers: []int{2}, onFile: (*Kernel).fcntl},
	unix.SYS_FSTAT:           {pointers: []int{1}, onFile: onInode(stat)},
	unix.SYS_FSTATFS:         {pointers: []int{1}, onFile: onInode(statfs)},
	unix.SYS_FCHDIR:          {changesReal: true, onFile: onInode(chdir)},
	unix.SYS_FCHMOD:          {changesReal: true, onFile: onInode(fchmod)},
	unix.SYS_FCHOWN:          {changesReal: true, onFile: onInode(succeed)},
	unix.SYS_FSETXATTR:       {changesReal: true, pointers: []int{1, 2}},
	unix.SYS_FREMOVEXATTR:    {changesReal: true, pointers: []int{1}},
	unix.SYS_FADVISE64:       {onFile: onInode(succeed)},
	unix.SYS_SYNC_FILE_RANGE: {onFile: onInode(succeed)}, // it promises no durability
	unix.SYS_IOCTL:           {onFile: onInode(notATerminal)},
	unix.SYS_COPY_FILE_RANGE: {pointers: []int{1, 3}, always: withDisk(declineCopy)},

	unix.SYS_MMAP:     {always: withDisk((*Kernel).mmap)},
	unix.SYS_MUNMAP:   {always: withDisk((*Kernel).munmap)},
	unix.SYS_MPROTECT: {always: (*Kernel).mprotect},
	unix.SYS_MSYNC:    {always: withDisk((*Kernel).msync)},
	unix.SYS_MREMAP:   {always: withDisk((*Kernel).mremap)},
}

func init() {
	maps.Copy(calls, socketCalls)
	for trap := range uintptr(callNumbers) {
		c, listed := calls[trap]
		c.name = request{trap: trap}.name()
		switch {
		case c.always != nil, c.onFile != nil, c.onPath.do != nil, c.onSocket:
			c.class = simulated
		case slices.Contains(harmlessCalls, c.name):
			c.class = harmless
		case !listed:
			c.class = passed
		}
		calls[trap] = c
		// Whether a host may use a real descriptor was decided when it was opened.
		process.Intercept(trap, c.class != harmless && (c.onFile == nil || c.changesReal), c.pointers)
	}
}
