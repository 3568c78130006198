package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCompleteSettingsAndMetrics(t *testing.T) {
	for line, want := range map[string]string{
		"run --set rou":                          "routing. :6",
		"run --set fau":                          "fault[0]. :6",
		"run --set fault[2].gro":                 "fault[2].groups= :6",
		"run --set topology.kind=ri":             "topology.kind=ring :6",
		"run --set session.enabled=t":            "session.enabled=true :6",
		"run --set link.loss=0.":                 ":6",
		"run --set fault[0].kind=cr":             ":6",
		"run --set seed.x.y":                     ":6",
		"sweep --vary routing.strategy=flood,go": "routing.strategy=flood,gossip :6",
		"sweep --metric traffic.delivery_r":      "traffic.delivery_ratio :4",
		"diff --metric traffic.delivery_r":       "traffic.delivery_ratio :4",
	} {
		got := meshsim(strings.Fields("__complete " + line)...)
		assert.Equal(t, strings.Fields(want), strings.Fields(got.stdout), line)
	}
}
