//go:build meshsim_host && linux && amd64

package probes

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"meshsim/host"
)

const valid = "valid"

func writeSynced(name, text string) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Sync(), f.Close())
}

// replace leaves either the old or the new content after any crash or error.
func replace(name, text string) error {
	if err := writeSynced("new", text); err != nil {
		return err
	}
	return os.Rename("new", name)
}

// savesState returns a program that saves the file "state" at an interval, and fails if a restart finds it empty.
func savesState(interval time.Duration, save func(*host.Host) error) program {
	return func(h *host.Host, fixed bool) error {
		state, err := os.ReadFile("state")
		if err != nil {
			err = replace("state", valid)
		} else if len(state) == 0 {
			return errors.New("the state is empty")
		}
		for err == nil {
			time.Sleep(interval)
			if fixed {
				err = replace("state", valid)
			} else {
				err = save(h)
			}
		}
		return err
	}
}

// rewrite truncates and then writes. Even a kill between the two empties the file.
func rewrite(*host.Host) error { return os.WriteFile("state", []byte(valid), 0o600) }

// rewriteSynced is at risk only until its sync ends.
func rewriteSynced(*host.Host) error { return writeSynced("state", valid) }

// rewriteAnnounced gives the search an event to aim at.
func rewriteAnnounced(h *host.Host) error {
	h.Event("saving", nil)
	return rewriteSynced(h)
}

// renameUnsynced is not portable, but ext4 protects it by default.
func renameUnsynced(*host.Host) error {
	return errors.Join(os.WriteFile("new", []byte(valid), 0o600), os.Rename("new", "state"))
}

// syncError stands for any code that mishandles a failed write or sync: it fails if it sees one. The
// corrected program writes the record again, and checks that a success is real.
func syncError(_ *host.Host, fixed bool) error {
	const record = "record\n"
	f, err := os.Create("log")
	for ; err != nil; time.Sleep(period) {
		f, err = os.Create("log")
	}
	for end := int64(0); ; time.Sleep(period) {
		_, err := f.WriteAt([]byte(record), end)
		if err = errors.Join(err, f.Sync()); err == nil {
			end += int64(len(record))
		} else if !fixed {
			return fmt.Errorf("unhandled error: %w", err)
		}
		if info, err := f.Stat(); err == nil && info.Size() < end {
			return errors.New("a synced record is missing")
		}
	}
}

// wrongRange changes a record and then its header, but syncs only the header's page.
func wrongRange(_ *host.Host, fixed bool) error {
	const page, size = 4096, 17 * 4096
	f, err := os.OpenFile("table", os.O_RDWR|os.O_CREATE, 0o600)
	if err = errors.Join(err, f.Truncate(size), f.Sync()); err != nil {
		return err
	}
	m, err := syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		return err
	}
	header, record := m[:page], m[size-page:]
	first := header
	if fixed {
		first = record
	}
	for ; err == nil; time.Sleep(period) {
		if record[0] < header[0] {
			return errors.New("the header is ahead of the record")
		}
		record[0]++
		err = unix.Msync(first, unix.MS_SYNC)
		header[0] = record[0]
		err = errors.Join(err, unix.Msync(header, unix.MS_SYNC))
	}
	return err
}

// randomID stores a number from outside the simulation on one node. The corrected program asks the kernel.
func randomID(h *host.Host, fixed bool) error {
	id := make([]byte, 8)
	if _, err := unix.Getrandom(id, 0); err != nil {
		return err
	}
	if !fixed && h.Name == "n1" {
		id = []byte(strconv.Itoa(realPID))
	}
	return writeSynced("id", string(id))
}

var openFiles sync.Map

// inodes refuses to open one file twice in a process, as storage libraries do because of fcntl's locks.
func inodes(h *host.Host, _ bool) error {
	name := h.Name + ".db"
	var s syscall.Stat_t
	if err := errors.Join(os.WriteFile(name, nil, 0o600), syscall.Stat(name, &s)); err != nil {
		return err
	}
	if other, found := openFiles.LoadOrStore([2]uint64{s.Dev, s.Ino}, name); found {
		return fmt.Errorf("%s is already open as %s", name, other)
	}
	return nil
}

// oldKey writes a key without a sync. In old.toml, the power fails an hour later.
func oldKey(h *host.Host, _ bool) error {
	if h.Incarnation == 1 {
		return os.WriteFile("key", []byte(valid), 0o600)
	}
	if key, err := os.ReadFile("key"); string(key) != valid {
		return fmt.Errorf("the key is %q (%v)", key, err)
	}
	return nil
}

// compact publishes a snapshot, and then empties the log. ext4 journals both changes in that order; other
// file systems need a sync of the directory between them.
func compact(_ *host.Host, fixed bool) error {
	if log, err := os.ReadFile("log"); err == nil {
		if _, err := os.Stat("snapshot"); err != nil && len(log) == 0 {
			return errors.New("the truncation survived, but the earlier rename didn't")
		}
		return nil
	}
	err := errors.Join(replace("log", valid), replace("snapshot", valid))
	if fixed {
		dir, openErr := os.Open(".")
		err = errors.Join(err, openErr, dir.Sync(), dir.Close())
	}
	return errors.Join(err, os.Truncate("log", 0))
}
