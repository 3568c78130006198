package outfile

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"meshsim/internal/outfile/cleanup"
)

// stagingName matches the machine, the process ID, a random number and the label of the output.
// The label comes last, because readers tell a trace from a scenario by its ending.
var stagingName = regexp.MustCompile(`(?s)^meshsim-([0-9a-f]{12})-(\d{1,10})-[0-9a-f]{8}-(.*)\.partial$`)

// machine identifies the machine or container in which this process's ID is valid.
var machine = sync.OnceValue(func() string {
	host, _ := os.Hostname()
	id, _ := os.ReadFile("/etc/machine-id")
	namespace, _ := os.Readlink("/proc/self/ns/pid")
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(host+string(id)+namespace)))
})

// label returns the name of an output, short enough to be part of another file name.
func label(path string) string {
	const maxBytes = 200
	name := filepath.Base(path)
	return strings.ToValidUTF8(name[max(0, len(name)-maxBytes):], "")
}

// stage creates a staging file beside path, and arranges its removal if the command is abandoned.
// The caller calls forget once it has renamed or discarded the file.
func stage(path string) (file *os.File, forget func(), err error) {
	removeLeftovers(path)
	name := fmt.Sprintf("meshsim-%s-%d-%08x-%s.partial", machine(), os.Getpid(), rand.Uint32(), label(path))
	forget, err = cleanup.Acquire(func() (err error) {
		file, err = os.OpenFile(filepath.Join(filepath.Dir(path), name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		return err
	}, func() { discard(file) })
	return file, forget, err
}

func discard(staged *os.File) {
	staged.Close() // Windows can't remove an open file
	os.Remove(staged.Name())
}

// Unfinished returns the staging files of an output. Their commands are running or were killed.
func Unfinished(path string) (files []string) {
	entries, _ := os.ReadDir(filepath.Dir(path))
	for _, e := range entries {
		if match := stagingName.FindStringSubmatch(e.Name()); match != nil && match[3] == label(path) {
			files = append(files, filepath.Join(filepath.Dir(path), e.Name()))
		}
	}
	return files
}

// removeLeftovers removes the staging files of an output whose processes have certainly ended. Neither a
// free lock nor a file's age proves that, so each machine removes only its own.
func removeLeftovers(path string) {
	for _, file := range Unfinished(path) {
		match := stagingName.FindStringSubmatch(filepath.Base(file))
		pid, _ := strconv.Atoi(match[2])
		if match[1] == machine() && hasEnded(pid) && Check(file) == nil {
			os.Remove(file) // if it has to stay, it is in nobody's way
		}
	}
}

func hasEnded(pid int) bool {
	process, err := os.FindProcess(pid)
	if err != nil { // only on Windows
		return !errors.Is(err, fs.ErrPermission)
	}
	defer process.Release()
	return errors.Is(process.Signal(syscall.Signal(0)), os.ErrProcessDone)
}

// writeError makes an error about a staging file name the path that the user knows.
func writeError(path string, err error) error {
	if cause, ok := errors.AsType[syscall.Errno](err); ok {
		return &fs.PathError{Op: "write", Path: path, Err: cause}
	}
	return err
}
