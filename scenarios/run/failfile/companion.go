package failfile

import (
	"bytes"
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"meshsim/internal/outfile"
)

// PageEnding replaces Ending in the name of a failure's HTML report.
const PageEnding = ".html"

// companionEnding matches the endings of a report and of a run that an oracle derived.
var companionEnding = regexp.MustCompile(`^\.(html|\w+\.fail\.toml)$`)

// CheckCompanion returns an error if path holds anything but a report or a derived run that meshsim wrote.
func CheckCompanion(path string) error {
	if outfile.HoldsData(path) && !isCompanion(path) {
		return outfile.NotOurs(path)
	}
	return outfile.Check(path)
}

func isCompanion(path string) bool {
	if strings.HasSuffix(path, PageEnding) {
		return bytes.Contains(outfile.Head(path), []byte(" – meshsim</title>"))
	}
	if strings.HasSuffix(path, ShrunkEnding) || strings.HasSuffix(path, VacuousEnding) {
		return false
	}
	o := read(path)
	return o.isFailureFile() && o.Original == "" // unlike a user's copy of the failure file
}

// moveWithCompanions lists the renamings that move a failure file. It reports false if one would lose a file.
func moveWithCompanions(from, to string, replaces bool) (moves []outfile.Renaming, ok bool) {
	fromStem, toStem := strings.TrimSuffix(from, Ending), strings.TrimSuffix(to, Ending)
	entries, err := os.ReadDir(filepath.Dir(from))
	if err != nil || outfile.Check(to) != nil {
		return nil, false
	}
	for _, e := range entries {
		ending, hasStem := strings.CutPrefix(e.Name(), filepath.Base(fromStem))
		if !hasStem || !companionEnding.MatchString(ending) || !isCompanion(fromStem+ending) {
			continue
		}
		if CheckCompanion(toStem+ending) != nil {
			return nil, false
		}
		moves = append(moves, outfile.Renaming{From: fromStem + ending, To: toStem + ending, Replaces: true})
	}
	return append(moves, outfile.Renaming{From: from, To: to, Replaces: replaces}), true
}

// Saved is a failure file that this command has finished. Another command may have moved it aside since.
type Saved struct {
	Path     string
	Original string // of its record
}

// Attach writes a companion, whose ending replaces Ending, and returns its path. render gets the
// current path of the failure file. It runs without the lock, and again if the file has moved meanwhile.
func (s Saved) Attach(ending string, render func(path string) ([]byte, error)) (string, error) {
	for {
		path := s.locate()
		data, renderErr := render(path)
		folder, err := outfile.Lock(filepath.Dir(path))
		if err != nil {
			return "", err
		}
		if s.locate() != path {
			folder.Unlock()
			continue
		}
		companion := strings.TrimSuffix(path, Ending) + ending
		if err := cmp.Or(renderErr, CheckCompanion(companion)); err != nil {
			folder.Unlock()
			return "", err
		}
		return companion, folder.Write(companion, data, nil)
	}
}

// locate returns the current path. A file that has displaced this one has the same failure, which tells where it went.
func (s Saved) locate() string {
	r := read(s.Path).Record
	if r.Original == s.Original {
		return s.Path
	}
	r.Original = s.Original
	for _, ending := range []string{ShrunkEnding, Ending} {
		aside := asidePath(s.Path, ending, r)
		if there := read(aside); there.isFailureFile() && there.Original == s.Original {
			return aside
		}
	}
	return s.Path
}
