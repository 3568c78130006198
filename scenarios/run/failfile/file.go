package failfile

import (
	"os"
	"path/filepath"
	"strings"

	"meshsim/internal/outfile"
)

// File is a failure file that may be rewritten while its scenario shrinks, so that a killed process leaves
// the smallest one so far. Its name may change with the seed or the failure.
type File struct {
	Path string // where the latest version was written; "" before the first

	aside    string // where another command may have moved it since
	text     string // identifies it in either place
	replaced string // the earlier failure that it has replaced, if any

	companions map[string]string // the texts of that failure's companions, by their endings
}

// Save writes the next version. It then discards a previous version that has another name.
func (f *File) Save(v Failure) error { return f.save(v, nil) }

func (f *File) save(v Failure, denied []string) error {
	folder, lockErr := outfile.Lock(v.Folder)
	if lockErr == nil {
		defer folder.Unlock()
	}
	p := v.place(f.text, denied)
	if p.isInput { // nothing is written, so the folder may be read-only
		*f = File{Path: p.path}
		return nil
	}
	if lockErr != nil {
		return lockErr
	}
	record := v.Scenario.Record
	next := File{
		Path: p.path, aside: asidePath(p.path, v.Ending, *record), text: v.text(p.path, record.Original),
		replaced: p.replaced.text, companions: map[string]string{},
	}
	write := folder.Write
	if !p.replaced.exists {
		write = folder.WriteNew
	}
	page := strings.TrimSuffix(p.path, Ending) + PageEnding
	err := write(next.Path, []byte(next.text), func() error {
		if err := p.makeRoom(record.Original); err != nil {
			return err
		}
		if p.replaced.exists && next.replaced != next.text {
			return removeCompanions(p.path, p.replaced, record.Digest, next.companions)
		}
		return clearOutdatedPage(page, record.Digest)
	})
	if isDenied(err, p.replaced.exists || len(p.aside) > 0 || isCompanion(page)) {
		return f.save(v, append(denied, p.path))
	}
	if err != nil {
		return err
	}
	previous := *f
	*f = next
	if next.replaced == previous.text {
		f.replaced = previous.replaced
		f.companions = previous.companions
		return nil
	}
	if next.text == previous.text { // Discard couldn't tell them apart
		return nil
	}
	return previous.Discard()
}

// Discard removes the file, or restores the one that it has replaced, with its companions. It leaves the
// file alone if the user or another command has changed it.
func (f *File) Discard() error {
	if f.text == "" {
		return nil
	}
	folder, err := outfile.Lock(filepath.Dir(f.Path))
	if err != nil {
		return err
	}
	defer folder.Unlock()
	for _, path := range []string{f.Path, f.aside} {
		switch {
		case read(path).text != f.text:
		case f.replaced != "":
			return folder.Write(path, []byte(f.replaced), func() error { return f.restoreCompanions(path) })
		default:
			return os.Remove(path)
		}
	}
	return nil
}

func (f *File) restoreCompanions(path string) error {
	for ending, text := range f.companions {
		companion := strings.TrimSuffix(path, Ending) + ending
		if outfile.HoldsData(companion) {
			continue
		}
		if err := outfile.WriteRegular(companion, []byte(text)); err != nil {
			return err
		}
	}
	return nil
}
