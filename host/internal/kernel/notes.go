package kernel

import (
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
)

const maxNotes = 100

// Notes collects the calls of a host that were refused or ignored, or that wrote a real file. It keeps
// one note for each kind of call and caller. The zero value is empty.
type Notes struct {
	mu    sync.Mutex
	notes map[string]string
}

// add adds a note about the caller. The detail is kept only for the first such call.
func (n *Notes) add(event, detail string) {
	key := event + " from " + caller()
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.notes == nil {
		n.notes = map[string]string{}
	}
	if _, known := n.notes[key]; !known && len(n.notes) < maxNotes {
		n.notes[key] = key + detail
	}
}

// All returns the notes, by a key that is the same for the same call on every host.
func (n *Notes) All() map[string]string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return maps.Clone(n.notes)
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
