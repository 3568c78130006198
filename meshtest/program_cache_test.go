package meshtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// writeNotes makes a program that imports a module from another folder. The files are old, because Go doesn't cache a
// test that reads a new file.
const writeNotes = `set -e
starter=$(go list -m -f '{{.Dir}}' meshsim)/scenarios/program/starter
mkdir -p notes lib
cp "$starter/python/node.py" "$starter/python/meshnode.py" lib
printf 'import sys\nsys.path.insert(0, "../lib")\nfrom meshnode import run\nfrom node import Notes\nrun(Notes)\n' >notes/main.py
sed 's/EXEC/["python3", "-B", "main.py"]/; s/nodes = 5/nodes = 3/' "$starter/node.toml" >notes/node.toml
find notes lib -exec touch -t 202001010000 {} +`

func TestChangedModuleIsNeverCached(t *testing.T) {
	testsize.ExtraExample(t)
	const test = "go test -run '^TestProgram$' ."
	module := newUserModule(t)
	module.run(t, 0, writeNotes)
	require.NotContains(t, module.run(t, 0, test), "no tests to run")

	module.run(t, 0, `echo 'Notes.on_message = lambda self, m: None' >>lib/node.py`)
	require.Contains(t, module.run(t, 1, test), "every node has the note")
}
