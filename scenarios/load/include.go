package load

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// maxIncludeDepth bounds how deep included files may include others.
const maxIncludeDepth = 8

// includer adds the files that a scenario includes.
type includer struct {
	report *schema.Report
	fsys   fs.FS
	seen   map[string]bool
	bytes  int64 // read so far

	strictest fileKind // among the files so far
}

// include replaces the key include by the contents of the files that it names. A file that
// is reached in two ways is added once. Lines of the scenario itself are already known.
// It returns the most restricted kind among the scenario, whose kind is given, and those files.
func include(r *schema.Report, table map[string]any, kind fileKind) fileKind {
	src := r.Src
	x := &includer{report: r, fsys: src.Fsys, seen: map[string]bool{}, strictest: kind}
	if x.fsys == nil {
		x.fsys = schema.Disk
	}
	main := &schema.Part{Table: table, Places: map[string]schema.Place{}}
	x.add(main, kind, []string{path.Join(src.Dir, path.Base(filepath.ToSlash(src.Name)))}, func(string) (string, int) { return r.Place("include") })
	src.Included = main.Places
	return x.strictest
}

// add adds what a part includes. chain has the files that lead to the part, which is the
// last; place returns where a key of the part is.
func (x *includer) add(p *schema.Part, kind fileKind, chain []string, place func(key string) (string, int)) {
	raw, given := p.Table["include"]
	delete(p.Table, "include")
	if !given {
		return
	}
	report := func(value any, message string) {
		file, line := place("include")
		x.report.Put(diagnostic.Diagnostic{File: file, Line: line, Key: "include", Value: schema.RenderValue(value), Message: message})
	}
	names, ok := raw.([]any)
	if !ok {
		report(raw, `is not a list; allowed: files such as ["common.toml"]`)
		return
	}
	for _, raw := range names {
		name, ok := raw.(string)
		if !ok || name == "" {
			report(raw, "is not a file name")
			continue
		}
		file := relativeTo(path.Dir(chain[len(chain)-1]), name)
		switch {
		case kind == recordFile:
			report(name, "is not allowed; a failure file or trace reads only the files that it embeds")
		case slices.Contains(chain, file):
			report(name, "includes itself: "+strings.Join(append(slices.Clone(chain), file), " → "))
		case len(chain) > maxIncludeDepth:
			report(name, "is nested too deeply; allowed: 8 levels")
		case !x.seen[file]:
			x.seen[file] = true
			x.report.Src.IncludedFiles = append(x.report.Src.IncludedFiles, file)
			part, partKind, err := x.read(file)
			if err != nil {
				report(name, err.Error())
				continue
			}
			if part == nil {
				continue
			}
			x.strictest = max(x.strictest, partKind)
			x.add(part, partKind, append(slices.Clone(chain), file), func(key string) (string, int) { return file, part.Places[key].Line })
			moveFiles(part.Table, path.Dir(filepath.ToSlash(name)))
			p.Merge(part)
		}
	}
}

// read reads a file. It reports problems in its contents itself, and then returns nil.
func (x *includer) read(file string) (*schema.Part, fileKind, error) {
	data, err := topology.ReadLimited(x.fsys, file, schema.MaxScenarioBytes-x.bytes)
	if err != nil {
		return nil, 0, err
	}
	x.bytes += int64(len(data))
	text, notText := netfile.Text(data, nil)
	if notText != nil {
		x.report.Put(diagnostic.Diagnostic{File: file, Line: notText.Line, Message: notText.Message})
		return nil, 0, nil
	}
	table, lines, line, problem := schema.ParseTOML(text)
	if problem != "" {
		x.report.Put(schema.SyntaxProblem(file, line, problem))
		return nil, 0, nil
	}
	kind := kindOfTable(table, kindOfFile(x.fsys, file))
	if kind == recordFile && !x.checkEmbedded(file, table) {
		return nil, 0, nil
	}
	delete(table, "record") // describes a run of that file alone
	part := &schema.Part{Table: table, Places: make(map[string]schema.Place, len(lines))}
	for key, line := range lines {
		part.Places[key] = schema.Place{File: file, Line: line}
	}
	return part, kind, nil
}

// checkEmbedded reports whether an included record embeds every file that it names. After
// the merge, its keys can't be told from those of the scenario.
func (x *includer) checkEmbedded(file string, table map[string]any) bool {
	before := x.report.ErrorCount()
	eachExternalFile(table, func(_ map[string]any, key, name string) {
		x.report.Put(diagnostic.Diagnostic{File: file, Key: key, Value: schema.RenderValue(name), Message: notEmbedded})
	})
	return x.report.ErrorCount() == before
}

func relativeTo(dir, name string) string {
	if slashed := filepath.ToSlash(name); path.IsAbs(slashed) || filepath.IsAbs(name) {
		return slashed
	}
	return path.Join(dir, filepath.ToSlash(name))
}

// fileKeys are the keys whose values name files.
var fileKeys = []string{"file", "path", "empirical", "profile", "sites", "activity"}

// moveFiles makes the names of files in an included table relative to the including file.
// Embedded files keep their names.
func moveFiles(table map[string]any, dir string) {
	if dir != "." {
		eachExternalFile(table, func(in map[string]any, key, name string) { in[key] = relativeTo(dir, name) })
	}
}

// eachExternalFile calls f for each key in a file's table that names a file which is not
// embedded. in is the table that has the key.
func eachExternalFile(table map[string]any, f func(in map[string]any, key, name string)) {
	embedded, _ := table["files"].(map[string]any)
	eachTable(table, func(in map[string]any) {
		for _, key := range fileKeys {
			name, _ := in[key].(string)
			if _, inside := embedded[name].(string); name != "" && !inside {
				f(in, key, name)
			}
		}
	})
}

// eachTable calls f for each table in a TOML value, except for that of the embedded files.
func eachTable(v any, f func(map[string]any)) {
	switch v := v.(type) {
	case map[string]any:
		f(v)
		for key, value := range v {
			if key != "files" {
				eachTable(value, f)
			}
		}
	case []any:
		for _, element := range v {
			eachTable(element, f)
		}
	case []map[string]any:
		for _, element := range v {
			eachTable(element, f)
		}
	}
}
