package cli

import (
	"encoding/csv"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// column returns the numbers in a column of a CSV file.
func column(t *testing.T, file, name string) (numbers []float64) {
	rows, err := csv.NewReader(strings.NewReader(read(t, file))).ReadAll()
	require.NoError(t, err)
	require.Contains(t, rows[0], name)
	for _, row := range rows[1:] {
		v, err := strconv.ParseFloat(row[slices.Index(rows[0], name)], 64)
		require.NoError(t, err)
		numbers = append(numbers, v)
	}
	return numbers
}

func TestSweepFormulas(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "line.toml", brokenLine)
	sweep := func(folder string, more ...string) outcome {
		return meshsim(append([]string{"sweep", "line.toml", "--runs", "2", "--vary", "traffic[0].count=2,4", "-o", folder}, more...)...)
	}
	got := sweep("all", "--metric", "net = traffic.delivered - 2*traffic.sent", "--metric", "own_ratio=node('a').traffic.in_time('35ms')",
		"--metric", "planned=traffic[0].count * len(nodes)", "--metric", "none=1 / traffic.late", "--sort", "net:asc")
	require.Equal(t, 0, got.status, got.stderr)
	assert.Equal(t, []float64{-4, -4, -12, -12}, column(t, "all/runs.csv", "net"))
	assert.Equal(t, []float64{0, 0, 0, 0}, column(t, "all/runs.csv", "own_ratio"))
	assert.Equal(t, []float64{6, 6, 12, 12}, column(t, "all/runs.csv", "planned"))
	assert.Regexp(t, `(?s)^line: 4 runs over 2 combinations .* -12 \(no variance\).* -4 \(no variance\)`, got.stdout)
	assert.Contains(t, got.stdout, "–, 0 of 2 runs")
	assert.NotContains(t, got.stdout, "passed")
	assert.Contains(t, read(t, "all/plots/net.svg"), ">-10<")

	require.Equal(t, 0, sweep("all", "--metric", "net=traffic.sent").status)
	assert.Equal(t, []float64{4, 4, 8, 8}, column(t, "all/runs.csv", "net"), "a changed formula is not read from the journal")
	assert.NoFileExists(t, "all/plots/planned.svg")
	for _, part := range []string{"0", "1"} {
		require.Equal(t, 0, sweep("part"+part, "--shard", part+"/2", "--metric", "net=traffic.sent").status)
	}
	require.Equal(t, 0, meshsim("sweep", "merge", "part0", "part1", "-o", "merged", "--metric", "net=traffic.sent").status)
	assert.Equal(t, read(t, "all/runs.csv"), read(t, "merged/runs.csv"))
	assert.Contains(t, meshsim("sweep", "merge", "part0", "part1", "-o", "merged", "--metric", "x=1").stderr, "did not record this formula")

	for text, want := range map[string]string{
		"x=traffic.sent > 1": "a formula must be a number", "traffic.sent/2": "use NAME=FORMULA", "seed=1": "already in use",
		"x=envelope.hops * 1.0": "only in expectations", "delivery_ratio": `"traffic.delivery_ratio"`, "delivry_ratio": `"traffic.delivery_ratio"`,
	} {
		got := sweep("bad", "--metric", text)
		assert.Equal(t, 2, got.status, text)
		assert.Contains(t, got.stderr, want, text)
	}
	assert.NoDirExists(t, "bad")
}

func TestChartsHaveRoundTicks(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	got := meshsim("sweep", "line.toml", "--runs", "1", "-o", "out", "--set", "fault=[]", "--set", "duration=3h",
		"--vary", "links[1].latency=1min,70min", "--metric", "traffic.latency_ns.mean")
	require.Equal(t, 0, got.status, got.stderr)
	for _, text := range []string{">Mean latency (min)<", ">0<", ">20<", ">80<"} {
		assert.Contains(t, read(t, "out/plots/traffic.latency_ns.mean.svg"), text)
	}
	assert.Contains(t, got.stdout, "1h10m0s")
}

// A relay joins two villages only from the site between them.
const villages = `version = 5
name = "villages"
duration = "5s"
topology = { kind = "field", range = "1km" }
node = [{ id = "west", lat = 0.5, lon = 9 }, { id = "east", lat = 0.5, lon = 9.016, kind = "router" }, { id = "mast", lat = 1, lon = 9 }]
traffic = [{ from = "west", to = "east", rate = "5/s", stop = "4s" }]
`

func TestSitesKeepTheirOtherColumns(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "villages.toml", villages+"radio.preset = 'short_fast'\n")
	write(t, "sites.csv", "name,lat,lon,Antenna gain (dBi)\npole,0.508,9.008,0\ntower,0.508,9.008,12\n")
	got := meshsim("sweep", "villages.toml", "--sites", "mast=sites.csv", "--runs", "1", "-o", "out", "--set", "traffic[0].rate=1/s")
	require.Equal(t, 0, got.status, got.stderr)
	delivered := column(t, "out/runs.csv", "traffic.delivered")
	assert.Zero(t, delivered[0], "both villages are out of the pole's range")
	assert.Positive(t, delivered[1])
}

func TestSitesAreRankedAgainstABaseline(t *testing.T) {
	testsize.FullOnly(t)
	for _, text := range []string{villages, strings.Replace(villages, `, { id = "mast", lat = 1, lon = 9 }`, "", 1)} {
		scenario(t, "villages.toml", text)
		write(t, "sites.csv", "name,lat,lon\nhill,0.5,9.008\nbarn,0.52,9.008\nsilo,0.501,9.008\n")
		const sweep = "sweep villages.toml --sites mast=sites.csv --runs 1 "
		const metrics = " --metric traffic.sent --metric traffic.delivery_ratio"
		run := func(line string) string { return meshsim(strings.Fields(line + metrics)...).stdout }
		const ranked = `hill .*100.%.*\n +silo .*\n +barn .*\n\n.*\n +without mast .* 0.%`
		assert.Regexp(t, ranked, run(sweep+"-o out"))
		assert.Regexp(t, `(?s)barn.*hill.*silo.*"baseline".*without mast`, run(sweep+"-o out --json"))
		assert.Equal(t, []float64{0, 1, 1}, column(t, "out/runs.csv", "traffic.delivery_ratio"))
		for _, flat := range []string{"traffic.sent.svg", "traffic.sent.map.svg"} {
			assert.NotContains(t, read(t, "out/report.html"), read(t, "out/plots/"+flat))
		}
		run(sweep + "-o a --shard 0/2")
		run(sweep + "-o b --shard 1/2")
		assert.Regexp(t, ranked, run("sweep merge a b -o merged"))
	}
}

func TestSweepMaps(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "villages.toml", villages)
	write(t, "sites.csv", "name,lat,lon\n<b>hill,0.5,9.008\nbarn,0.52,9.008\nunknown,,\n")
	got := meshsim("sweep", "villages.toml", "--sites", "mast=sites.csv", "--runs", "1", "-o", "out", "--shard", "0/1")
	require.Equal(t, 0, got.status, got.stderr)
	assert.Contains(t, got.stderr, "sites.csv:4: warning")
	assert.Equal(t, []float64{1, 0}, column(t, "out/runs.csv", "traffic.delivery_ratio"))
	svg := read(t, "out/plots/traffic.delivery_ratio.map.svg")
	for _, text := range []string{">&lt;b&gt;hill 100 %<", ">barn 0 %<", "north is up", ">router<", "candidate site: 0 % to 100 %"} {
		assert.Contains(t, svg, text)
	}
	assert.Contains(t, read(t, "out/report.html"), svg)
	require.Equal(t, 0, meshsim("sweep", "merge", "out", "-o", "merged").status)
	assert.Equal(t, svg, read(t, "merged/plots/traffic.delivery_ratio.map.svg"))

	grid := meshsim("sweep", "villages.toml", "--vary", "node[2].lat=0.5,0.52", "--vary", "node[2].lon=9.008,9.03", "--runs", "1", "-o", "out")
	require.Equal(t, 0, grid.status, grid.stderr)
	assert.Equal(t, 3, strings.Count(read(t, "out/plots/traffic.delivery_ratio.map.svg"), ">0 %<"))
	require.Equal(t, 0, meshsim("sweep", "villages.toml", "--runs", "1", "-o", "out").status)
	assert.NoFileExists(t, "out/plots/traffic.delivery_ratio.map.svg", "a map of another grid would mislead")
}

func TestSuggestionsOnMaps(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "sites.csv", "name,lat,lon\n\"a\"\"<\",0.5,179.98\nb,0.5,179.99\nc,0.5,-179.995\nd,0.5,-179.9\n")
	write(t, "links.csv", "source,target,latency (ms)\n\"a\"\"<\",b,1\nb,c,2\nc,d,3\n")
	topology := func(more ...string) outcome {
		return meshsim(append([]string{"topology", "sites.csv", "links.csv", "--suggest", "1"}, more...)...)
	}
	assert.Regexp(t, `1\. a"<–d, 13.3\d+ km: 0 pairs.*\n +or a"<–c, 2.7\d+ km`, topology().stdout)
	assert.Contains(t, topology("--max-length", "5km", "-o", "plan.svg").stdout, `1. a"<–c`)
	assert.Regexp(t, `(?s)about \d k?m, north is up.*proposed: a&(quot|#34);&lt;–c, 2.78 km`, read(t, "plan.svg"))
	assert.Contains(t, topology("--max-length", "1km").stdout, "no further link of up to 1 km")
	assert.Contains(t, topology("-o", "plan.png").stderr, "rsvg-convert")

	require.Equal(t, 0, topology("-o", "plan.geojson").status)
	var collection struct {
		Features []struct{ Geometry, Properties map[string]any }
	}
	require.NoError(t, json.Unmarshal([]byte(read(t, "plan.geojson")), &collection))
	features := collection.Features
	require.Len(t, features, 8)
	assert.Equal(t, []any{179.98, 0.5}, features[0].Geometry["coordinates"])
	assert.Subset(t, features[0].Properties, map[string]any{"id": `a"<`, "degree": 1.0, "cut_point": false})
	assert.Equal(t, "MultiLineString", features[5].Geometry["type"], "b–c crosses the antimeridian")
	assert.Subset(t, features[5].Properties, map[string]any{"latency_ms": 2.0, "bridge": true, "routes": 8.0, "length_km": 1.668})
	assert.Equal(t, true, features[7].Properties["proposed"])
	assert.Contains(t, meshsim("topology", "plan.geojson", "-q").stdout, "4 nodes, 3 links", "a proposal is no link")
	assert.Contains(t, meshsim("topology", "three-nodes", "-o", "x.geojson").stderr, "needs nodes with lat and lon")
	assert.Contains(t, meshsim("topology", "three-nodes", "--suggest", "1", "--max-length", "1km").stderr, "needs nodes with lat and lon")
}

func TestSmallTraps(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	assert.Contains(t, meshsim("run", "line.toml", "--seeds", "10").stderr, "--seeds 10 runs one seed")
	many := meshsim("run", "line.toml", "--runs", "3", "--set", "link.loss=20%").stdout
	assert.Contains(t, many, "line: 3 runs, seeds 1..3")
	assert.Contains(t, many, "it needs about 20 seeds")
	assert.Contains(t, meshsim("new").stderr, `did you mean "scenario new"?`)
	for text, want := range map[string]float64{"5min": 300, "4\u00a0h\u00a044\u00a0min\u00a021\u00a0s": 17061, "2d1h": 176400} {
		got := meshsim("run", "line.toml", "--json", "--set", "duration="+text, "--set", `expect=[{at_end="duration == '`+text+`'"}]`)
		require.Equal(t, 0, got.status, got.stderr)
		assert.Equal(t, want*1e9, document(t, got.stdout)["sim_ns"], text)
	}
	t.Setenv("MESHSIM_RUNS", "3")
	assert.Contains(t, meshsim("run", "line.toml").stdout, "seed 1, digest")
}

func TestInspectListsCarriedMessages(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	got := meshsim("inspect", "line.toml", "--set", "routing.strategy=epidemic", "--at", "5s", "--node", "b")
	assert.Contains(t, got.stdout, "carries t1/3 from a to c", got.stderr)
}
