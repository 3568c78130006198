package sweep

import (
	"flag"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/verdict/expect"
)

var update = flag.Bool("update", false, "append new metrics to columns.txt")

func TestColumnsListEveryMetric(t *testing.T) {
	p := &Plan{Classes: []string{"a"}, Flows: []string{"b"}}
	table := expect.NewTable(p.Classes, p.Flows...)
	p.metrics = table
	table.Include(func(string, expect.Subject) bool { return true })
	var missing []string
	for _, name := range table.Names {
		ofPart := strings.HasPrefix(name, "traffic.flows.") || strings.HasPrefix(name, "traffic.classes.")
		if batchOf(p.listedName(name)) == math.MaxInt && !(ofPart && *update) {
			missing = append(missing, name)
		}
	}
	if *update && len(missing) > 0 {
		require.NoError(t, os.WriteFile("columns.txt", []byte(columnList+"\n"+strings.Join(missing, "\n")+"\n"), 0o666))
		return
	}
	require.Empty(t, missing, "run this test with -update")
}
