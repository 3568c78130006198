package netfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCertainReadingsAreInTheSummaryInsteadOfWarnings(t *testing.T) {
	const table = "Link report\nsrc,dst,rtt_ms\nx,y,4\nsrc,dst,rtt_ms\ny,z,6\n"
	network, problems := parse(CSV, []byte(table), 100, 100)
	assert.Empty(t, problems)
	assert.Equal(t, []string{
		"read l.csv: 3 nodes, 4 link directions from 2 rows, 1 skipped",
		"  columns     src = source, dst = target, rtt_ms = rtt (ms) halved; the rows follow the header on line 2",
	}, network.Summary("l.csv"))
}
