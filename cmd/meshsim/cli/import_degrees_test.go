package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDegreesSurviveAnImport(t *testing.T) {
	scenario(t, "walk.gpx", `<gpx><wpt lat="-47.5" lon="179.9"/><trk><trkseg>
<trkpt lat="-47.1234567" lon="179.7654321"><time>2026-05-01T10:00:00Z</time></trkpt>
<trkpt lat="-48" lon="-179.25"><time>2026-05-01T11:00:00Z</time></trkpt></trkseg></trk></gpx>`)
	require.Zero(t, meshsim("scenario", "import", "walk.gpx", "--set", "topology.range=200m", "--out", "walk.toml").status)
	start := meshsim("topology", "walk.toml", "--format", "geojson").stdout
	assert.Contains(t, start, "[179.9,-47.5]")
	assert.Contains(t, start, "[179.7654321,-47.1234567]")
	assert.Contains(t, meshsim("topology", "walk.toml", "--format", "geojson", "--at", "1h").stdout, "[-179.25,-48]")
}
