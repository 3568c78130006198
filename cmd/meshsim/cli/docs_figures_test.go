package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// TestDocsFigures repeats the runs behind the figures that the manual quotes in its prose, where TestDocs doesn't compare them.
// If an output changes, correct both the page and its case.
func TestDocsFigures(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		valley = "meshsim scenario import valley.csv --set radio.preset=long_fast --set topology.range=3km" +
			" --set 'traffic=[]' --set 'expect=[]' --out valley.toml >/dev/null 2>&1; "
		tenSeeds   = " --seeds 1..10 --metric traffic.availability"
		sites      = " --vary 'node[0].lon=8.11,8.14,8.17,8.20,8.23' --sort traffic.availability:desc"
		twoSenders = ` --set 'traffic[0].from="*"'`
		onLoRa     = " --set radio.preset=long_fast --set duration=2h --set 'traffic[0].interval=5s'"
		airTime    = " --set 'traffic[0].from=school' --set 'traffic[0].count=1' --set 'traffic[0].ack=false' --set routing.max_hops=1 --json"
		lora       = "meshsim run lora-8.toml --set topology.kind=line --set duration=12h"
	)
	files := map[string]string{"lora-8.toml": read(t, repository+"tests/features/testdata/pacing/lora-8.toml")}
	for _, c := range []struct {
		name, page string
		says       string   // a passage of the page
		command    string   // runs beside the page's files
		prints     []string // parts of the output, in order, with white space collapsed
	}{
		{"idle channel", "networks/simulate-radios.md", "the channel is 94 % idle",
			valley + "meshsim run plan.toml -v --no-rerun", []string{"channel busy 6.319 % mean"}},
		{"faster preset", "networks/simulate-radios.md", "falls from 91 % to 13 %",
			valley + "sed -i.bak '/^range/d' valley.toml; meshsim sweep mast.toml --set radio.loss_1m=47.207dB" +
				" --vary radio.preset=long_fast,short_fast" + tenSeeds,
			[]string{"long_fast 10 9 of 10 91.25 %", "short_fast 10 0 of 10 12.98 %"}},
		{"phases", "networks/simulate-radios.md", "only 45 % of the readings arrive. With `random`, 98 % arrive. Two of the ten runs still fail",
			valley + "meshsim sweep sensors.toml --vary 'traffic[0].phase=aligned,random'" + tenSeeds,
			[]string{"aligned 10 0 of 10 45.1 %", "random 10 8 of 10 98.01 %"}},
		{"Poisson sensors", "networks/simulate-radios.md", "All ten runs then pass",
			valley + "sed -i.bak -e '/^phase/d' -e s/periodic/poisson/ sensors.toml; meshsim sweep sensors.toml" + tenSeeds,
			[]string{"10 of 10"}},
		{"range of 2.8 km", "networks/simulate-radios.md", "With a range of 2.8 km, no run delivers 90 %",
			valley + "meshsim sweep mast.toml --set topology.range=2.8km" + sites + tenSeeds,
			[]string{"(50 runs over 5 combinations, 50 did not pass)"}},
		{"range of 2.5 km", "networks/simulate-radios.md", "With 2.5 km, the site at longitude 8.14° is better",
			valley + "meshsim sweep mast.toml --set topology.range=2.5km" + sites + tenSeeds,
			[]string{"passed traffic.availability 8.14 "}},
		{"timers", "networks/test-failover.md", "mean outages of at least 2.1, 4.1 and 9.1 s",
			"meshsim sweep timers.toml --vary routing.dead_interval=3s,5s,10s --runs 5 --metric traffic.outage_ns",
			[]string{"3s 5 5 of 5 ≥ 2.12s", "5s 5 5 of 5 ≥ 4.12s", "10s 5 0 of 5 ≥ 9.12s"}},
		{"flapping", "networks/test-failover.md", "flapping for 26 s on average. An interval of 5 s lets them settle in 4.2 s",
			"meshsim sweep timers.toml --vary routing.dead_interval=3s,5s --runs 5 --metric expect.routes.took_ns",
			[]string{"25.94s", "4.217s"}},
		{"unlimited stores", "networks/mobility-and-dtn.md", "Unlimited stores deliver everything",
			"meshsim sweep park.toml --vary routing.strategy=epidemic,spray_and_wait,prophet,contact_graph" +
				" --seeds 1..10 --metric traffic.delivery_ratio",
			[]string{"epidemic 10 100 %", "spray_and_wait 10 100 %", "prophet 10 100 %", "contact_graph 10 100 %"}},
		{"runs per seed", "testing/fuzz-with-faults.md", "each seed three to eight times",
			"meshsim fuzz ring.toml --faults --runs 20", []string{"tested 65 runs"}},
		{"air time", "networks/simulate-radios.md", "58 ms with `short_fast`, 682 ms with `long_fast` and 4,071 ms with `long_slow`",
			valley + "for p in short_fast long_fast long_slow; do meshsim run plan.toml --no-rerun --set radio.preset=$p" + airTime + "; done",
			[]string{`"air_ns":57984000,`, `"air_ns":681984000,`, `"air_ns":4071424000,`}},
		// 197,554 bytes in an hour are 439 bit/s, including the session's opening.
		{"heartbeats", "dev/validation.md", "about 440 bit/s per session",
			"meshsim run idle.toml -v", []string{"bytes: 197,554 rtt"}},
		// The channel has room for 1,875 such messages in a minute, and long_fast for 963 in two hours.
		{"one sender", "dev/validation.md", "about 70 % of the bit rate for one sender",
			"meshsim run saturated.toml; meshsim run saturated.toml" + onLoRa, []string{"traffic 1,305 of", "traffic 669 of"}},
		{"two senders", "dev/validation.md", "about 35 % each on `ieee802154`, but only 18 % each on `long_fast`",
			"meshsim run saturated.toml" + twoSenders + "; meshsim run saturated.toml" + twoSenders + onLoRa,
			[]string{"traffic 1,286 of", "traffic 353 of"}},
		{"trust on LoRa", "dev/validation.md", "Eight nodes in a line need over five hours",
			lora + ` --set 'expect=[{eventually="trust.levels.trusted == 56"}]'`, []string{"(at 5h24m37s)"}},
		{"ranking", "start/limits.md", "more than 8 billion steps, such as a line of 1,300 nodes",
			"meshsim topology line-hop-limit --set topology.nodes=1300 --rank", []string{"above the limit of 8000000000"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			page, dir := read(t, repository+"docs/"+c.page), t.TempDir()
			assert.True(t, strings.Contains(collapseSpace(page), c.says), "%s no longer says %q", c.page, c.says)
			for name, text := range files {
				require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
			}
			for _, block := range fence.FindAllStringSubmatch(page, -1) {
				if name := fileName.FindStringSubmatch(block[2]); name != nil {
					require.NoError(t, os.WriteFile(filepath.Join(dir, name[1]), []byte(block[2]), 0o666))
				}
			}
			runCommand(t, dir, "("+c.command+") >log 2>&1", "")
			output := read(t, filepath.Join(dir, "log"))
			rest := collapseSpace(output)
			for _, part := range c.prints {
				var found bool
				_, rest, found = strings.Cut(rest, part)
				require.True(t, found, "$ %s\ndoesn't print %q, but:\n%s", c.command, part, output)
			}
		})
	}
}

func collapseSpace(text string) string { return strings.Join(strings.Fields(text), " ") }
