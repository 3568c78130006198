package integration

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// Bad values of every kind: what stands after latency =, and the lines that it gets.
func TestBadLatencies(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{ normal = { mean = 20, stddev = "4ms" } }`:                            `link.latency.normal.mean = 20: has no unit; allowed: a duration such as "20ms"`,
		`{ normal = { mean = "20ms" } }`:                                        `link.latency.normal.stddev: is missing; allowed: a duration such as "20ms"`,
		`{ normal = { mean = "20ms", stddev = "4ms", max = "1s" } }`:            `link.latency.normal.max = "1s": is not a key; allowed: mean stddev min`,
		`{ normal = { mean = "25h", stddev = "4ms" } }`:                         `link.latency.normal.mean = "25h": is out of range; allowed: 0s … 24h`,
		`{ normal = { mean = "1ms", stdev = "4ms" } }`:                          "link.latency.normal.stdev = \"4ms\": is not a key (did you mean \"stddev\"?); allowed: mean stddev min",
		`{ lognormal = { median = "0s", sigma = 0.5 } }`:                        `link.latency.lognormal.median = "0s": is out of range; allowed: 1ns … 24h`,
		`{ lognormal = { median = "1ms", sigma = "0.5" } }`:                     `link.latency.lognormal.sigma = "0.5": is a string; allowed: a number such as 0.5`,
		`{ lognormal = { median = "1ms", sigma = 10.5 } }`:                      `link.latency.lognormal.sigma = 10.5: is out of range; allowed: 0 … 10`,
		`{ lognormal = { median = "1ms", sigma = 0.0000000001 } }`:              `link.latency.lognormal.sigma = 1e-10: is finer than 0.000000001; allowed: a number such as 0.5`,
		`{ lognormal = { median = "1ms", sigma = 1, min = "3s", max = "2s" } }`: `link.latency.lognormal.max = "2s": is below min; allowed: at least 3s`,
		`{ exponential = { } }`:                                                 `link.latency.exponential.mean: is missing; allowed: a duration such as "20ms"`,
		`{ exponential = "0s" }`:                                                `link.latency.exponential.mean = "0s": is out of range; allowed: 1ns … 24h`,
		`{ exponential = { mean = "1s", min = "3s", max = "2s" } }`:             `link.latency.exponential.max = "2s": is below min; allowed: at least 3s`,
		`{ pareto = { scale = "1ms", shape = 0.05 } }`:                          `link.latency.pareto.shape = 0.05: is out of range; allowed: 0.1 … 100`,
		`{ pareto = { scale = "1s", shape = 2, max = "1ms" } }`:                 `link.latency.pareto.max = "1ms": is below scale; allowed: at least 1s`,
		`{ weibull = { scale = "1s", shape = nan } }`:                           `link.latency.weibull.shape = nan: is not a finite number; allowed: a number such as 0.5`,
		`{ weibull = { scale = "1s", shape = 2, min = "2s", max = "1s" } }`:     `link.latency.weibull.max = "1s": is below min; allowed: at least 2s`,
		`{ uniform = { min = "0s", max = "1s" } }`:                              `link.latency = { uniform = { min = "0s", max = "1s" } }: must be at least "1ns" unless zero_latency = true`,
		`{ uniform = ["1s", "2s", "3s"] }`:                                      `link.latency.uniform = ["1s", "2s", "3s"]: has 3 values; allowed: min max`,
		`{ empirical = { file = 3 } }`:                                          `link.latency.empirical.file = 3: is an integer; allowed: a string`,
		`{ empirical = { } }`:                                                   `link.latency.empirical.file: is missing; allowed: a string`,
		`{ empirical = "no.csv" }`:                                              `link.latency.empirical.file = "no.csv": there is no such file`,
		`{ profile = { file = "no.csv", loop = 1 } }`:                           `link.latency.profile.loop = 1: is an integer; allowed: true or false`,
		`{ profile = { file = "no.csv" } }`:                                     `link.latency.profile.file = "no.csv": there is no such file`,
		`{ pareto = { scale = "1s", shape = 2 }, normal = 3 }`:                  `link.latency = {…}: specifies 2 kinds; allowed: one of ` + scenariotest.LatencyKinds,
		`{ }`:  `link.latency = {…}: specifies no kind; allowed: ` + scenariotest.LatencyKinds,
		`true`: `link.latency = true: is a boolean; allowed: a duration such as "20ms", or { KIND = … }, where KIND is one of ` + scenariotest.LatencyKinds,
	} {
		_, err := load.Bytes([]byte(scenariotest.Ring+"[link]\nlatency = "+text+"\n"), "x.toml")
		assert.EqualError(t, err, "x.toml:7: "+want, text)
	}
	const kindsOfSize = "uniform exponential empirical"
	for text, want := range map[string]string{
		`-1`:                       `traffic[0].size = -1: is out of range; allowed: 0 … 1073741824`,
		`"200"`:                    `traffic[0].size = "200": has no unit; units: B kB KB MB GB KiB MiB GiB`,
		`1.5`:                      `traffic[0].size = 1.5: is a float; allowed: a number of bytes, or a size such as "1kB", or { KIND = … }, where KIND is one of ` + kindsOfSize,
		`{ exponential = 0 }`:      `traffic[0].size.exponential.mean = 0: is out of range; allowed: 1 … 1073741824`,
		`{ uniform = [64] }`:       `traffic[0].size.uniform.max: is missing; allowed: a number of bytes, or a size such as "1kB"`,
		`{ uniform = [64, 63] }`:   `traffic[0].size.uniform.max = 63: is below min; allowed: at least 64`,
		`{ empirical = "no.csv" }`: `traffic[0].size.empirical.file = "no.csv": there is no such file`,
		`{ exponental = 500 }`:     `traffic[0].size = {…}: has the unknown kind "exponental" (did you mean "exponential"?); allowed: ` + kindsOfSize,
	} {
		_, err := load.Bytes([]byte(scenariotest.Ring+scenariotest.Messages+"rate = \"1/s\"\nsize = "+text+"\n"), "x.toml")
		assert.EqualError(t, err, "x.toml:9: "+want, text)
	}
}

// Subtables have lines of their own.
func TestBadLatencyInASubtable(t *testing.T) {
	t.Parallel()
	_, err := load.Bytes([]byte(scenariotest.Ring+"[link.latency.normal]\nmean = \"1ms\"\n\nstddev = 4\n"), "x.toml")
	assert.EqualError(t, err, `x.toml:9: link.latency.normal.stddev = 4: has no unit; allowed: a duration such as "20ms"`)
	_, err = load.Bytes([]byte(scenariotest.Ring), "x.toml", scenarios.WithSet(`link.latency={ pareto = { scale = "1ms" } }`))
	assert.EqualError(t, err, `--set: link.latency.pareto.shape: is missing; allowed: a number such as 0.5`)
}

func TestBadLatencyLiterals(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*schema.Scenario){
		`link.latency.normal.stddev = "-1ns": is out of range; allowed: 0s … 24h`: func(s *schema.Scenario) { s.Link.Latency = schema.Normal(1, -1) },
		`link.latency.pareto.shape = 0.05: is out of range; allowed: 0.1 … 100`:   func(s *schema.Scenario) { s.Link.Latency = schema.Pareto(1, schema.Num(0.05)) },
		`link.latency.uniform.max = "1ns": is below min; allowed: at least 2ns`:   func(s *schema.Scenario) { s.Link.Latency = schema.Uniform(2, 1) },
		`link.latency.empirical.file: is missing; allowed: a string`:              func(s *schema.Scenario) { s.Link.Latency = schema.Latency{Kind: schema.EmpiricalLatency{}} },
		`links[0].latency: is missing; allowed: a duration such as "20ms", or { KIND`: func(s *schema.Scenario) {
			s.Links = []schema.Links{{Between: []string{"n0", "n1"}, Latency: &schema.Latency{}}}
		},
		`traffic[0].size.exponential.mean: is missing; allowed: a number of bytes, or a size such as "1kB"`: func(s *schema.Scenario) {
			s.Traffic = []schema.Traffic{{Rate: schema.PerSecond, Size: schema.Size{Kind: schema.ExponentialSize{}}}}
		},
		`traffic[0].size = -1: is out of range; allowed: 0 … 1073741824`: func(s *schema.Scenario) {
			s.Traffic = []schema.Traffic{{Rate: schema.PerSecond, Size: schema.Bytes(-1)}}
		},
	} {
		s := &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.Ring{Nodes: 3}}}
		change(s)
		_, err := run.Validate(s)
		assert.ErrorContains(t, err, want)
	}
}

// What is wrong in a file is told with its own line.
func TestBadSampleFiles(t *testing.T) {
	t.Parallel()
	empirical, profile := scenariotest.Ring+"[link]\nlatency = { empirical = { file = \"f.csv\" } }\n", scenariotest.Ring+"[link]\nlatency = { profile = { file = \"f.csv\" } }\n"
	size := scenariotest.Ring + scenariotest.Messages + "rate = \"1/s\"\nsize = { empirical = \"f.csv\" }\n"
	for _, c := range []struct{ text, file, want string }{
		{empirical, "latency\n0s\n25h\n", "f.csv:2: latency = \"0s\": must be at least 1ns unless the same table has zero_latency = true\nf.csv:3: latency = \"25h\": is out of range; allowed: at most 24h"},
		{empirical, "latency,weight\n1ms,-1\n,2\n", "f.csv:2: weight = \"-1\": is out of range; allowed: 0 … 4294967296\nf.csv:3: latency: is missing"},
		{empirical, "latncy\n1ms\n", "f.csv:1: latncy: is not a column (did you mean \"latency\"?); allowed: latency,weight"},
		{empirical, "latency\n", `x.toml:7: link.latency.empirical.file = "f.csv": has no rows`},
		{empirical, "", `f.csv:1: is empty; allowed: a header with latency,weight`},
		{empirical, "latency,weight\n1ms,0\n", `x.toml:7: link.latency.empirical.file = "f.csv": empirical latency: the weights are all 0`},
		{profile, "time,latency\n1s,1ms\n", `f.csv:2: time = "1s": must be 0s in the first row`},
		{profile, "time,latency\n0s,1ms\n2s,2ms\n2s,3ms\n,4ms\n", "f.csv:4: time = \"2s\": must be later than the previous row\nf.csv:5: time: is missing"},
		{profile, "time,latency,loss\n0s,1ms,\n1s,,101%\n", "f.csv:2: loss: is required in the first row\nf.csv:3: loss = \"101%\": is above 100%; allowed: a percentage such as \"1.5%\""},
		{profile, "time,bandwidth\n0s,1Mbit/s\n1s,unlimited\n", `f.csv:3: bandwidth = "unlimited": can't be temporarily unlimited; allowed: a bandwidth such as "10Mbit/s"`},
		{profile, "time,loss\n", `x.toml:7: link.latency.profile.file = "f.csv": has no rows`},
		{profile, "time,loss\n0s,1%\n8761h,2%\n", `f.csv:3: time = "8761h": is out of range; allowed: at most 8760h`},
		{size, "size\n200\n-1\n1.5\n", "f.csv:3: size = \"-1\": is out of range; allowed: 0 … 1073741824\nf.csv:4: size = \"1.5\": is not an integer; allowed: 0 … 1073741824"},
		{size, "size,weight\n1,0\n", `x.toml:9: traffic[0].size.empirical.file = "f.csv": the weights are all 0`},
		{size, "size\n", `x.toml:9: traffic[0].size.empirical.file = "f.csv": has no rows`},
	} {
		_, err := load.Reader(scenariotest.Files("f.csv", c.file), strings.NewReader(c.text), "x.toml")
		assert.EqualError(t, err, c.want, c.file)
	}
	text := strings.Replace(strings.Replace(scenariotest.Ring, `"ring"`, `"file"`, 1), "nodes = 5", `path = "l.csv"`, 1)
	_, err := load.Reader(scenariotest.Files("l.csv", "source,target,latency\na,b,{ empirical = 'f.csv' }\n"), strings.NewReader(text), "x.toml")
	assert.EqualError(t, err, `l.csv:2: latency = "{ empirical = 'f.csv' }": refers to a file, which is allowed only in [link] and [[links]]`)
}

// Whatever names files takes them along: the scenario runs alone anywhere, to the
// same digest.
func TestSampleFilesAreEmbedded(t *testing.T) {
	t.Parallel()
	text := scenariotest.Ring + `[link]
latency = { empirical = { file = "latency.csv" } }
[[links]]
between = ["n0", "n1"]
latency = { profile = { file = "profile.csv", loop = true } }
[[traffic]]
rate = "20/s"
size = { empirical = "sizes.csv" }
`
	s, err := load.Reader(scenariotest.Files("latency.csv", "latency,weight\n1ms,3\n2ms,1\n", "profile.csv", "time,latency,loss,bandwidth\n0s,1ms,0%,1Mbit/s\n1s,5ms,50%,\n", "sizes.csv", "size\n10\n20\n"),
		strings.NewReader(text), "x.toml")
	require.NoError(t, err)
	first, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Positive(t, first.Metrics.Drops["loss"])
	whole, err := assemble.SelfContained(s)
	require.NoError(t, err)
	assert.Len(t, whole.Files, 3)
	alone, err := load.Reader(fstest.MapFS{}, strings.NewReader(string(whole.TOML())), "y.toml")
	require.NoError(t, err)
	again, err := run.Run(alone, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, first.Digest, again.Digest)
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	assert.Len(t, header.Files, 3)
}

// Expressions see plain values and the keys of kinds.
func TestLatenciesInExpressions(t *testing.T) {
	t.Parallel()
	_, err := load.Bytes([]byte(scenariotest.Ring+`[link]
latency = { lognormal = { median = "20ms", sigma = 0.5 } }
[[traffic]]
rate = "1/s"
[[traffic]]
rate = "1/s"
size = { uniform = [64, 1500] }
[[expect]]
at_end = "link.latency.lognormal.median == '20ms' && link.latency.lognormal.sigma == 0.5 && traffic.sent > 0"
`), "x.toml")
	require.NoError(t, err)
	_, err = load.Bytes([]byte(scenariotest.Ring+"[[expect]]\nat_end = \"link.latency == '1ms'\"\n"), "x.toml")
	require.NoError(t, err)
}

// Whatever a file of samples holds, it is refused line by line or it runs.
func FuzzSampleFiles(f *testing.F) {
	f.Add("latency,weight\n1ms,3\n2ms,0\n")
	f.Add("time,latency,loss,bandwidth\n0s,1ms,1%,1Mbit/s\n1s,,,2Mbit/s\n")
	f.Add("size,weight\n200,1\n1073741824,4294967296\n")
	var texts []string
	for _, kind := range []string{"latency = { empirical = \"f.csv\" }", "latency = { profile = { file = \"f.csv\", loop = true } }"} {
		texts = append(texts, scenariotest.Ring+"[link]\n"+kind+"\n"+scenariotest.Messages+"rate = \"1/s\"\ncount = 2\n")
	}
	texts = append(texts, scenariotest.Ring+scenariotest.Messages+"rate = \"1/s\"\ncount = 2\nsize = { empirical = \"f.csv\" }\n")
	f.Fuzz(func(t *testing.T, csv string) {
		for _, text := range texts {
			s, err := load.Reader(scenariotest.Files("f.csv", csv), strings.NewReader(text), "x.toml")
			if err != nil {
				var errs schema.Errors
				require.ErrorAs(t, err, &errs)
				continue
			}
			result, err := run.Run(s, scenarios.Options{})
			require.NoError(t, err)
			require.EqualValues(t, 10, result.Metrics.Traffic.Sent)
		}
	})
}
