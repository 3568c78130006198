package campaign_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// severed is a line whose middle fails for long enough, among much that does not matter.
const severed = `version = 5
name = "severed"
duration = "20s"
[topology]
kind = "line"
nodes = 4
[link]
latency = "20ms"
loss = "1%"
[[links]]
between = ["n2", "n3"]
loss = "2%"
[[traffic]]
rate = "5/s"
[[fault]]
name = "cut"
kind = "link_down"
links = ["n1-n2"]
at = "5s"
until = "12s"
[[fault]]
name = "slow"
kind = "clog"
links = ["n0-n1"]
delay = "10ms"
at = "2s"
[[adversary]]
nodes = ["n3"]
behaviour = "replay"
`

func blame(t *testing.T, text string, b campaign.Blamer) *campaign.Blame {
	t.Helper()
	s, err := load.Bytes([]byte(text), "x.toml")
	require.NoError(t, err)
	got, err := b.Blame(s)
	require.NoError(t, err)
	return got
}

func TestBlame(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got := blame(t, severed+"[[expect]]\nat_end = \"traffic.delivery_ratio >= 0.9\"\n", campaign.Blamer{})
	assert.True(t, got.Done)
	assert.Equal(t, []campaign.Cause{{Kind: "fault", Name: "cut", Alone: true}}, got.Needed)
	assert.Greater(t, got.InevitableFrom, 5*time.Second, "a short cut is survived")
	assert.Less(t, got.InevitableFrom, 12*time.Second, "before it ended")
}

// Two causes of which each is enough: both are named, and neither as the only one.
func TestBlameOfRedundantCauses(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	second := "[[fault]]\nname = \"again\"\nkind = \"link_down\"\nlinks = [\"n1-n2\"]\nat = \"5s\"\nuntil = \"12s\"\n"
	got := blame(t, severed+second+"[[expect]]\nat_end = \"traffic.delivery_ratio >= 0.9\"\n", campaign.Blamer{})
	assert.Equal(t, []campaign.Cause{{Kind: "fault", Name: "cut"}, {Kind: "fault", Name: "again"}}, got.Needed)
}

func TestBlameOfSettingsAndLinks(t *testing.T) {
	t.Parallel()
	got := blame(t, `version = 5
duration = "10s"
[topology]
kind = "line"
nodes = 5
[routing]
max_hops = 2
[[links]]
between = ["n0", "n1"]
loss = "100%"
[[traffic]]
from = "n1"
to = "n4"
rate = "5/s"
[[expect]]
at_end = "traffic.delivered > 0"
`, campaign.Blamer{})
	assert.Equal(t, []campaign.Cause{{Kind: "setting", Name: "routing.max_hops", Alone: true, PassesWith: "3"}}, got.Needed)
	assert.Zero(t, got.InevitableFrom, "healing links does not help")
}

func TestBlameNeedsAFailure(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(severed), "x.toml")
	require.NoError(t, err)
	_, err = campaign.Blamer{}.Blame(s)
	assert.ErrorIs(t, err, campaign.ErrPasses)
}

func TestBlameDatesNothingAfterTheFailure(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const pair = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
fault = [{ name = "outage", kind = "crash", nodes = "n1", at = "2s" }]
[[expect]]
`
	got := blame(t, pair+`always = "node('n1').up"`, campaign.Blamer{})
	assert.Equal(t, 2*time.Second, got.InevitableFrom)

	got = blame(t, `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "3s" }]
fault = [{ name = "cut", kind = "link_down", links = ["n0-n1"], at = "2s" }]
expect = [{ settles = "traffic.delivered > 0", after = "cut", limit = "2.5s" }]
`, campaign.Blamer{})
	assert.InDelta(t, 4*time.Second, got.InevitableFrom, float64(time.Millisecond), "the last message before the deadline")
}
