//go:build planted

package bugs

import (
	"fmt"
	"os"
	"strings"
)

// Bug is the active bug: the one that the environment names at the start of the program,
// or none.
var Bug = selected(os.Getenv(Variable))

// editsApplied is changed by tests/planted. A build with the tag alone contains no bugs, and
// must not appear to pass with one.
const editsApplied = false

func selected(name string) Kind {
	if !editsApplied {
		fmt.Fprintln(os.Stderr, "-tags planted alone plants no bugs; replace `go` with `go run ./tests/planted`, or use `go run ./tests/planted/plants`")
		os.Exit(2)
	}
	k, ok := byName(name)
	if !ok {
		fmt.Fprintf(os.Stderr, "%s=%s: no such bug; allowed: %s\n", Variable, name, strings.Join(Names(), " "))
		os.Exit(2)
	}
	return k
}
