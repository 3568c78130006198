package load

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/layout"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// foreignFormatHint returns a hint if a text that is not TOML looks like a network file
// or a contact plan, or "".
func foreignFormatHint(text, name string) string {
	format := networkFormat(text)
	switch {
	case format != "csv" && netfile.Unsupported(text) != "":
		return "; " + netfile.Unsupported(text)
	case topology.IsContactPlan(text):
		return "; it " + topology.ContactPlanHint
	case format == "":
		return ""
	case name == "<stdin>":
		return fmt.Sprintf("; it looks like a network file: save it, or use scenario import - --format %s", format)
	}
	return fmt.Sprintf("; it looks like a network file: use scenario import %s --format %s", diagnostic.OneLine(schema.Shorten(name)), format)
}

// networkFileProblem returns the message for a file that is named like a network, or "" if
// its text is a scenario after all.
func networkFileProblem(text, name string) string {
	named, _ := netfile.FormatOf(netfile.Extension(name))
	switch {
	case hasScenarioKey.MatchString(text):
		return ""
	case named != netfile.Movements && topology.IsContactPlan(text):
		return "is not a scenario; it " + topology.ContactPlanHint
	}
	command := "scenario import " + diagnostic.OneLine(schema.Shorten(name))
	if format := networkFormat(text); format != "" && !strings.EqualFold(path.Ext(name), "."+format) {
		command += " --format " + format
	}
	return "is a network file, not a scenario: use " + command
}

var hasScenarioKey = regexp.MustCompile(`(?m)^\W*(version|duration|include)\W*=`)

// networkFormat guesses the format of a network file from its beginning, or returns "".
func networkFormat(text string) string {
	const enough = 1000
	text = strings.TrimLeft(text[:min(len(text), enough)], " \t\r\n")
	first := topology.FirstLine(text)
	text = text[max(0, strings.Index(text, first)):] // after comments
	if format, certain := layout.Format(text); certain {
		return format
	}
	if cells := topology.SplitHeader(first); slices.Contains(cells, "source") && slices.Contains(cells, "target") {
		return "csv"
	}
	return ""
}
