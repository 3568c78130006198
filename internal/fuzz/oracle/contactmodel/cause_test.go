package contactmodel

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/topology"
)

// passing returns a field in which b is within 10 m of a from 1 s to 3 s. The mesh lacks that contact.
func passing() Field {
	const m, s = mobility.Metre, clock.Time(1e9)
	return Field{
		Run: new(record.Run),
		Mesh: &topology.Mesh{
			Nodes:  []topology.MeshNode{{ID: "a"}, {ID: "b"}},
			Tracks: []mobility.Track{{{X: 20 * m}}, {{}, {T: 4 * s, X: 40 * m}}},
		},
		End: 4 * s, Range: func(topology.Ends) float64 { return 10 * m }, Exempt: func(topology.Ends) bool { return false },
	}
}

func TestCauseBlamesOnlyASearchThatIsWrong(t *testing.T) {
	f := passing().Check()
	require.NotNil(t, f)
	assert.Empty(t, f.Cause, "the search finds the contact")

	// Points that are out of order mislead the bisection of the simulator, but not the model.
	field := passing()
	field.Mesh.Tracks[1] = mobility.Track{{}, {T: 4e9, X: 40e6}, {T: 1, X: 90e6}, {T: 2, X: 90e6}}
	assert.Contains(t, field.Check().Cause, "b's position on its track is computed as")
}

func TestSearchReportsWhetherItExaminesAPair(t *testing.T) {
	f, link := passing(), topology.Ends{From: 0, To: 1}
	contacts, examined := f.search(f.Mesh.Tracks, link, 10e6, 10e6)
	assert.True(t, examined)
	assert.Equal(t, []mobility.Contact{{From: 0, To: 1, Start: 1e9, End: 3e9}}, contacts)
	f.Mesh.Tracks[0][0].Y = 1e9
	_, examined = f.search(f.Mesh.Tracks, link, 10e6, 10e6)
	assert.False(t, examined)
}
