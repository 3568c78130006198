package integration

import (
	"fmt"
	"strings"
	"testing"

	"meshsim/tests/scenariotest"
)

// BenchmarkManyTables loads a line of nodes that are written out. The time per node must not
// grow with their number.
func BenchmarkManyTables(b *testing.B) {
	for _, n := range []int{4000, 40_000} {
		var text strings.Builder
		text.WriteString("[topology]\nkind = \"links\"\n")
		for i := range n {
			fmt.Fprintf(&text, "[[node]]\nid = \"a%d\"\nlabel = \"A\"\n", i)
			if i > 0 {
				fmt.Fprintf(&text, "[[links]]\nbetween = [\"a%d\", \"a%d\"]\nlatency = \"%dus\"\n", i-1, i, i)
			}
		}
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for b.Loop() {
				scenariotest.MustParse(b, text.String())
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*n), "ns/node")
		})
	}
}
