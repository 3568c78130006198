package run

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"meshsim/internal/results/warnname"
	"meshsim/scenarios/schema"
)

// Source says where a warning comes from.
type Source string

// The sources of warnings.
const (
	FromRun      Source = ""         // measurements
	FromCode     Source = "code"     // custom code or hosts; Options.OnNote gets these during the run
	FromScenario Source = "scenario" // validation of a key
	FromDataFile Source = "file"     // validation of a file that the scenario names
)

// Notice is a warning of any source, with its place if it has one.
type Notice struct {
	Warning
	Source Source `json:"source,omitempty"`
	File   string `json:"file,omitempty"`
	Line   int    `json:"line,omitempty"`

	Key     string `json:"key,omitempty"`     // the key of the scenario that a lint is about
	Allowed bool   `json:"allowed,omitempty"` // allow_warnings accepts it
}

// Problem returns the warning in the form that validation uses.
func (n Notice) Problem() schema.Problem {
	return schema.Problem{File: n.File, Line: n.Line, Message: n.Text, Warning: true}
}

// NoticesOf gives kinds to the warnings of a scenario's validation. A kind names the key and the lint,
// or the data file and its column. Further warnings about the same one are numbered.
func NoticesOf(s *schema.Scenario, warnings []schema.Problem) (all []Notice) {
	places := s.NewReport()
	uses := map[string]int{}
	keyless := map[string][]int{} // by name, the indexes of the data files' warnings that have no column
	for i, p := range warnings {
		source, key, kind := FromScenario, p.Key, "scenario:"+p.Key
		if fileOfKey, _ := places.Place(p.Key); p.File != "" && p.File != fileOfKey {
			source, key, kind = FromDataFile, "", "file:"+filepath.Base(p.File)+":"+p.Key
		}
		if source == FromDataFile && p.Key == "" {
			keyless[kind] = append(keyless[kind], i)
		}
		if p.Lint != "" {
			kind += "@" + p.Lint
		}
		if uses[kind]++; uses[kind] > 1 {
			kind += fmt.Sprintf("#%d", uses[kind])
		}
		text := schema.Problem{Key: p.Key, Value: p.Value, Message: p.Message}.String()
		all = append(all, Notice{
			Warning: Warning{kind, text}, Source: source, File: p.File, Line: p.Line,
			Key: key, Allowed: warnname.Allows(s.AllowWarnings, kind),
		})
	}
	for _, name := range slices.Sorted(maps.Keys(keyless)) {
		if err := warnname.CheckShared(s.AllowWarnings, name, len(keyless[name])); err != nil {
			for _, i := range keyless[name] {
				all[i].Allowed = false
				all[i].Text += " (" + err.Error() + ")"
			}
		}
	}
	return all
}

// add is the only way for a warning into a result. It keeps the narrower lists in step with AllWarnings.
func (r *Result) add(n Notice) {
	if n.Source == FromRun || n.Source == FromCode { // NoticesOf has judged the others
		n.Allowed = warnname.Allows(r.allowWarnings, n.Kind)
	}
	r.AllWarnings = append(r.AllWarnings, n)
	if n.Allowed {
		return
	}
	text := n.Text
	switch n.Source {
	case FromScenario, FromDataFile:
		text = n.Problem().String()
	case FromRun:
		r.MeasuredWarnings = append(r.MeasuredWarnings, text)
		r.KeyedWarnings = append(r.KeyedWarnings, n.Warning)
	}
	r.Warnings = append(r.Warnings, text)
}

// warn adds measured warnings.
func (r *Result) warn(kind string, warnings ...string) {
	for _, text := range warnings {
		r.add(Notice{Warning: Warning{kind, text}})
	}
}
