package split

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestDescribe(t *testing.T) {
	for fault, want := range map[string]string{
		`kind = "crash", nodes = "n0"`:                               "",
		`kind = "crash", nodes = "n1"`:                               "the crash of n1 cuts off n0",
		`kind = "crash", nodes = "n2"`:                               "the crash of n2 cuts off n3, n4",
		`kind = "crash", nodes = "n1", until = "5s"`:                 "",
		`kind = "isolate", nodes = "n3", until = "2s", every = "4s"`: "the isolation of n3 cuts off n3, n4",
		`kind = "link_down", links = "n0-n1"`:                        "the failure of n0<->n1 cuts off n0",
		`kind = "link_down", links = "n0->n1"`:                       "",
		`kind = "partition", groups = [["n1"], ["n2"]]`:              `the partition "f1" cuts off n0, n1`,
		`kind = "partition", groups = [["n1"], ["n3"]]`:              "",
	} {
		text := "version = 5\nduration = '9s'\ntopology = { kind = 'line', nodes = 5 }\nfault = [{ at = '1s', " + fault + " }]"
		s, err := scenarios.LoadBytes([]byte(text), "line.toml")
		require.NoError(t, err)
		assert.Equal(t, want, Describe(s, 5*time.Second), fault)
		if strings.HasSuffix(want, "n4") {
			assert.Empty(t, Describe(s, 5*time.Second, "n0", "n1"), fault)
		}
	}
}
