package assemble

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// backlogWork returns how often the nodes work out the time of a transfer, while a has a backlog for z. It can
// take either of two relays, and each contact has room for a few messages.
func backlogWork(t *testing.T, medium string, messages int, sizes ...int) (work int) {
	var plan strings.Builder
	plan.WriteString("source,target,start,end\n")
	for at := 10; at < 20*messages; at += 20 {
		for i, pair := range []string{"a,b", "b,z", "a,c", "c,z"} {
			fmt.Fprintf(&plan, "%s,%ds,%ds\n", pair, at+5*i, at+5*i+1)
		}
	}
	path := filepath.Join(t.TempDir(), "plan.csv")
	require.NoError(t, os.WriteFile(path, []byte(plan.String()), 0o600))
	text := fmt.Sprintf("duration = '%ds'\ntopology = { kind = 'contacts', path = '%s' }\nrouting.strategy = 'contact_graph'\n%s\n",
		20*messages, path, medium)
	for _, size := range sizes {
		text += fmt.Sprintf("[[traffic]]\nfrom = 'a'\nto = 'z'\narrivals = 'periodic'\ninterval = '1ms'\ncount = %d\nsize = %d\n",
			messages/len(sizes), size)
	}
	b := factsOf(t, text)
	for _, l := range b.Mesh.Links {
		d := b.direction(l.From, l.To)
		pace := d.pace
		d.pace = func(start clock.Time, bytes int64) (_, _ clock.Time) {
			work++
			return pace(start, bytes)
		}
		b.directions[topology.Ends{From: l.From, To: l.To}] = d
	}
	config, err := b.Config()
	require.NoError(t, err)
	w, err := world.New(config)
	require.NoError(t, err)
	w.Run(clock.Time(b.Scenario.Duration))
	return work
}

func TestWorkOfContactGraphGrowsWithTheBacklog(t *testing.T) {
	t.Parallel()
	const wire = "link.bandwidth = '8kbit/s'"
	for name, c := range map[string]struct {
		medium string
		sizes  []int
	}{
		"one size":      {wire, []int{240}},
		"several sizes": {wire, []int{400, 70, 250}},
		"radios":        {"radio.preset = 'short_fast'", []int{150}},
	} {
		small, large := backlogWork(t, c.medium, 30, c.sizes...), backlogWork(t, c.medium, 300, c.sizes...)
		assert.Greater(t, small, 2*30, name)
		assert.LessOrEqual(t, large, 12*small, name)
	}
}
