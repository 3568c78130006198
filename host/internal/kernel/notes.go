package kernel

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
)

const maxNotes = 100

// Notes reports the calls of a host that were refused or ignored, or that wrote a real file.
type Notes struct {
	// Report gets the first call of each kind and caller. The key is the same for the same call on every host.
	Report func(key, text string)

	mu    sync.Mutex
	known []string
}

// add adds a note about the caller.
func (n *Notes) add(event, detail string) {
	key := event + " from " + caller()
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.known) < maxNotes && !slices.Contains(n.known, key) {
		n.known = append(n.known, key)
		n.Report(key, key+detail)
	}
}

// wrappers are the packages that make system calls for others.
var wrappers = []string{
	"meshsim/host/internal/kernel.", "meshsim/host.", "runtime.", "syscall.", "internal/", "os.", "os/", "net.", "net/",
	"io.", "io/", "path/filepath.", "golang.org/x/sys/", "golang.org/x/net/",
}

// caller describes the innermost function on the stack that is not a wrapper.
func caller() string {
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(1, stack[:])])
	for {
		f, more := frames.Next()
		if !slices.ContainsFunc(wrappers, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) }) {
			return fmt.Sprintf("%s (%s:%d)", f.Function, path.Base(f.File), f.Line)
		}
		if !more {
			return "the standard library"
		}
	}
}
