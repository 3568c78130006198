package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

const (
	wantBurst  = `allowed: a table { p = "0.5%", r = "20%", good = "0%", bad = "100%" }`
	wantAccess = `allowed: a bandwidth such as "10Mbit/s", or { bandwidth = "10Mbit/s", queue = 64 }`
)

// What is wrong with the impairments of a link, and with what a node's links share.
func TestBadWires(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, want string }{
		{"burst loss, not a table", "[link]\nburst_loss = \"1%\"\n", `x.toml:7: link.burst_loss = "1%": is a string; ` + wantBurst},
		{"burst loss without r", "[link]\nburst_loss = { p = \"1%\" }\n", `x.toml:7: link.burst_loss = {…}: r is missing; ` + wantBurst},
		{"burst loss without unit", "[link]\nburst_loss = { p = 0.01, r = \"1%\" }\n", `x.toml:7: link.burst_loss = {…}: p is ambiguous; write "0.01%" or "1%"`},
		{"burst loss above one", "[link]\nburst_loss = { p = \"1%\", r = \"1%\", bad = \"101%\" }\n", `x.toml:7: link.burst_loss = {…}: bad is above 100%; ` + wantBurst},
		{"burst loss, unknown key", "[link]\nburst_loss = { p = \"1%\", r = \"1%\", god = \"1%\" }\n", `x.toml:7: link.burst_loss = {…}: has the unknown key "god" (did you mean "good"?); allowed: p, r, good, bad`},
		{"corrupt", "[link]\ncorrupt = 1\n", `x.toml:7: link.corrupt = 1: is ambiguous; write "1%" or "100%"`},
		{"reorder", "[link]\nreorder = \"-1%\"\n", `x.toml:7: link.reorder = "-1%": must not be negative; allowed: a percentage such as "1.5%"`},
		{"mtu of zero", "[link]\nmtu = 0\n", `x.toml:7: link.mtu = 0: is out of range; allowed: 1 … 1073741824`},
		{"mtu in a text", "[link]\nmtu = \"1500\"\n", `x.toml:7: link.mtu = "1500": has no unit; units: B kB KB MB GB KiB MiB GiB`},
		{"fifo", "[link]\nfifo = \"yes\"\n", `x.toml:7: link.fifo = "yes": is a string; allowed: true or false`},
		{"an override", "[[links]]\nbetween = [\"n0\", \"n1\"]\nmtu = -1\ncorrupt = \"2\"\nburst_loss = 3\n", `x.toml:8: links[0].mtu = -1: is out of range; allowed: 1 … 1073741824
x.toml:9: links[0].corrupt = "2": has no unit; units: %
x.toml:10: links[0].burst_loss = 3: is an integer; ` + wantBurst},
		{"uplink without unit", "[node_defaults]\nuplink = 10\n", `x.toml:7: node_defaults.uplink = 10: has no unit; ` + wantAccess},
		{"uplink of zero", "[node_defaults]\nuplink = \"0bit/s\"\n", `x.toml:7: node_defaults.uplink = "0bit/s": must be at least 1bit/s; omit it for "unlimited", and use a fault for a dead link`},
		{"downlink, queue alone", "[node_defaults]\ndownlink = { queue = 3 }\n", `x.toml:7: node_defaults.downlink = {…}: bandwidth is missing; ` + wantAccess},
		{"downlink, bad queue", "[[node]]\nid = \"n1\"\ndownlink = { bandwidth = \"1Mbit/s\", queue = -3 }\n", `x.toml:8: node[0].downlink = {…}: queue is out of range; allowed: 0 … 1099511627776 packets`},
		{"uplink, unknown key", "[[node]]\nid = \"n1\"\nuplink = { bandwith = \"1Mbit/s\" }\n", `x.toml:8: node[0].uplink = {…}: has the unknown key "bandwith" (did you mean "bandwidth"?); allowed: bandwidth, queue`},
		{"key of a node among the defaults", "[node_defaults]\nuplnk = \"1Mbit/s\"\n", `x.toml:7: node_defaults.uplnk = "1Mbit/s": is not a key (did you mean "uplink"?); allowed: kind address capabilities anchors uplink downlink start clock_offset clock_drift_ppm exec mode go disk strict params clock_spread enforce_ttl command env files restart output client setup`},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := load.Bytes([]byte(scenariotest.Ring+c.text), "x.toml")
			require.Error(t, err)
			assert.Equal(t, c.want, err.Error())
		})
	}
}

// A Go literal can hold what no text spells.
func TestBadWiresInLiterals(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(scenariotest.Ring), "x.toml")
	require.NoError(t, err)
	*s.Origin() = schema.Origin{}
	s.Link.BurstLoss.R, s.Link.MTU = 1_000_000_001, -1
	s.NodeDefaults.Uplink.Queue.Max, s.NodeDefaults.Downlink.Bandwidth = -1, -1
	s.Nodes = []schema.Node{{ID: "n2", Uplink: &schema.Access{Bandwidth: schema.MaxBitRate + 1}}}
	_, err = run.Validate(s)
	require.Error(t, err)
	for _, want := range []string{
		"link.burst_loss = ", "link.mtu = -1", "node_defaults.uplink = ", "node_defaults.downlink = ", "node[0].uplink = ",
	} {
		assert.ErrorContains(t, err, want)
	}
}
