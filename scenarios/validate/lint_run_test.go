package validate_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/tests/testsize"
)

// anyMesh draws a scenario in which every node sends to every other one, ten times in ten
// seconds. Its load depends on the graph only: links exist in both directions, some are
// missing, and no two paths have the same latency, even with the nanosecond per link that
// sending takes.
func anyMesh(t *rapid.T, strategy string) *schema.Scenario {
	n, linked := rapid.IntRange(2, 6).Draw(t, "nodes"), 0
	text := fmt.Sprintf("version = 5\nduration = \"10s\"\n[topology]\nkind = \"links\"\nnodes = %d\n[link]\nbandwidth = \"1000000Gbit/s\"\nheader = 20\n", n)
	for a := range n {
		for b := range a {
			if rapid.IntRange(0, 2).Draw(t, "linked") > 0 {
				continue
			}
			text += fmt.Sprintf("[[links]]\nbetween = [\"n%d\", \"n%d\"]\nlatency = \"%dns\"\n", a, b, 5_000_000*rapid.IntRange(1, 20).Draw(t, "latency")+64<<linked)
			linked++
		}
	}
	text += fmt.Sprintf("[routing]\nstrategy = %q\nmax_hops = %d\n", strategy, rapid.IntRange(1, 6).Draw(t, "max hops"))
	fsys := fstest.MapFS{}
	if strategy == "static" {
		text += "file = \"r.csv\"\n"
		s, err := load.Bytes([]byte(strings.Replace(strings.Replace(text, "static", "flood", 1), "file = \"r.csv\"\n", "", 1)), "x.toml")
		require.NoError(t, err)
		fsys["r.csv"] = &fstest.MapFile{Data: []byte("node,destination,next\n" + anyTable(t, s))}
	}
	text += "[[traffic]]\nto = \"each\"\narrivals = \"periodic\"\nrate = \"1/s\"\ncount = 10\nsize = 100\n"
	text += "[registry]\nstart = \"" + rapid.SampledFrom([]string{"all", "all", "none"}).Draw(t, "registry") + "\"\n"
	fsys["x.toml"] = &fstest.MapFile{Data: []byte(text)}
	s, err := load.File(fsys, "x.toml")
	require.NoError(t, err)
	s.Duration = 15 * time.Second // time for the last messages to arrive
	return s
}

// anyTable draws a routing table, in which some routes are missing and many form loops.
func anyTable(t *rapid.T, s *schema.Scenario) (table string) {
	m, err := topology.New(s)
	require.NoError(t, err)
	for _, l := range m.Links {
		for to := range m.Nodes {
			if id := m.Nodes[l.From].ID; m.Nodes[to].ID != id && !strings.Contains(table, fmt.Sprintf("\n%s,n%d,", id, to)) && rapid.IntRange(0, 3).Draw(t, "route") > 0 {
				table += fmt.Sprintf("\n%s,n%d,%s", id, to, m.Nodes[l.To].ID)
			}
		}
	}
	return strings.TrimPrefix(table, "\n")
}

// Lint and run agree on the pairs whose messages are lost, and the reason for it.
func TestLintAgainstRuns(t *testing.T) {
	t.Parallel()
	for _, strategy := range []string{"shortest_path", "static", "direct", "flood"} {
		t.Run(strategy, func(t *testing.T) {
			var seen struct{ Unknown, Unreachable, Looping, Beyond int }
			rapid.Check(t, func(t *rapid.T) {
				s := anyMesh(t, strategy)
				v := surveyed(t, s)
				result, err := run.Run(s, scenarios.Options{})
				require.NoError(t, err)
				got, drops := v.Tallies[0], result.Metrics.Drops
				n := len(v.Mesh.Nodes)
				require.Equal(t, n*(n-1), got.Pairs)
				require.EqualValues(t, 10*got.Unknown, drops["unknown_peer"])
				lost := got.Unknown + got.Unreachable + got.Looping + got.BeyondLimit
				switch strategy {
				case "flood":
					require.LessOrEqual(t, result.Metrics.Traffic.Delivered, int64(10*(got.Pairs-lost)))
				case "static": // the hop limit may be reached before a dead end
					require.GreaterOrEqual(t, drops["hop_limit"], int64(10*got.BeyondLimit))
					require.EqualValues(t, 10*(got.Pairs-lost), result.Metrics.Traffic.Delivered)
				default:
					require.EqualValues(t, 10*got.BeyondLimit, drops["hop_limit"])
					require.EqualValues(t, 10*(got.Unreachable+got.Looping), drops["no_route"])
					require.EqualValues(t, 10*(got.Pairs-lost), result.Metrics.Traffic.Delivered)
				}
				seen.Beyond += got.BeyondLimit
				seen.Unknown += got.Unknown
				seen.Unreachable += got.Unreachable
				seen.Looping += got.Looping
			})
			if testsize.FewDraws() {
				return
			}
			assert.Positive(t, seen.Unknown)
			assert.Positive(t, seen.Unreachable)
			assert.Equal(t, strategy != "direct", seen.Beyond > 0)
			assert.Equal(t, strategy == "static", seen.Looping > 0)
		})
	}
}

// surveyed returns a completed survey of the scenario.
func surveyed(t require.TestingT, s *schema.Scenario) *validate.Survey {
	m, err := topology.New(s)
	require.NoError(t, err)
	v := validate.NewSurvey(&assemble.Builder{Scenario: s, Mesh: m})
	v.Run()
	return v
}

// BenchmarkLint measures lint on fifty nodes; it should take a small part of the time of
// a run.
func BenchmarkLint(b *testing.B) {
	s, err := load.File(nil, "workload")
	require.NoError(b, err)
	m, err := topology.New(s)
	require.NoError(b, err)
	for b.Loop() {
		validate.Lint(s, s.NewReport(), m)
	}
}

// anyPlan draws a contact plan with times in whole seconds.
func anyPlan(t *rapid.T, nodes int) string {
	plan := "source,target,start,end,direction\n"
	for a := range nodes {
		for b := range nodes {
			for at := 0; a != b && at < 12; {
				at += rapid.IntRange(0, 20).Draw(t, "gap")
				end := at + rapid.IntRange(1, 6).Draw(t, "span")
				if at > 12 {
					break
				}
				plan += fmt.Sprintf("n%d,n%d,%ds,%ds,forward\n", a, b, at, end)
				at = end + 1
			}
		}
	}
	return plan
}

// The run delivers nothing for exactly the pairs that lint reports as never connected. A
// flood does not need a complete path, so there lint reports only some of the pairs
// without deliveries.
func TestLintOfContactPlansAgainstRuns(t *testing.T) {
	t.Parallel()
	const nodes = 3
	for _, strategy := range []string{"shortest_path", "direct", "flood"} {
		t.Run(strategy, func(t *testing.T) {
			apart, joined := 0, 0
			rapid.Check(t, func(t *rapid.T) {
				text := "version = 5\nduration = \"11s\"\n[topology]\nkind = \"contacts\"\npath = \"plan.csv\"\n[routing]\nstrategy = \"" + strategy + "\"\n"
				for i := range nodes {
					text += fmt.Sprintf("[[node]]\nid = \"n%d\"\n", i)
				}
				for a := range nodes {
					for b := range nodes {
						if start := rapid.IntRange(0, 9).Draw(t, "start"); a != b {
							text += fmt.Sprintf("[[traffic]]\nname = \"t%d-%d\"\nclass = \"c%d-%d\"\nfrom = \"n%d\"\nto = \"n%d\"\nstart = \"%ds\"\ncount = %d\narrivals = \"periodic\"\nrate = \"2/s\"\nstop = \"10s\"\n",
								a, b, a, b, a, b, start, rapid.IntRange(1, 12).Draw(t, "count"))
						}
					}
				}
				fsys := fstest.MapFS{"x.toml": {Data: []byte(text)}, "plan.csv": {Data: []byte(anyPlan(t, nodes) + "n0,n1,11s,12s,forward\n")}}
				s, err := load.File(fsys, "x.toml")
				if err != nil {
					t.Skip(err)
				}
				v := surveyed(t, s)
				result, err := run.Run(s, scenarios.Options{})
				require.NoError(t, err)
				for i := range s.Traffic {
					delivered := result.Metrics.Traffic.Classes[s.Traffic[i].Class].Delivered
					lost := v.Tallies[i].Disconnected + v.Tallies[i].Unreachable
					if strategy != "flood" || lost > 0 {
						require.Equal(t, lost > 0, delivered == 0, s.Traffic[i].Name)
					}
					apart += v.Tallies[i].Disconnected
					joined += 1 - lost
				}
			})
			assert.Positive(t, apart)
			assert.Positive(t, joined)
		})
	}
}
