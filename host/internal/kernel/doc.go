// Package kernel is what a host's program sees of its operating system, apart from the network: its
// identity, its files, and the system calls that would reach the real machine. In a build with the
// overlay, packages os and syscall find the caller's Kernel through the runtime. Package
// golang.org/x/sys/unix calls package syscall, so it is covered too.
//
// System calls are intercepted only on linux/amd64. The table in table.go says whether each is simulated,
// harmless, refused or real, and docs/reference/syscalls.md is generated from it.
//
// # Private disks
//
// A Disk has its own directory tree, and keeps the content of its files in memfds. That makes mmap
// work without emulation, and leaves nothing on the real disk, however the simulator ends. The program
// gets descriptors above the range of real ones, so a finalizer or a later incarnation can't close or
// write to a file that has reused the number.
//
// A Disk holds the current state, with what is needed to undo the changes that are not durable: a journal for
// directories, and checkpoints for each file. docs/spec/go-daemons.md says what a power failure may undo.
package kernel
