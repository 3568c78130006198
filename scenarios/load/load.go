package load

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/trace"
)

// File reads the scenario file name from fsys; nil means schema.Disk. If there is no such
// file and name is not a path, it loads the built-in scenario of that name. Options
// override the environment, which overrides the file. The error is of type schema.Errors
// and has all problems, sorted by line.
func File(fsys fs.FS, name string, options ...schema.Option) (*schema.Scenario, error) {
	if fsys == nil {
		fsys = schema.Disk
	}
	data, err := topology.ReadLimited(fsys, name, schema.MaxScenarioBytes)
	if err == nil {
		return fileSource(fsys, name).decode(data, options)
	}
	if isBareName(name) && missingOrFolder(fsys, name) {
		if text, ok := builtin(name); ok {
			return source{origin: schema.Origin{Name: name, Fsys: libraryFS, Dir: libraryDir}}.decode(text, options)
		}
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("no such file or built-in scenario%s", schema.Suggest(name, libraryNames()))
		}
	}
	if info, statErr := fs.Stat(fsys, name); statErr == nil && info.Size() > schema.MaxScenarioBytes && netfile.IsNetworkFile(name) {
		err = errors.New(networkFileProblem("", name))
	}
	return nil, schema.Errors{{File: name, Message: err.Error()}}
}

// Reader reads a scenario of at most 16 MiB from r. name appears in messages. Files
// that the scenario names are read from fsys, relative to name; nil means schema.Disk.
func Reader(fsys fs.FS, r io.Reader, name string, options ...schema.Option) (*schema.Scenario, error) {
	data, err := topology.ReadAll(r, schema.MaxScenarioBytes)
	if err != nil {
		return nil, schema.Errors{{File: name, Message: err.Error()}}
	}
	return fileSource(fsys, name).decode(data, options)
}

// Bytes is Reader for a text, with files on schema.Disk.
func Bytes(text []byte, name string, options ...schema.Option) (*schema.Scenario, error) {
	return Reader(nil, bytes.NewReader(text), name, options...)
}

// With returns a copy of the scenario with the options applied. Its problems have no line
// numbers.
func With(s *schema.Scenario, options ...schema.Option) (*schema.Scenario, error) {
	src := *s.Origin()
	src.Zeros = s.WithDefaults().Origin().Zeros // the text no longer shows them
	changed, err := source{origin: src, base: s}.decode(s.TOMLAsGiven(), options)
	if problems, ok := errors.AsType[schema.Errors](err); ok {
		for i := range problems {
			if problems[i].File == src.Name {
				problems[i].Line = 0
			}
		}
		return nil, problems
	}
	changed.Origin().Zeros = slices.DeleteFunc(slices.Clone(src.Zeros), func(p diagnostic.Diagnostic) bool {
		_, answered := changed.Origin().Set[p.Key]
		return answered
	})
	changed.Origin().Lines, changed.Origin().Linted = nil, &schema.Linted{}
	return changed, nil
}

func isBareName(name string) bool { return name != "" && !strings.ContainsAny(name, `/\.`) }

func missingOrFolder(fsys fs.FS, name string) bool {
	info, err := fs.Stat(fsys, name)
	return errors.Is(err, fs.ErrNotExist) || err == nil && info.IsDir()
}

// source is where the text of a scenario comes from.
type source struct {
	origin schema.Origin
	kind   fileKind         // as far as it is known without the text
	base   *schema.Scenario // the scenario that With changes; nil for a file
}

func fileSource(fsys fs.FS, name string) source {
	return source{origin: schema.Origin{Name: name, Fsys: fsys, Dir: path.Dir(filepath.ToSlash(name))}, kind: kindOfFile(fsys, name)}
}

// decode decodes and validates a scenario.
func (src source) decode(data []byte, options []schema.Option) (*schema.Scenario, error) {
	name := src.origin.Name
	text, notText := netfile.Text(data, nil)
	if src.kind == networkFile {
		if problem := networkFileProblem(text, name); problem != "" {
			return nil, schema.Errors{{File: name, Message: problem}}
		}
	}
	if notText != nil {
		return nil, schema.Errors{{File: name, Line: notText.Line, Message: notText.Message}}
	}
	table, lines, line, problem := schema.ParseTOML(text)
	if problem != "" {
		return nil, schema.Errors{schema.SyntaxProblem(name, line, problem+foreignFormatHint(text, name))}
	}
	s := &schema.Scenario{Comment: schema.LeadingComment(text)}
	*s.Origin() = src.origin
	s.Origin().Lines, s.Origin().Decoded = lines, true
	s.Origin().Set = map[string]schema.SetValue{}
	s.Origin().Linted = &schema.Linted{}
	s.Origin().Parsed, s.Origin().Completion = &schema.Parsed{}, nil
	r := s.NewReport()
	if src.fill(s, r, table, options) {
		if err := schema.NewOverrides(options).CheckSize(s.Topology.Kind); err != nil && r.ErrorCount() == 0 {
			return nil, err
		}
		if r.ErrorCount() == 0 {
			topology.MigrateGuesses(s, validate.Check)
		}
		topology.Complete(s)
		m := validate.Check(s, r)
		if r.ErrorCount() == 0 {
			validate.FindUnread(s, m, src.base, func() *schema.Scenario { return src.withoutOverrides(data, options) })
		}
		suggestOlderEngine(s, r)
	}
	if _, err := r.Result(); err != nil {
		return nil, err
	}
	return s, nil
}

// withoutOverrides returns the scenario that the overrides among the options change, or nil if it is invalid without them.
func (src source) withoutOverrides(data []byte, options []schema.Option) *schema.Scenario {
	if src.base != nil {
		return src.base
	}
	s, _ := src.decode(data, append(slices.Clip(options), schema.WithoutSet()))
	return s
}

// fill decodes a table, with its includes and overrides, into s. It is the one place that
// decides whether a scenario needs consent to start programs, and which files it may read.
// It returns false if those files must not be read.
func (src source) fill(s *schema.Scenario, r *schema.Report, table map[string]any, options []schema.Option) bool {
	origin, kind := s.Origin(), src.kind
	if src.base == nil { // a copy inherits the restrictions in its origin
		kind = kindOfTable(table, kind)
		origin.Reloaded = kind == recordFile || origin.IsKeptTest()
	}
	strictest := include(r, table, kind)
	origin.Exec.Recorded = origin.Exec.Recorded || strictest != scenarioFile
	schema.NewOverrides(options).Apply(r, table)
	s.Decode(r, table)
	origin.Exec.Recorded = origin.Exec.Recorded || s.Record != nil

	before := r.ErrorCount()
	switch {
	case kind == recordFile:
		checkOnlyEmbedded(s, r, nil)
	case len(origin.RecordedVary) > 0: // the overrides may come from a record's [sweep]
		checkOnlyEmbedded(s, r, externalFiles(src.base))
	}
	if strictest == recordFile {
		origin.RecordedVary = variedKeys(s)
	}
	if src.base == nil || !maps.Equal(s.Files, src.base.Files) {
		checkEmbeddedSize(s, r)
	}
	if src.base == nil && r.ErrorCount() == before {
		topology.MigrateFiles(s)
	}
	return r.ErrorCount() == before
}

// FromTrace returns the scenario in the header of a trace.
func FromTrace(h trace.Header) (*schema.Scenario, error) {
	const name = "<trace>"
	text, err := topology.ReadAll(strings.NewReader(h.ScenarioTOML), schema.MaxScenarioBytes)
	if err != nil {
		return nil, schema.Errors{{File: name, Message: err.Error()}}
	}
	src := source{origin: schema.Origin{Name: name, Dir: ".", TraceEngine: h.Engine}, kind: recordFile}
	return src.decode(text, []schema.Option{schema.WithFiles(h.Files), schema.WithSeed(h.Seed), schema.WithRecordedCode(h.Code)})
}
