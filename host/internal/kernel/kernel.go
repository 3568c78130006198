package kernel

import (
	"fmt"
	"runtime"
	"strings"

	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
)

// The private directories. The program starts in DataDir.
const (
	DataDir = "/data"
	homeDir = "/home/host"
	tempDir = "/tmp"
)

// Intercepts reports whether system calls reach a Kernel on this platform.
const Intercepts = runtime.GOOS == "linux" && runtime.GOARCH == "amd64"

// parentID is the process id of every program's parent.
const parentID = 5_000_000

// Config describes one incarnation of a host.
type Config struct {
	Name        string
	Node        int // its number
	Incarnation uint64
	Disk        *Disk  // nil if the host uses real files
	Device      uint64 // the number under which this incarnation sees Disk
	Network     *sockets.Stack
	Notes       *Notes
	Faults      Faults // required with a Disk
	Strict      bool   // calls that would reach the real machine are refused
}

// Kernel serves one incarnation of a host.
type Kernel struct {
	config Config
	files
}

// New returns a kernel without open files.
func New(config Config) *Kernel {
	k := &Kernel{config: config}
	k.files.init()
	return k
}

// Hostname replaces os.Hostname.
func (k *Kernel) Hostname() string { return k.config.Name }

// Getpid replaces os.Getpid. The id is above Linux's limit, so a signal to it can't hit a real process.
func (k *Kernel) Getpid() int { return parentID + int(k.config.Incarnation) }

// Getenv overrides the variables that name a user's directories. An empty value means that the
// variable is not set.
func (k *Kernel) Getenv(key string) (value string, overridden bool) {
	switch {
	case k.config.Disk == nil:
		return "", false
	case key == "HOME":
		return homeDir, true
	case key == "TMPDIR":
		return tempDir, true
	}
	return "", key == "PWD" || strings.HasPrefix(key, "XDG_")
}

// Refused notes that a call failed because hosts don't support it.
func (k *Kernel) Refused(call string) {
	k.config.Notes.add("refused "+call, "")
}

// Permits reports whether a call may reach the real machine, and notes it either way.
func (k *Kernel) Permits(call string) bool {
	if k.config.Strict {
		k.config.Notes.add("refused "+call, "; "+strictAdvice)
		return false
	}
	k.config.Notes.add("used the real machine for "+call, "; the run may not be repeatable, and strict = true would refuse it")
	return true
}

const strictAdvice = "strict = true, the default, keeps hosts from the real machine"

// Ignored notes that a call succeeded without an effect.
func (k *Kernel) Ignored(call string) {
	k.config.Notes.add("ignored "+call, "")
}

// UsesIdentity precedes a call whose effect depends on the host that makes it. A goroutine that all hosts
// share may have taken its job from another host in a way that the runtime can't follow.
func (k *Kernel) UsesIdentity() {
	if process.InSharedGoroutine() {
		k.config.Notes.add("a goroutine of a package initializer used a host's network or files",
			"; unless its job came through a channel, it may have acted for the wrong host")
	}
}

func (k *Kernel) notePath(event, path, advice string) {
	k.config.Notes.add(event, fmt.Sprintf(" (%q); %s", path, advice))
}
