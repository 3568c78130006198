package run_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

func TestASpareStoredCopyBlamesNoOtherMessage(t *testing.T) {
	checkRule(t, `duration = "20s"
topology = { kind = "grid", rows = 3, columns = 4 }
link.latency = "5ms"
routing = { strategy = "epidemic", max_hops = 4 }
traffic = [{ from = "n0", to = "n1", interval = "1s", arrivals = "periodic" }]`, map[string]ruleCase{
		"between neighbours": {atEnd("traffic.out_of_hops == 0"), scenarios.Passed, "", ""},
	})
}

// With three hops, the request arrives at 15 s, and its answer returns through n4. With two, the request has to
// wait for n4, which then never meets n0 again.
func TestAnAnswerInheritsTheLimitFromItsRequest(t *testing.T) {
	const contacts = `source,target,start,end
n0,n1,5s,6s
n1,n2,10s,11s
n2,n3,15s,16s
n3,n4,20s,21s
n0,n4,25s,26s
n3,n4,30s,31s
`
	for name, c := range map[string]struct {
		keys                string
		answered, outOfHops int64
	}{
		"enough hops":        {"routing.max_hops = 8", 1, 0},
		"the answer waits":   {"routing.max_hops = 2", 0, 1},
		"the answer expires": {"routing.max_hops = 2\nstore.lifetime = '40s'", 0, 1},
	} {
		r, err := run.Run(loadText(t, `duration = "100s"
topology = { kind = "contacts", path = "contacts.csv" }
routing.strategy = "epidemic"
traffic = [{ kind = "requests", from = "n0", to = "n3", interval = "1s", arrivals = "periodic", start = "2s", count = 1 }]
`+c.keys, "contacts.csv", contacts), scenarios.Options{})
		require.NoError(t, err, name)
		assert.Equal(t, c.answered, r.Metrics.Traffic.Requests.Answered, name)
		assert.Equal(t, c.outOfHops, r.Metrics.Traffic.OutOfHops, name)
	}
}

// When n1 gets the broadcast, it has no contact with n2, so no event shows that the limit stops it.
func TestABroadcastRunsOutOfHopsBetweenContacts(t *testing.T) {
	const (
		line = "source,target,start,end\nn0,n1,5s,6s\nn1,n2,10s,11s\n"
		star = "source,target,start,end\nn0,n1,5s,6s\nn0,n2,0s,1s\n"
	)
	for name, c := range map[string]struct {
		contacts, keys       string
		delivered, outOfHops int64
	}{
		"enough hops":           {line, "routing.max_hops = 2", 2, 0},
		"it waits":              {line, "routing.max_hops = 1", 1, 1},
		"it expires":            {line, "routing.max_hops = 1\nstore.lifetime = '40s'", 1, 1},
		"it ends at a dead end": {star, "routing.max_hops = 1", 1, 0},
	} {
		r, err := run.Run(loadText(t, `duration = "100s"
topology = { kind = "contacts", path = "contacts.csv" }
routing.strategy = "epidemic"
traffic = [{ from = "n0", to = "*", interval = "1s", arrivals = "periodic", start = "2s", count = 1 }]
`+c.keys, "contacts.csv", c.contacts), scenarios.Options{})
		require.NoError(t, err, name)
		assert.Equal(t, c.delivered, r.Metrics.Traffic.Delivered, name)
		assert.Equal(t, c.outOfHops, r.Metrics.Traffic.OutOfHops, name)
	}
}
