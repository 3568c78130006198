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
		{"packed and wrapped", "\n" + packed[:16] + "\n" + packed[16:] + "\n", crlf},
	} {
		data, err := topology.Unpack(c.embedded)
		require.NoError(t, err, c.name)
		assert.Equal(t, c.want, string(data), c.name)
	}
}
