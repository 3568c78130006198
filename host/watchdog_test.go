//go:build meshsim_host

package host_test

import (
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
)

// A killed host never unlocks a shared mutex, so the next run waits for it in real time.
func TestWatchdogExplainsAnAbandonedMutex(t *testing.T) {
	const childVariable = "HOST_TEST_WATCHDOG"
	if os.Getenv(childVariable) != "" {
		host.SetWatchdog(time.Second)
		var shared sync.Mutex
		s := lineOf(t, "1s", "", func(h *host.Host) error {
			if h.Name == "n1" {
				shared.Lock()
				defer shared.Unlock()
				time.Sleep(time.Hour)
			}
			return nil
		})
		for range 2 {
			_, err := s.WithSeed(7).Run(scenarios.Options{})
			require.NoError(t, err)
		}
		return
	}
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.timeout=1m")
	child.Env = append(os.Environ(), childVariable+"=1")
	out, err := child.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), `watchdog: the program p on node n1 (scenario "hosts", seed 7) has run`)
	require.Contains(t, string(out), "package-level mutex")
	require.Contains(t, string(out), "sync.(*Mutex).Lock")
}
