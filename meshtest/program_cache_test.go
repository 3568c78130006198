package meshtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// writeNotes makes a program that imports one module from a subfolder, and another through a symbolic link. Its command
// names neither. The files are old, because Go doesn't cache a test that reads a new file.
const writeNotes = `set -e
starter=$(go list -m -f '{{.Dir}}' meshsim)/scenarios/program/starter
mkdir -p notes/lib shared
cp "$starter/python/node.py" notes/lib
cp "$starter/python/meshnode.py" shared
ln -s ../shared/meshnode.py notes
printf 'from meshnode import run\nfrom lib.node import Notes\nrun(Notes)\n' >notes/main.py
sed 's/EXEC/["python3", "main.py"]/; s/nodes = 5/nodes = 3/' "$starter/node.toml" >notes/node.toml
find notes shared -exec touch -t 202001010000 {} +`

func TestChangedModuleIsNeverCached(t *testing.T) {
	testsize.FullOnly(t)
	const test = "go test -run '^TestProgram$' ."
	module := newUserModule(t)
	module.run(t, 0, writeNotes)
	require.NotContains(t, module.run(t, 0, test), "no tests to run")
	require.Contains(t, module.run(t, 0, test), "(cached)")

	module.run(t, 0, "echo >>shared/meshnode.py")
	require.NotContains(t, module.run(t, 0, test), "(cached)", "the target of a link has changed")
	require.Contains(t, module.run(t, 0, test), "(cached)")

	module.run(t, 0, `echo 'Notes.on_message = lambda self, m: None' >>notes/lib/node.py`)
	require.Contains(t, module.run(t, 1, test), "every node has the note")
}
