package failfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/verdict/failure"
)

// occupant is what a path holds.
type occupant struct {
	schema.Record // empty unless it is a failure file

	exists bool
	text   string
}

func read(path string) occupant {
	if !outfile.HoldsData(path) {
		return occupant{}
	}
	text, _ := os.ReadFile(path) // what can't be read is no failure file, so it stays
	return occupant{Record: schema.FailureRecord(text), exists: true, text: string(text)}
}

func (o occupant) isFailureFile() bool { return o.Failure != "" || o.Engine != 0 }

// placement says where a failure goes, and what must happen first.
type placement struct {
	path     string
	isInput  bool   // path is an input that already has this very run
	replaced string // the text that the failure overwrites

	aside []outfile.Renaming // another scenario file's failure and its companions
	back  []outfile.Renaming // this scenario file's earlier failure and its companions, if they were moved aside
}

// makeRoom only renames. The earlier failure goes when the new one is renamed over it.
func (p placement) makeRoom() error {
	for _, r := range p.aside {
		if err := outfile.Rename(r); err != nil {
			return err
		}
	}
	for _, r := range p.back {
		if err := os.Rename(r.From, r.To); err != nil {
			return err
		}
	}
	return nil
}

// isDenied reports whether an error of writing means that another name may still work. Either a command that the lock
// didn't keep out was faster, or the file in the way is another user's, in a folder with the sticky bit.
func (p placement) isDenied(err error) bool {
	isOccupied := p.replaced != "" || len(p.aside) > 0
	isImmovable := errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission)
	return errors.Is(err, outfile.ErrTaken) || isOccupied && isImmovable
}

// place chooses the usual name if it can. Otherwise a short hash of the failure, and then a number, precede
// the ending. previous is the text of the previous version, or "". It skips the denied paths.
func (v Failure) place(previous string, denied []string) placement {
	for n := 0; ; n++ {
		path := filepath.Join(v.Folder, v.Stem)
		if n > 0 {
			path += shortHash(keyOf(*v.Scenario.Record))
		}
		if n > 1 {
			path += fmt.Sprintf("-%d", n)
		}
		path += v.Ending
		if p, ok := v.placeAt(path, previous); ok && !slices.Contains(denied, path) {
			return p
		}
	}
}

// placeAt reports false if taking the path would lose something.
func (v Failure) placeAt(path, previous string) (p placement, ok bool) {
	old := read(path)
	switch {
	case outfile.Check(path) != nil:
		return placement{path: path, isInput: true}, v.ReusesInput && old.text == v.text(path, old.Original)
	case !old.exists:
		return placement{path: path}, true
	case !old.isFailureFile():
		return placement{}, false
	case old.text == previous, v.ReplacesAny:
		return placement{path: path, replaced: old.text}, true
	case !v.isSameFailure(old):
		return placement{}, false
	case v.isSameScenario(path, old):
		return placement{path: path, replaced: old.text}, true
	}
	return v.displace(path, old)
}

// displace plans to move another scenario file's failure away from path.
func (v Failure) displace(path string, other occupant) (p placement, ok bool) {
	aside := asidePath(path, v.Ending, other.Record)
	there := read(aside)
	if there.exists && (there.Original != other.Original || isMoving(path, aside, other)) {
		return placement{}, false
	}
	p.path = path
	if p.aside, ok = moveWithCompanions(path, aside, there.exists); !ok {
		return placement{}, false
	}
	ownAside := asidePath(path, v.Ending, *v.Scenario.Record)
	earlier := read(ownAside)
	isOutdated := earlier.isFailureFile() && earlier.Original == v.Scenario.Record.Original
	if isOutdated && outfile.Check(ownAside) == nil {
		if p.back, ok = moveWithCompanions(ownAside, path, true); ok {
			p.replaced = earlier.text
		}
	}
	return p, true
}

// isMoving reports whether a command that the lock didn't keep out has begun to move the occupant aside. It does
// so by adding a link and then removing path, so the checks must have this order.
func isMoving(path, aside string, o occupant) bool {
	from, _ := os.Stat(path)
	to, _ := os.Stat(aside)
	return os.SameFile(from, to) || read(path).text != o.text
}

func (v Failure) isSameFailure(old occupant) bool {
	r := v.Scenario.Record
	return failure.Read(r.Failure, r.Identity).Replaces(failure.Read(old.Failure, old.Identity)) && old.Cause == r.Cause
}

// isSameScenario reports whether the failure at path came from the same scenario file. If its
// file is gone, that may be the same one under a new name.
func (v Failure) isSameScenario(path string, old occupant) bool {
	if old.Original == v.Scenario.Record.Original || old.Original == v.From { // engine 15 recorded no file
		return true
	}
	file, isSameRun := old.Original, true
	if v.Ending == ShrunkEnding { // many seeds shrink to seed 1
		file, isSameRun = strings.CutPrefix(old.Original, v.From+In)
	}
	_, exists := outfile.Beside(path, file)
	return isSameRun && !exists
}

// asidePath returns where a failure goes if it gives up its path. Only the same failure of the same scenario file goes there too.
func asidePath(path, ending string, r schema.Record) string {
	return strings.TrimSuffix(path, ending) + shortHash(r.Original+"\n"+keyOf(r)) + ending
}

func keyOf(r schema.Record) string { return failure.Read(r.Failure, r.Identity).Key() + r.Cause }

func shortHash(key string) string { return fmt.Sprintf("-%06x", sim.Hash(key)>>40) }
