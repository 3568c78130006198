package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// longChain writes more links than a preview reads. All have one value, except for the last.
func longChain(template, usual, last string) string {
	var text strings.Builder
	for i := range 2 * previewEdges {
		fmt.Fprintf(&text, template, i, i+1, usual)
	}
	fmt.Fprintf(&text, template, 2*previewEdges, 0, last)
	return text.String()
}

func TestWholeFileDecidesTheScale(t *testing.T) {
	for _, c := range []struct {
		name, usual, last string
		firstLoss         int64
	}{
		{"loss", "5", "0.5", 50_000_000},
		{"loss", "0.5", "5", 5_000_000},
		{"tq", "51", "51", 490_000_000},
		{"tq", "51", "255", 800_000_000},
	} {
		record := `{"source": "n%d", "target": "n%d", "` + c.name + `": %s},` + "\n"
		list := "[" + strings.TrimSuffix(longChain(record, c.usual, c.last), ",\n") + "]"
		for format, text := range map[Format]string{
			CSV:  "source,target," + c.name + "\n" + longChain("n%d,n%d,%s\n", c.usual, c.last),
			DOT:  "graph {" + longChain("n%d -- n%d ["+c.name+"=%s]\n", c.usual, c.last) + "}",
			JSON: list,
			YAML: "links: " + list,
		} {
			network, problems := parse(format, []byte(text), 1000, 1000)
			require.Len(t, network.Links, 2*(2*previewEdges+1), "%s %v", format, c)
			assert.EqualValues(t, c.firstLoss, network.Links[0].Loss, "%s %v", format, c)
			assert.LessOrEqual(t, len(problems), 1, "%s %v", format, c)
		}
	}
}

func TestRereadingReportsEachProblemOnce(t *testing.T) {
	const header, surplus = "source,target,tq\n", "x,y,200,surplus\n"
	rows := longChain("n%d,n%d,%s\n", "204", "51")
	for name, text := range map[string]string{
		"within the preview": header + surplus + rows,
		"after the preview":  header + rows + surplus,
		"in a short file":    header + "a,b,204\nb,c,199\n" + surplus,
	} {
		_, problems := parse(CSV, []byte(text), 1000, 1000)
		require.Len(t, problems, 2, name)
		assert.Contains(t, problems[0].Message, "has 4 cells", name)
		assert.Equal(t, "0-255", problems[1].Guess, name)
	}
	_, problems := parse(YAML, []byte("links: [{source: x, target: y, loss: 5}]\n---\nlinks: []\n"), 10, 10)
	require.Len(t, problems, 1)
	assert.Equal(t, "the file has several documents; reading only the first network", problems[0].Message)
}
