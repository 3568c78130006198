package outfile

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"time"

	"meshsim/internal/outfile/cleanup"
)

// ErrBusy is returned if another process is writing the file.
var ErrBusy = errors.New("another run is writing this file")

// lock creates the folder of a lock file, and takes the lock. It returns ErrBusy if that is still held after
// the wait. A lock that the system can't provide counts as taken. The result releases it, and may be called again.
func lock(path string, wait time.Duration) (func(), error) {
	const pause = 5 * time.Millisecond
	var unlock func()
	take := func() error {
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return err
		}
		release, err := tryLock(path)
		unlock = sync.OnceFunc(release)
		return err
	}
	for ; ; wait -= pause {
		forget, err := cleanup.Acquire(take, func() { unlock() })
		if err == nil {
			return func() {
				unlock()
				forget()
			}, nil
		}
		if !errors.Is(err, ErrBusy) || wait <= 0 {
			return nil, err
		}
		time.Sleep(pause)
	}
}
