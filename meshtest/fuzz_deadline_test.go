package meshtest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

// outOfTime is a test that has reached its deadline.
type outOfTime struct {
	testing.TB
	log string
}

func (*outOfTime) Deadline() (time.Time, bool) { return time.Now(), true }
func (t *outOfTime) Log(args ...any)           { t.log += fmt.Sprintln(args...) }

func TestFuzzSaysWhatTheDeadlineLeftOut(t *testing.T) {
	file := filepath.Join(t.TempDir(), "busy.toml")
	require.NoError(t, os.WriteFile(file, []byte(counters+"[[traffic]]\nrate = \"300/s\"\n"), 0o666))
	late := &outOfTime{TB: t}
	meshtest.Fuzz(late, file, 1, scenarios.Options{AtEnd: func() error { return nil }}) // only custom code gets oracles
	assert.Contains(t, late.log, "partly checked 1 run")
}
