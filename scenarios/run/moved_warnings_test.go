package run_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func warningsOfMap(t *testing.T, table, allowed string) []string {
	s := loadText(t, `duration = "1s"
topology = { kind = "file", path = "net.csv" }
allow_warnings = [`+allowed+"]", "net.csv", table)
	r, err := s.Run(scenarios.Options{})
	require.NoError(t, err)
	return r.Warnings
}

// Engine 15 named the guess about this table after its first column of losses.
func TestAStoredNameAcceptsAWarningThatHasMovedToAnotherColumn(t *testing.T) {
	const (
		table      = "source,target,packet_loss,loss\nx,y,0.1,10\ny,z,,10\n"
		superseded = `"file:net.csv:packet_loss:superseded", `
	)
	assert.Empty(t, warningsOfMap(t, table, superseded+`"file:net.csv:packet_loss:no_unit=percent"`))
	assert.NotEmpty(t, warningsOfMap(t, table, superseded+`"file:net.csv:packet_loss:no_unit=fraction"`), "another guess")
	assert.NotEmpty(t, warningsOfMap(t, table, superseded+`"file:old.csv:packet_loss:no_unit=percent"`), "another file")
}

func TestTheColumnWiredMarksABackup(t *testing.T) {
	warnings := warningsOfMap(t, "source,target,wired,latency_ms\nx,y,true,2\ny,x,false,600\ny,z,true,2\n", "")
	assert.Contains(t, fmt.Sprint(warnings), "direction = both")
}
