package rerun_test

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// Replacing the embedded file has the same effect as a reader that was corrected.
func TestTraceOfANetworkThatIsNowReadDifferently(t *testing.T) {
	t.Parallel()
	pack := func(links string) string { return schema.Pack([]byte("source,target\n" + links)) }
	recorded := pack("p,q\n")
	s := mustLoad(t, `version = 5
duration = "2s"
topology = { kind = "file", path = "n.csv" }
traffic = [{ from = "p", to = "q", rate = "1/s" }]
files = { "n.csv" = "`+recorded+`" }`)
	original := strings.Join(record(t, s, scenarios.Options{}, everything), "")
	for _, links := range []string{"p,q\nq,r\n", "x,y\n"} {
		text := strings.ReplaceAll(original, recorded, pack(links))
		p, err := explain.OfTrace(func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }, scenarios.Options{})
		require.NoError(t, err, links)
		assert.Equal(t, []string{"p", "q"}, p.Names, links)
		snapshot, err := explain.Inspect(p, time.Second, nil)
		require.NoError(t, err, links)
		assert.Len(t, snapshot.Nodes, 2, links)
		assert.Contains(t, strings.Join(p.Notes, "\n"), "reads the embedded network file differently", links)

		r, err := trace.NewReader(strings.NewReader(text))
		require.NoError(t, err)
		_, err = rerun.Trace(r, scenarios.Options{})
		assert.ErrorContains(t, err, "reads the embedded network file differently", links)
	}
}
