package load

import (
	"bytes"
	_ "embed"
	"fmt"
	"path"
	"strings"

	"meshsim/scenarios/library"
	"meshsim/scenarios/schema"
)

const libraryDir = "."

var libraryFS = library.FS

// Entry describes a built-in scenario.
type Entry struct {
	Name        string `json:"name"`
	Description string `json:"description"` // first comment line of the scenario
	Group       string `json:"group"`       // one of library.Groups; empty for a fixture, which is not listed
}

// Library returns the built-in scenarios, sorted by name.
func Library() []Entry {
	var entries []Entry
	for _, name := range libraryNames() {
		text, _ := builtin(name)
		entry := Entry{Name: name, Group: library.GroupOf(name)}
		if comment := schema.LeadingComment(string(text)); len(comment) > 0 {
			entry.Description = comment[0]
		}
		entries = append(entries, entry)
	}
	return entries
}

func libraryNames() []string {
	files, err := libraryFS.ReadDir(libraryDir)
	if err != nil {
		panic(fmt.Sprintf("scenarios: %v", err)) // the files are embedded in the program
	}
	var names []string
	for _, file := range files {
		if name, ok := strings.CutSuffix(file.Name(), ".toml"); ok {
			names = append(names, name)
		}
	}
	return names
}

// builtin returns the text of a built-in scenario.
func builtin(name string) ([]byte, bool) {
	text, err := libraryFS.ReadFile(path.Join(libraryDir, name+".toml"))
	return text, err == nil
}

//go:embed starter.toml
var starter []byte

// Starter returns a small commented scenario to start from.
func Starter() []byte { return bytes.Clone(starter) }

// Builtin returns the text of a built-in scenario, or an error that suggests a similar
// name.
func Builtin(name string) ([]byte, error) {
	if text, ok := builtin(name); ok {
		return text, nil
	}
	return nil, fmt.Errorf("there is no built-in scenario %q%s", name, schema.Suggest(name, libraryNames()))
}
