//go:build meshsim_host

package host_test

import (
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// datagrams makes n0 send five datagrams to n2, from 6s on. n3 is a dead end behind n2.
func datagrams(h *host.Host) error {
	conn, err := net.ListenPacket("udp", ":7")
	if err != nil {
		return err
	}
	if h.Name == "n0" {
		time.Sleep(5 * time.Second)
		for range 5 {
			time.Sleep(time.Second)
			conn.WriteTo([]byte("x"), &net.UDPAddr{IP: h.Addr("n2").AsSlice(), Port: 7})
		}
	}
	for received := 1.0; ; received++ {
		if _, _, err := conn.ReadFrom(make([]byte, 1)); err != nil {
			return err
		}
		h.Report("received", received)
	}
}

// packetDrops is a sink that counts the drops of the packets that n0's program sends, by reason.
type packetDrops map[trace.Reason]int

func (d packetDrops) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeDropped && e.Origin == 0 && e.Destination == 2 && e.Reason != trace.Duplicate {
		d[e.Reason]++
	}
}

// This is the part of the matrix in tests/verdicts that needs hosts.
func TestBlockedHostsAreExplained(t *testing.T) {
	blockers := map[string]trace.Reason{ // NoReason: the packets only wait
		`kind = "partition", groups = [["n0", "n1"], ["*"]]`:    trace.Partition,
		`kind = "isolate", nodes = "n1"`:                        trace.Partition,
		`kind = "link_down", links = "n1-n2"`:                   trace.LinkIsDown,
		`kind = "link_set", links = "n1-n2", set.loss = "100%"`: trace.Loss,
		`kind = "hold", links = "n1-n2"`:                        trace.NoReason,
		`kind = "crash", nodes = "n1"`:                          trace.NodeIsDown,
		`kind = "pause", nodes = "n1"`:                          trace.NoReason,
	}
	var refused, unhealthy []string
	for _, routing := range strategy.All() {
		run := func(faults, route string) (*scenarios.Result, packetDrops, error) {
			text := fmt.Sprintf(`version = 5
duration = "12s"
topology = { kind = "line", nodes = 4 }
node_defaults.go = "p"
routing.strategy = %q
fault = [%s]
expect = [{ stays = "%s route('n0', 'n2').up", from = "6s" }]`, routing.Name, faults, route)
			s, err := load.Bytes([]byte(text), "hosts.toml", scenarios.WithNodes(scenarios.Options{Hosts: host.Programs{"p": datagrams}}))
			if err != nil {
				return nil, nil, err
			}
			drops := packetDrops{}
			r, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{drops}, OnNote: func(_, _ string) {}})
			require.NoError(t, err)
			return r, drops, nil
		}
		healthy, _, err := run("", "")
		if err != nil {
			require.ErrorAs(t, err, new(schema.Errors))
			refused = append(refused, routing.Name)
			continue
		}
		if healthy.Metrics.Programs["n2"]["received"] != 5 {
			unhealthy = append(unhealthy, routing.Name)
			continue
		}
		assert.Equal(t, scenarios.Passed, healthy.Expectations[0].Verdict, "%s: a healthy route is up", routing.Name)
		for keys, reason := range blockers {
			name := routing.Name + ", " + keys
			r, drops, err := run(`{ at = "5.5s", `+keys+` }, { at = "5.5s", kind = "isolate", nodes = "n3" }`, "not")
			require.NoError(t, err, name)
			assert.Zero(t, r.Metrics.Programs["n2"]["received"], name)
			assert.False(t, r.Faults[0].Vacuous, name)
			assert.NotEqual(t, scenarios.Failed, r.Expectations[0].Verdict, "%s: the route is up", name)
			if !routing.Learns && !routing.Offers { // the others send control packets to the dead end
				assert.True(t, r.Faults[1].Vacuous, "%s: the decoy touched nothing", name)
			}
			if reason != trace.NoReason && !routing.Stores {
				assert.Positive(t, drops[reason]+drops[trace.NoRoute], name)
			}
			for why := range drops {
				assert.True(t, why == reason || why == trace.NoRoute && !routing.Floods, "%s: dropped as %v", name, why)
			}
		}
	}
	assert.Equal(t, []string{"static", "managed_flood"}, refused, "they need a file and radios")
	assert.Equal(t, []string{"direct"}, unhealthy)
}
