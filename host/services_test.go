//go:build meshsim_host

package host_test

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

// appender logs its file at each start. It then appends one byte per second, and syncs after
// every second one.
func appender(h *host.Host) error {
	f, err := h.Disk().OpenFile("log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		return err
	}
	content, err := h.Disk().ReadFile("log")
	h.Logger().Info("found", "content", string(content), "file", fmt.Sprintf("%p", f))
	for i := 0; err == nil; i++ {
		if _, err = fmt.Fprint(f, i); err == nil && i%2 == 1 {
			err = f.Sync()
		}
		time.Sleep(time.Second)
	}
	return err
}

func TestDiskAndLoggerThroughACrash(t *testing.T) {
	for _, c := range []struct{ at, lose, want string }{
		{"500ms", "state", `""`},
		{"1000500us", "state", `""`}, // during the first Sync
		{"1001500us", "state", "01"},
		{"2500ms", "state", "01"},
		{"2500ms", "nothing", "01"},
		{"3500ms", "state", "0123"},
		{"3500ms", "identity", `""`},
	} {
		text := fmt.Sprintf(`version = 5
duration = "6s"
topology = { kind = "line", nodes = 2 }
node_defaults = { go = "appender", disk = "real" }
fault = [{ kind = "crash", nodes = ["n1"], at = %q, until = "5s", lose = %q }]
`, c.at, c.lose)
		s, err := load.Bytes([]byte(text), "disk.toml", scenarios.WithNodes(scenarios.Options{Hosts: host.Programs{"appender": appender}}))
		require.NoError(t, err)
		p, err := explain.OfScenario(s, scenarios.Options{})
		require.NoError(t, err)
		lines, err := explain.Logs(p, "n1")
		require.NoError(t, err)
		require.Len(t, lines, 2, c)
		require.EqualValues(t, 5*time.Second, lines[1].T, c)
		require.Equal(t, "found content="+c.want+" file=0x…", lines[1].Text(), c)
	}
}
