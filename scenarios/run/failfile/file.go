package failfile

import (
	"os"
	"path/filepath"

	"meshsim/internal/outfile"
)

// File is a failure file that may be rewritten while its scenario shrinks, so that a killed process leaves
// the smallest one so far. Its name may change with the seed or the failure.
type File struct {
	Path string // where the latest version was written; "" before the first

	aside    string // where another command may have moved it since
	text     string // identifies it in either place
	replaced string // the earlier failure that it has replaced, if any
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
	next := File{Path: p.path, aside: asidePath(p.path, v.Ending, *record), text: v.text(p.path, record.Original), replaced: p.replaced}
	write := folder.Write
	if p.replaced == "" {
		write = folder.WriteNew
	}
	err := write(next.Path, []byte(next.text), p.makeRoom)
	if p.isDenied(err) {
		return f.save(v, append(denied, p.path))
	}
	if err != nil {
		return err
	}
	previous := *f
	*f = next
	if next.replaced == previous.text {
		f.replaced = previous.replaced
		return nil
	}
	if next.text == previous.text { // Discard couldn't tell them apart
		return nil
	}
	return previous.Discard()
}

// Discard removes the file, or restores the one that it has replaced. It leaves the file alone if
// the user or another command has changed it.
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
			return folder.Write(path, []byte(f.replaced), nil)
		default:
			return os.Remove(path)
		}
	}
	return nil
}
