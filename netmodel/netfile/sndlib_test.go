package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const sampleSNDlib = `?SNDlib native format; type: network; version: 1.0
# (a comment
META (
  unit = KBITPERSEC
)
NODES (
  A ( 13.40 52.52 )
  B (-9.5 53)
  C
)
LINKS (
  L1 ( A B ) 155.00 1 2 3 ( 622.00 40.00 )
  L2 ( B C ) 0.00 0 0 0 ( 622 4 40 900 )
  L3 ( C A ) 0 0 0 0 ( )
)
ADMISSIBLE_PATHS (
  D1 (
    P1 ( L1 L2 )
  )
)
DEMANDS ( )
`

func FuzzSNDlib(f *testing.F) { fuzz(f, SNDlib, []string{sampleSNDlib}) }

func FuzzRocketfuel(f *testing.F) {
	fuzz(f, Rocketfuel, []string{"Aton,+AA1 Bay,+BB2 3\nBay,+BB2 Aton,+AA1 2.5\n", "a a 1\nb\n"})
}

func TestSNDlib(t *testing.T) {
	network, problems := parse(Log, []byte(sampleSNDlib), 100, 100)
	assert.Equal(t, "A  {2 134000000 525200000}\nB  {2 -95000000 530000000}\nC  {0 0 0}", nodesOf(network))
	assert.Equal(t, "A>B 155000bit/s\nB>A 155000bit/s\nB>C 40000bit/s\nC>B 40000bit/s\nC>A\nA>C", linksOf(network))
	require.Len(t, problems, 3)
	for i, want := range []string{"smallest module", "default bandwidth", "ADMISSIBLE_PATHS are skipped"} {
		assert.True(t, problems[i].Warning)
		assert.Contains(t, problems[i].Message, want)
	}

	drawn := strings.NewReplacer("13.40", "500", "unit = KBITPERSEC", "").Replace(sampleSNDlib)
	network, _ = parse(Log, []byte(drawn), 100, 100)
	assert.Contains(t, nodesOf(network), "A  {1 4294967295 0}")
	assert.Contains(t, linksOf(network), "A>B 155000000bit/s")
}

func TestBadSNDlib(t *testing.T) {
	for _, c := range [][3]string{
		{"type: network", "type: solution", "is not an SNDlib network"},
		{"( C A )", "( C D )", "is not a node in this file"},
		{"622.00 40.00", "622.00", "expected a link"},
		{"DEMANDS ( )", "DEMANDS (", "DEMANDS is not closed"},
	} {
		_, problems := parse(Log, []byte(strings.Replace(sampleSNDlib, c[0], c[1], 1)), 100, 100)
		require.NotEmpty(t, problems, c[1])
		assert.False(t, problems[0].Warning, c[1])
		assert.Contains(t, problems[0].Message, c[2])
	}
}
