package run_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

func TestTheColumnWiredMarksABackup(t *testing.T) {
	s := loadText(t, `duration = "1s"
allow_warnings = ["file:net.csv:two_media"]
topology = { kind = "file", path = "net.csv" }`, "net.csv", "source,target,wired,latency_ms\nx,y,true,2\ny,x,false,600\ny,z,true,2\n")
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(r.AllWarnings), "write both if they are two links")
}
