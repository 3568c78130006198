package topology_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

func TestUnpackReadsPlainAndPackedFiles(t *testing.T) {
	const lf, crlf = "from,to\na,b\n", "from,to\r\na,b\r\n"
	packed := schema.Pack([]byte(crlf))
	for _, c := range []struct{ name, embedded, want string }{
		{"plain", lf, lf},
		{"plain, converted by a checkout", crlf, lf},
		{"packed", packed, crlf},
		{"piped through zstd --long", "KLUv/QSI+QAAZnJvbSx0byxsYXRlbmN5X21zCmEsYiwyCmIsYywzCs5hJRM=", "from,to,latency_ms\na,b,2\nb,c,3\n"},
		{"packed and wrapped", "\n" + packed[:16] + "\n" + packed[16:] + "\n", crlf},
	} {
		data, err := topology.Unpack(c.embedded)
		require.NoError(t, err, c.name)
		assert.Equal(t, c.want, string(data), c.name)
	}
}
