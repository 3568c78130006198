package topology

import (
	"path"
	"path/filepath"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// tableText returns the text of a file that the scenario names at key, or reports why it has none.
func tableText(s *schema.Scenario, r *schema.Report, key, name string, a *assumed) (text, shown string, ok bool) {
	if r.Touches("files") {
		return "", "", false // which hold it, or should
	}
	data, shown, err := ReadTable(s, name)
	if err != nil {
		r.Add(key, name, "%v", err)
		return "", shown, false
	}
	text, ok = a.decode(r, data, shown)
	return text, shown, ok
}

// decode returns the text of a file, or reports why it has none.
func (a *assumed) decode(r *schema.Report, data []byte, shown string) (text string, ok bool) {
	text, problem := netfile.Text(data, a.assume.Encoding)
	if problem == nil {
		return text, true
	}
	message := problem.Message
	if problem.NeedsEncoding && strings.EqualFold(path.Ext(shown), ".csv") {
		message += ` ("CSV UTF-8" in Excel)`
	}
	if problem.NeedsEncoding && !a.closed {
		message += a.hint(", or name its encoding with --assume encoding=NAME, such as windows-1252")
	}
	r.PutForeign(diagnostic.Diagnostic{File: shown, Line: problem.Line, Message: message})
	return "", false
}

// TextOf returns the text of a file that a command names, under some assumptions. If the command reads other
// files too, the advice in an error applies only to this one.
func TextOf(data []byte, name string, assume []string, isOnlyFile bool) (string, error) {
	s := &schema.Scenario{Assume: assume}
	r := s.NewReport()
	a := assumedFor(s, r, "", name)
	if !isOnlyFile {
		a.prefix = path.Base(filepath.ToSlash(name)) + ":"
	}
	if text, ok := a.decode(r, data, name); ok {
		return text, nil
	}
	_, err := r.Result()
	return "", err
}
