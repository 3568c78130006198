package testcache

import (
	"flag"
	"os"
	"strings"
)

// commandLine keeps rapid's flags within reach if a test replaces flag.CommandLine.
var commandLine = flag.CommandLine

// RapidVariables returns the names of rapid's environment variables, or nil if the binary lacks rapid.
// They are derived from its flags, because a user's module may select a later version of rapid.
func RapidVariables() (names []string) {
	commandLine.VisitAll(func(f *flag.Flag) {
		if name, ok := strings.CutPrefix(f.Name, "rapid."); ok {
			names = append(names, "RAPID_"+strings.ToUpper(name))
		}
	})
	return names
}

// DependOnRapid reads rapid's variables, so that Go records them. It reads them on every call, because
// earlier calls may have come before testing.M.Run.
func DependOnRapid() {
	for _, name := range RapidVariables() {
		os.Getenv(name)
	}
}
