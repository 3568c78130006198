package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

func TestErrorsMarkDefaults(t *testing.T) {
	const (
		line      = "version = 5\nduration = '60s'\ntopology = { kind = 'line', nodes = 3 }\n"
		slow      = "routing.hello_interval = '10s'\n"
		advertise = `routing.advertise_interval = "5s": `
	)
	for _, c := range []struct{ text, set, want string }{
		{slow, "", advertise + "(the default) is less than"},
		{"", "routing.hello_interval=10s", advertise + "(the default) is less than"},
		{"traffic = [{ rate = '1/s' }]", "topology.nodes=1", `traffic[0].to = "random": (the default) requires`},
		{"link.latency = { empirical = 'no.csv' }", "", `"no.csv": there is no such file`},
		{slow + "routing.advertise_interval = '5s'", "", advertise + "is less than"},
		{"routing = { hello_interval = '10s', advertise_interval = '5s' }", "", advertise + "is less than"},
		{slow, "routing.advertise_interval=5s", advertise + "is less than"},
		{"", "routing={hello_interval='10s',advertise_interval='5s'}", advertise + "is less than"},
	} {
		_, err := load.Bytes([]byte(line+c.text), "x.toml", scenarios.WithSet(strings.Fields(c.set)...))
		require.Error(t, err, c)
		assert.Contains(t, err.Error(), c.want, c)
	}
}
