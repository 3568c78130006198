package load

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// fileKind determines what a file may do. People open other people's failure files, traces
// and networks as data, and the sender controls the contents, so the name counts too. Later
// kinds may do less.
type fileKind int

const (
	scenarioFile fileKind = iota // may start programs and read files
	networkFile                  // starts programs only with --allow-exec
	recordFile                   // a failure file or trace: also reads only what it embeds
)

var (
	wrapperEndings = regexp.MustCompile(`(\.(gz|zst|bz2|xz|zip|partial))*[. ]*$`)          // Windows ignores final dots and spaces
	recordEndings  = regexp.MustCompile(`\.(fail( ?\(\d+\))?\.toml|mtrace|jsonl|ndjson)$`) // browsers number repeated downloads
)

// kindOfName returns the kind of file that a name announces.
func kindOfName(name string) fileKind {
	name = strings.ToLower(name)
	bare := wrapperEndings.ReplaceAllString(name, "")
	switch {
	case recordEndings.MatchString(bare):
		return recordFile
	case netfile.IsNetworkFile(bare):
		return networkFile
	case strings.HasSuffix(name, ".gz") || strings.HasSuffix(name, ".zst"):
		return recordFile // --trace takes any name, and scenarios are never compressed
	}
	return scenarioFile
}

// kindOfFile returns the most restricted kind that a file's name, or the target of any
// symbolic link on the way to the file, announces.
func kindOfFile(fsys fs.FS, name string) fileKind {
	const maxLinks = 255 // more than any system follows
	kind := kindOfName(name)
	for range maxLinks {
		var err error
		if name, err = linkTarget(fsys, name); err != nil {
			break
		}
		kind = max(kind, kindOfName(name))
	}
	return kind
}

// linkTarget returns the name that a symbolic link points to, or an error for other files.
func linkTarget(fsys fs.FS, name string) (string, error) {
	if fsys != nil && fsys != schema.Disk {
		target, err := fs.ReadLink(fsys, name)
		return path.Join(path.Dir(name), target), err
	}
	target, err := os.Readlink(name)
	if filepath.IsAbs(target) {
		return target, err
	}
	dir, _ := filepath.Split(name)
	return dir + target, err // not cleaned: ".." after a linked folder leads elsewhere
}

// kindOfTable returns the kind of a parsed file, given the kind that its name announces.
func kindOfTable(table map[string]any, named fileKind) fileKind {
	if _, recorded := table["record"]; recorded {
		return recordFile
	}
	return named
}

const notEmbedded = "is not embedded; a failure file or trace reads only the files that it embeds"

// checkOnlyEmbedded reports the files that a scenario would read from outside itself,
// except for those that the user named: in an override, or in the allowed list.
func checkOnlyEmbedded(s *schema.Scenario, r *schema.Report, allowed []string) {
	named := map[string]bool{}
	for _, name := range allowed {
		named[name] = true
	}
	for key, set := range r.Src.Set {
		if !slices.Contains(r.Src.RecordedVary, key) {
			addStrings(named, set.Value())
		}
	}
	for _, ref := range topology.FileReferences(s) {
		if _, embedded := s.Files[ref.Name]; !embedded && !named[ref.Name] {
			r.Add(ref.Key, ref.Name, notEmbedded)
		}
	}
}

// addStrings adds all strings in a TOML value to a set.
func addStrings(set map[string]bool, v any) {
	if text, ok := v.(string); ok {
		set[text] = true
	}
	eachTable(v, func(table map[string]any) {
		for _, value := range table {
			if text, ok := value.(string); ok {
				set[text] = true
			}
		}
	})
}

// externalFiles lists the files that a scenario reads from outside itself.
func externalFiles(s *schema.Scenario) (names []string) {
	for _, ref := range topology.FileReferences(s) {
		if _, embedded := s.Files[ref.Name]; !embedded {
			names = append(names, ref.Name)
		}
	}
	return names
}

// variedKeys lists the keys that a scenario's [sweep] varies, as overrides spell them.
func variedKeys(s *schema.Scenario) (keys []string) {
	if s.Sweep == nil {
		return nil
	}
	for _, v := range s.Sweep.Vary.Keys {
		key, _, _ := strings.Cut(v.Key, "=")
		keys = append(keys, strings.TrimSpace(key))
	}
	return keys
}
