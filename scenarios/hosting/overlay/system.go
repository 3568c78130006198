package overlay

import _ "embed"

//go:embed syscall.go.txt
var syscallSource string

//go:embed syscall_linux.go.txt
var syscallLinuxSource string

// assemblerFlag renames the only functions of x/sys/unix that bypass package syscall, which then supplies them.
// The go command can't overlay a file in the module cache.
const assemblerFlag = "-asmflags=golang.org/x/sys/unix=-D=·SyscallNoError=·replaced -D=·RawSyscallNoError=·replacedRaw"

// returnInHost follows the header of a function that does nothing in a function host.
const returnInHost = "$0\nif runtime.SimValue() != nil && !runtime.SimIsCommand() { return }"

// guardID returns an edit that lets a host refuse a change of user or group, which may go through the C library.
func guardID(call string, count int) edit {
	return edit{"syscall/syscall_linux.go", count, "if cgo_libc_" + call + " == nil {",
		`if !simPermits("` + call + `") { return EPERM }; $0`}
}

// intercept returns an edit that lets a host answer the system calls of a function in package syscall.
// The second result of a successful call is a register that Linux preserves, so it still holds an argument.
func intercept(signature, args string) edit {
	return edit{"syscall/syscall_linux.go", 1, "func " + signature + " (r1, r2 uintptr, err Errno) {",
		"$0\nif r, err, handled := simSyscall(" + args + "); handled { " +
			`if err != 0 { return r, 0, err }; if runtime.GOARCH == "arm64" { return r, a2, 0 }; return r, a3, 0 }`}
}

// systemEdits keep the real machine from a host. Package host/internal/kernel has the other side.
var systemEdits = []edit{
	// RawSyscall calls RawSyscall6. So do the other two, but only after they have left the scheduler.
	intercept("Syscall(trap, a1, a2, a3 uintptr)", "trap, a1, a2, a3, 0, 0, 0"),
	intercept("Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr)", "trap, a1, a2, a3, a4, a5, a6"),
	intercept("RawSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr)", "trap, a1, a2, a3, a4, a5, a6"),

	// These calls bypass the three functions above.
	{"syscall/zsyscall_linux_amd64.go", 8, "rawSyscallNoError(", "simRawNoError("},
	{"syscall/asm_linux_amd64.s", 1, "TEXT ·gettimeofday(SB),NOSPLIT,$0-16",
		"$0\nJMP ·simGettimeofday(SB)\nTEXT replaced<>(SB),NOSPLIT,$8-16"},
	{"runtime/time.go", 1, "", "func SimTime() (sec int64, nsec int32, mono int64) { return time_runtimeNow() }"},
	{"runtime/vgetrandom_*.go", 2, "func vgetrandom(p []byte, flags uint32) (ret int, supported bool) {",
		"$0\nif simInside() && simCryptoRead(p) { return len(p), true }"},
	{"syscall/exec_unix.go", 1, "func forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {",
		"$0\nif !simPermits(\"a subprocess\") { return 0, EPERM }"},
	{"syscall/syscall_linux.go", 2, "if cgo_libc_setegid != nil {",
		"if !simPermits(\"a system call on all threads\") { return minus1, minus1, EPERM }\n$0"},
	guardID("setuid", 1), guardID("seteuid", 1), guardID("setreuid", 1), guardID("setresuid", 1), guardID("setgroups", 2),
	guardID("setgid", 1), guardID("setegid", 1), guardID("setregid", 1), guardID("setresgid", 1),

	// Package os would probe the real machine once, on behalf of whichever host came first.
	{"os/pidfd_linux.go", 1, "func pidfdWorks() bool {", "$0\nif runtime.SimValue() != nil { return false }"},

	{"syscall/env_unix.go", 1, "func Getenv(key string) (value string, found bool) {",
		"$0\nif value, overridden := simGetenv(key); overridden { return value, value != \"\" }"},
	{"os/sys.go", 1, "package os\n", "$0import \"runtime\"\n"},
	{"os/sys.go", 1, "\treturn hostname()",
		"if host, ok := runtime.SimValue().(interface{ Hostname() string }); ok { return host.Hostname(), nil }\n$0"},
	{"os/exec.go", 1, "func Getpid() int {",
		"$0\nif host, ok := runtime.SimValue().(interface{ Getpid() int }); ok { return host.Getpid() }\n"},
	{"os/exec.go", 1, "func Getppid() int {", "$0\nif runtime.SimValue() != nil { return 5_000_000 }\n"},

	// Exec would replace the simulator, and the new program's status 0 would look like a passed run.
	{"syscall/exec_unix.go", 1, "func Exec(argv0 string, argv []string, envv []string) (err error) {",
		"$0\nif host, ok := runtime.SimValue().(interface{ Refused(string) }); ok { host.Refused(\"exec\"); return ENOSYS }"},

	// Signals belong to the simulator. A function host gets none, and can't change their handling.
	{"os/signal/signal.go", 1, "package signal\n", "$0import \"runtime\"\n"},
	{"os/signal/signal.go", 1, "func Notify(c chan<- os.Signal, sig ...os.Signal) {", returnInHost},
	{"os/signal/signal.go", 1, "func Stop(c chan<- os.Signal) {", returnInHost},
	{"os/signal/signal.go", 1, "func cancel(sigs []os.Signal, action func(int)) {", returnInHost},

	// Package initializers belong to no host, but what they store reaches all hosts.
	{"os/sys.go", 1, "\treturn hostname()", "if runtime.SimInitializing() { return \"localhost\", nil }\n$0"},
	{"os/exec.go", 1, "func Getpid() int {", "$0\nif runtime.SimInitializing() { return 5_000_000 }\n"},
	{"os/file.go", 1, "func OpenFile(name string, flag int, perm FileMode) (*File, error) {",
		"$0\nif runtime.SimInitializing() && len(name) > 11 && name[:11] == \"/proc/self/\" { " +
			"return nil, &PathError{Op: \"open\", Path: name, Err: syscall.ENOENT} }"},

	// Libraries size their pools by the number of CPUs, and some send their memory use to peers.
	{"runtime/debug.go", 1, "func NumCPU() int {", "$0\nif simInside() { return simCPUs }"},
	{"runtime/debug.go", 1, "func GOMAXPROCS(n int) int {", "$0\nif simInside() { return simCPUs }"},
	{"runtime/debug.go", 1, "func NumGoroutine() int {", "$0\nif simInside() { return simGoroutines() }"},
	{"runtime/mstats.go", 1, "func ReadMemStats(m *MemStats) {", "$0\nif simInside() { *m = MemStats{EnableGC: true}; return }"},
}
