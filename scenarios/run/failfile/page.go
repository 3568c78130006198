package failfile

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"meshsim/internal/outfile"
)

// PageEnding replaces Ending in the name of a failure's HTML report.
const PageEnding = ".html"

// markStart precedes the mark of a page's owners; see markFor.
const markStart = `<head><meta name="meshsim-owner" content="`

var markInPage = regexp.MustCompile(regexp.QuoteMeta(markStart) + `([0-9a-f]+)">`)

// markOf returns the mark of the page at path. It returns "" if there is no page, if the user chose its
// name, or if an older release wrote it.
func markOf(path string) string {
	if match := markInPage.FindSubmatch(outfile.Head(path)); match != nil {
		return string(match[1])
	}
	return ""
}

// Page is an HTML report whose name the user didn't choose.
type Page struct {
	Folder, Stem, Ending string // the usual path is Folder/Stem+Ending

	Owners []string // the files that it was made from; see Original
	Digest string   // of the run, if a trace or failure file supplied it; the page is then the report of any failure file with that run
}

// PageStem returns the stem for the report of an input, whose run has the usual stem NAME-SEED. A failure
// file that had to take another name passes that on.
func PageStem(usual, input string) string {
	stem, isFailureFile := strings.CutSuffix(filepath.Base(input), Ending)
	if isFailureFile && strings.HasPrefix(stem, usual+"-") {
		return stem
	}
	return usual
}

// Check returns an error if the page's usual path holds an input, or a file that meshsim didn't write.
func (g Page) Check() error { return checkCompanion(g.usualPath()) }

func (g Page) usualPath() string { return filepath.Join(g.Folder, g.Stem+g.Ending) }

// Write writes the page, and returns its path.
func (g Page) Write(html []byte) (string, error) {
	folder, err := outfile.Lock(g.Folder)
	if err != nil {
		return "", err
	}
	path := g.usualPath()
	mark, mayTake := g.claim(path)
	if mayTake {
		wasOccupied := outfile.HoldsData(path)
		if err := writePage(folder, path, g.Ending, mark, html); !isDenied(err, wasOccupied) {
			return path, err
		}
		if folder, err = outfile.Lock(g.Folder); err != nil {
			return "", err
		}
	}
	path = withSuffix(path, g.Ending, suffix(mark, 1))
	return path, writePage(folder, path, g.Ending, mark, html)
}

// claim returns the page's mark, and whether it may take the path. It may not displace a page that this
// command has written, or separate another scenario file's failure from its report.
func (g Page) claim(path string) (mark string, mayTake bool) {
	failed := read(strings.TrimSuffix(path, PageEnding) + Ending)
	mark = markFor(path, g.Owners...)
	if failed.isFailureFile() && failed.has(g.Digest) {
		mark = markFor(path, failed.Original)
	}
	if !isCompanion(path) || markOf(path) == mark {
		return mark, true
	}
	_, hasOwner := scenarioFile(path, failed.Original)
	isAnothersReport := hasOwner && markFor(path, failed.Original) != mark && belongsTo(path, failed.Original)
	return mark, !isAnothersReport && !outfile.Wrote(path)
}

// belongsTo reports whether a page may be the report of a failure with this original.
func belongsTo(page, original string) bool {
	mark := markOf(page)
	return mark == "" || mark == markFor(page, original)
}

// writePage writes a page, and releases the lock. It replaces the owner's earlier page, also if that was moved aside.
func writePage(folder *outfile.Folder, path, ending, mark string, html []byte) error {
	defer folder.Unlock()
	if err := checkCompanion(path); err != nil {
		return err
	}
	html = bytes.Replace(html, []byte("<head>"), []byte(markStart+mark+`">`), 1)
	if markOf(path) == mark {
		return folder.Write(path, html, nil)
	}
	return folder.WriteNew(path, html, func() error {
		if isCompanion(path) {
			if err := movePageAside(path, ending); err != nil {
				return err
			}
		}
		if earlier := withSuffix(path, ending, suffix(mark, 1)); markOf(earlier) == mark {
			return remove(earlier)
		}
		return nil
	})
}

// clearOutdatedPage frees the path of a failure's report, unless the page there shows the run with this digest.
func clearOutdatedPage(path, digest string) error {
	switch {
	case digest == "", !isCompanion(path), read(path).has(digest):
		return nil
	case markOf(path) == "":
		return movePageAside(path, PageEnding)
	}
	return remove(path)
}

// movePageAside frees the path of a page. A page without a mark replaces nothing, since its owner is unknown.
func movePageAside(path, ending string) error {
	mark := markOf(path)
	key := mark
	if mark == "" {
		key = read(path).text
	}
	for n := 1; ; n++ {
		aside := withSuffix(path, ending, suffix(key, n))
		isOutdated := mark != "" && markOf(aside) == mark && outfile.Check(aside) == nil
		if isOutdated || !outfile.HoldsData(aside) {
			return outfile.Rename(outfile.Renaming{From: path, To: aside, Replaces: isOutdated})
		}
	}
}

// remove removes an outdated output, unless the command reads it.
func remove(path string) error {
	if outfile.Check(path) != nil {
		return nil
	}
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
