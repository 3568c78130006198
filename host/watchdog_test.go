//go:build meshsim_host

package host_test

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

type errorLog struct{ text string }

func (*errorLog) Helper()                             {}
func (l *errorLog) Errorf(format string, args ...any) { l.text += fmt.Sprintf(format, args...) }

func TestWatchdogFailsTheRun(t *testing.T) {
	host.SetWatchdog(time.Second)
	defer host.SetWatchdog(30 * time.Second)
	s := lineOf(t, "1s", "", func(h *host.Host) error {
		var ready int32
		for h.Name == "n1" && atomic.LoadInt32(&ready) == 0 {
		}
		return nil
	})
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Equal(t, scenarios.Failed, r.Verdict)
	require.True(t, r.MachineDependent)
	require.Equal(t, "n1", r.HostFailure.Node)
	require.Contains(t, string(r.HostFailure.Stack), t.Name())

	var log errorLog
	meshtest.SameTwice(&log, (*scenarios.Scenario)(s), scenarios.Options{})
	require.Contains(t, log.text, "machine-dependent")
}
