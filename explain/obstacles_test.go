package explain_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCauseNamesTheTimerThatKeepsARouteBroken(t *testing.T) {
	const (
		line = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
expect = [{ at_end = "route('n0', 'n3').up" }]`
		crash = `fault = [{ kind = "crash", nodes = "n2", at = "5s" }]`
		deaf  = `fault = [{ kind = "link_set", links = "%s", set = { loss = "100%%" }, at = "5s" }]`
		waits = `n1 still uses n2, last heard at 4\S+, because it waits 40s for a silent neighbour \(routing.dead_interval\)`
	)
	for _, strategy := range []string{"link_state", "distance_vector"} {
		for _, c := range []struct{ deadInterval, trouble, want string }{
			{"40s", crash, waits},
			{"40s", fmt.Sprintf(deaf, "n1-n2"), waits},
			{"40s", fmt.Sprintf(deaf, "n1->n2"), `n1 still uses n2, because n2 last heard n1 at 4\S+ and waits 40s`},
			{"3s", crash, ""},
			{"40s", `fault = [{ kind = "link_down", links = "n1-n2", at = "5s" }]`, ""},
			{"40s", `action = [{ at = "5s", node = "n2", kind = "block", peer = "n1" }]`, ""},
		} {
			routing := fmt.Sprintf(`routing = { strategy = %q, dead_interval = %q }`, strategy, c.deadInterval)
			cause := causeOf(t, line, routing, c.trouble)
			assert.Contains(t, cause, "would not arrive", "%s %s", routing, c.trouble)
			if c.want == "" {
				assert.NotContains(t, cause, "still uses", "%s %s", routing, c.trouble)
			} else {
				assert.Regexp(t, c.want, cause, "%s %s", routing, c.trouble)
			}
		}
	}
}

func TestCauseNamesACrashThatFollowsLostHellos(t *testing.T) {
	const scenario = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = "link_state", dead_interval = "10s" }
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "1s", start = "16s" }]
fault = [{ kind = "link_set", links = "n1-n2", set = { loss = "100%" }, at = "4s" }, { kind = "crash", nodes = "n2", at = "7s" }]
expect = [{ at_end = "traffic.lost_by.no_route == 0" }]`
	assert.Contains(t, causeOf(t, scenario), "because n2 was down")
}

func TestCauseNamesWhatStoppedAStoredMessage(t *testing.T) {
	const (
		line = `version = 5
duration = "10m"
topology = { kind = "line", nodes = 7 }
routing.strategy = "epidemic"
traffic = [{ from = "n3", to = "n6", arrivals = "periodic", interval = "1m", start = "1m", count = 2, size = 2000 }]
expect = [{ at_end = "traffic.availability == 1" }]`
		small   = `node = [{ id = "n5", store = "1kB" }]`
		expires = "\nstore.lifetime = \"2m\""
		mtu     = `links = [{ between = ["n4", "n5"], mtu = 1000 }]`
		full    = "and a further copy was dropped: buffer_full at n5"
	)
	// Copies also spread from n3 to n0, and get there last.
	for _, c := range []struct{ trouble, want string }{
		{small, full},
		{small + expires, full},
		{`node = [{ id = "n5", store = "1kB" }, { id = "n0", store = "1kB" }]`, full},
		{mtu, "but the link to n5 has an mtu of 1000 bytes"},
		{mtu + expires, "but the link to n5 has an mtu of 1000 bytes"},
		{`links = [{ between = ["n4", "n5"], loss = "100%" }]`, "but the link to n5 loses every packet"},
		{`fault = [{ kind = "link_set", links = "n4-n5", set = { loss = "100%" }, at = "1s" }]`, "but the link to n5 loses every packet"},
		{`fault = [{ kind = "link_down", links = "n4-n5", at = "1s" }]`, "but the link to n5 is unusable (link_down)"},
		{`fault = [{ kind = "crash", nodes = "n5", at = "1s" }]`, "but n5 is down"},
		{`adversary = [{ nodes = "n5", behaviour = "blackhole" }]`, "and a further copy was dropped: adversary at n5"},
		{`node = [{ id = "n5", clock_offset = "1h" }]` + "\nstore.lifetime = \"30m\"", "and a further copy was dropped: expired at n5"},
	} {
		t.Run(c.trouble, func(t *testing.T) {
			assert.Contains(t, causeOf(t, line, c.trouble), "; it got as far as n4, "+c.want)
		})
	}
}
