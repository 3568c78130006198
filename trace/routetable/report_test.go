package routetable

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

var names = []string{"a", "b", "c"}

func TestParse(t *testing.T) {
	for detail, want := range map[string]Report{
		`{"destination":"c","next":"b"}`:                        {Change: Change{0, 2, 1}},
		`{"destination":"c","next": null ,"why":"expired"}`:     {Change: Change{0, 2, sim.NoNode}},
		`{"Destination":"c","Next":""}`:                         {Change: Change{0, 2, sim.NoNode}},
		`{"destination":"c","next":"b","metric":1.5,"seqno":7}`: {Change{0, 2, 1}, "1.5", "7"},
	} {
		got, err := New(names).Parse(0, detail)
		assert.NoError(t, err, detail)
		assert.Equal(t, want, got, detail)
	}
	for detail, want := range map[string]string{
		`["c","b"]`:                      "not an object",
		`{"to":"c","next":"b"}`:          "destination is missing",
		`{"destination":"c","via":"b"}`:  "next is missing",
		`{"destination":"c","next":1}`:   `next must be a node's id, such as "a"`,
		`{"destination":"x","next":"b"}`: `destination is "x"`,
	} {
		_, err := New(names).Parse(0, detail)
		assert.ErrorContains(t, err, want, detail)
	}
}

func TestAMalformedRemovalLeavesNoStaleRoute(t *testing.T) {
	table := New(names)
	table.Set(1, Change{0, 2, 1})
	table.Set(2, Change{1, 2, 0})
	assert.Equal(t, []sim.NodeID{1, 0, 1}, table.Loop(1, 2))

	report, err := table.Parse(0, `{"destination":"c","next":-1}`)
	table.Reject(report.Change, err)
	assert.Nil(t, table.Loop(1, 2))
}

func FuzzParse(f *testing.F) {
	f.Add(`{"destination":"c","next":"b","metric":1,"seqno":7}`)
	f.Add(`{"destination":null,"next":null}`)
	f.Fuzz(func(t *testing.T, detail string) {
		table := New(names)
		if report, err := table.Parse(0, detail); err != nil {
			table.Reject(report.Change, err)
		} else {
			assert.NoError(t, table.Validate(report.Change))
		}
	})
}
