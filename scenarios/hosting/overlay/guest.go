package overlay

import _ "embed"

//go:embed guest.go.txt
var guestSource string

// askGuest returns an edit that precedes a text with some code, which runs if the caller's process has a method.
func askGuest(file, text, method, code string) edit {
	return edit{file, 1, text, "if guest, ok := runtime.SimValue().(interface{ " + method + " }); ok { " + code + " }\n$0"}
}

// onlyRoot returns an edit that precedes a look-up in the real machine's accounts with a command's answer.
func onlyRoot(lookup, answer string) edit {
	return edit{"os/user/lookup.go", 1, lookup, "if runtime.SimIsCommand() { " + answer + " }\n$0"}
}

// guestEdits let a main package be the command of a node. Package host/internal/guest has the other side.
var guestEdits = []edit{
	{"runtime/proc.go", 1, "simBeginInit()\n", "$0simCommandMain()\n"},
	{"runtime/cgocall.go", 1, "func cgocall(fn, arg unsafe.Pointer) int32 {", "$0\nif SimServe != nil { simCallsC() }"},
	{"runtime/print.go", 1, "\t\twriteErr(b)\n", "if simPrint(gp, b) { return }\n$0"},

	// Sysmon would wake every waiting node 100 times a second. The watchdog needs it only twice per tick, to preempt a busy loop.
	{"runtime/proc.go", 1, "\t\tusleep(delay)\n", "if SimServe != nil { delay = 100_000 }; $0"},

	// Package signal keeps its table of channels, and the guest takes the place of the runtime below it.
	{"os/signal/signal.go", 1, "if watchSignalLoop != nil", "$0 && !runtime.SimIsCommand()"},
	{"os/signal/signal.go", 1, "\tsignalWaitUntilIdle()\n", "if !runtime.SimIsCommand() { $0 }\n"},
	{"os/signal/signal_unix.go", 1, "package signal\n", "$0import \"runtime\"\n"},
	askGuest("os/signal/signal_unix.go", "signal_enable(uint32(sig))",
		"CatchSignal(int, func(os.Signal))", "guest.CatchSignal(sig, process); return"),
	askGuest("os/signal/signal_unix.go", "signal_disable(uint32(sig))", "ResetSignal(int)", "guest.ResetSignal(sig); return"),
	askGuest("os/signal/signal_unix.go", "signal_ignore(uint32(sig))", "IgnoreSignal(int)", "guest.IgnoreSignal(sig); return"),
	askGuest("os/signal/signal_unix.go", "return signal_ignored(", "IgnoresSignal(int) bool", "return guest.IgnoresSignal(sig)"),

	// A subprocess is refused by name even if it was not found, since a command has no PATH.
	askGuest("os/exec/exec.go", "\tif c.Path == \"\" && c.Err == nil", "Spawns(string) error", "return guest.Spawns(c.Path)"),

	{"os/executable.go", 1, "package os\n", "$0import \"runtime\"\n"},
	askGuest("os/executable.go", "\treturn executable()", "Executable() string", "return guest.Executable(), nil"),

	{"os/user/lookup.go", 1, "package user\n", "$0import (\"runtime\"; \"strconv\")\n"},
	askGuest("os/user/lookup.go", "\tcache.Do(", "HomeDir() string", `return &User{"0", "0", "root", "root", guest.HomeDir()}, nil`),
	onlyRoot("return lookupUser(", "return nil, UnknownUserError(username)"),
	onlyRoot("return lookupUserId(",
		"id, err := strconv.Atoi(uid); if err == nil { err = UnknownUserIdError(id) }; return nil, err"),
	onlyRoot("return lookupGroup(", `if name == "root" { return &Group{"0", name}, nil }; return nil, UnknownGroupError(name)`),
	onlyRoot("return lookupGroupId(", `if gid == "0" { return &Group{gid, "root"}, nil }; return nil, UnknownGroupIdError(gid)`),
	onlyRoot("return listGroups(", "return []string{u.Gid}, nil"),
}
