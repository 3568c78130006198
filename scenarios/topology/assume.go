package topology

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/netmodel/netfile/layout"
	"meshsim/scenarios/schema"
)

// assumed holds the user's assumptions about one file.
type assumed struct {
	assume netfile.Assumptions
	key    string   // that names the file
	words  []string // as the scenario has them
	prefix string   // with which --assume reaches this file and no other
	closed bool     // the file takes no assumptions
	tolerance

	statuses layout.Statuses  // for contacts, which netfile doesn't read
	begins   *schema.Duration // the time of the run at which a dated file begins, or nil
}

// assumedFor returns the assumptions about the file that a key names. The last word on a name counts.
func assumedFor(s *schema.Scenario, r *schema.Report, key, name string) assumed {
	a := assumed{key: key, tolerance: toleranceFor(s, name)}
	var bare, keys []string
	add := func(list string, words []string) {
		for i, word := range words {
			file, rest := schema.CutAssumption(word)
			if file == "" || file == name || file == path.Base(filepath.ToSlash(name)) {
				a.words, bare, keys = append(a.words, word), append(bare, rest), append(keys, schema.ElementPath(list, i))
			}
		}
	}
	if key == "topology.path" {
		add("topology.assume", ownAssumptions(s))
	}
	add("assume", s.Assume)
	assume, i, problem := netfile.ParseAssumptions(bare, allKeys())
	if problem != "" && !r.Touches(keys[i]) {
		r.Add(keys[i], a.words[i], "%s", problem)
	}
	a.assume, a.statuses = assume, layout.AssumedStatuses(bare)
	for _, word := range bare {
		if begins, ok := calendar.ParseBegins(word); ok {
			a.begins = &begins
		}
	}
	if len(tableReferences(s)) > 1 && (key != "topology.path" || sitesOf(s) != "") {
		a.prefix = path.Base(filepath.ToSlash(name)) + ":"
	}
	return a
}

// AssumptionsAbout returns those of some words that apply to a file, up to the first invalid one.
func AssumptionsAbout(words []string, name string) netfile.Assumptions {
	s := &schema.Scenario{Assume: words}
	return assumedFor(s, s.NewReport(), "", name).assume
}

// ownAssumptions returns topology.assume.
func ownAssumptions(s *schema.Scenario) []string {
	switch k := s.Topology.Kind.(type) {
	case schema.LinkFile:
		return k.Assume
	case schema.ContactPlan:
		return k.Assume
	}
	return nil
}

// used returns the words that have had a bearing on the file.
func (a *assumed) used() []string {
	return slices.DeleteFunc(slices.Clone(a.words), func(word string) bool {
		_, bare := schema.CutAssumption(word)
		return !a.assume.Used(bare)
	})
}

var (
	assumeFlag = regexp.MustCompile(`--assume ["']?`)
	assumeHint = regexp.MustCompile(` \(--assume [^)]*\)|; --assume \S+ overrides this`)
)

// hint adapts the advice in a message to the file, so that it works when it is followed.
func (a *assumed) hint(message string) string {
	switch {
	case a.closed:
		return assumeHint.ReplaceAllString(message, "")
	case a.prefix != "":
		return assumeFlag.ReplaceAllString(message, "${0}"+strings.ReplaceAll(a.prefix, "$", "$$"))
	}
	return message
}

// CheckAssumptions warns about the assumptions that had no bearing on any file. The report must have seen all
// files. They are not errors, because a script may pass the same assumptions for many files.
func CheckAssumptions(s *schema.Scenario, r *schema.Report) {
	if r.ErrorCount() > 0 {
		return
	}
	check := func(key string, words []string, advice string) {
		for i, word := range words {
			_, bare := schema.CutAssumption(word)
			_, placesFile := calendar.ParseBegins(bare)
			mayBePinned := placesFile && s.Origin().Exec.Recorded // shrinking may have removed its file; see pinTimeZero
			if !r.Used[word] && !mayBePinned {
				r.Lint("unused", schema.ElementPath(key, i), word, "was not used, because no file has anything that it applies to%s", advice)
			}
		}
	}
	advice := ""
	if len(tableReferences(s)) > 1 {
		advice = "; for a file other than the topology's, write its name and a colon first"
	}
	check("topology.assume", ownAssumptions(s), advice)
	check("assume", s.Assume, "")
}
