// Package sweep runs a scenario at every point of a grid of settings, each with many
// seeds, and says what the settings change and how sure that is.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// Begin with NewPlan, which reads [sweep], and Sweep.Run, which can be killed at any
// moment and goes on where it was.
//
//	plan.go, point.go       the grid and its seeds
//	each.go                 keys that are varied over all nodes or links
//	sweep.go                runs what is missing, perhaps one shard of several
//	journal.go, folder.go   what a folder keeps of plan and runs
//	release.go              which meshsim made the runs
//	merge.go                shards to one sweep
//	metric.go, headline.go  how a metric is read from runs, and which ones were asked about
//	statistics.go, stop.go  means with their intervals, and when they are good enough
//	results.go, tables.go   the runs of all points, and their CSV and Parquet files
//	order.go                points ranked by a metric
//	compare.go              settings compared seed by seed
//	format.go, text.go      estimates and tables for people
//	chart.go, report.go     plots with error bars, and the page that has them all
//
// # The output folder
//
// runs.csv has one row per run, with its settings, seed, verdict, digest and every metric.
// summary.csv has one row per point and metric, with n, mean, stddev, min, p50, p95, max and the
// confidence interval, low to high. The interval lies within mean ± half_width. The pass rate is the
// metric "passed". The Parquet files hold the same tables with typed columns.
//
// The marks of the printed summary have these equivalents in CSV and JSON:
//
//	"*"              reliable is false
//	"no variance"    low and high are empty
//	"11 of 20 runs"  n is less than runs
//	"3 censored"     censored
//	"15 vacuous"     vacuous, mean_without_vacuous
//
// plan.json and runs.jsonl hold the state needed to resume. A folder belongs to one scenario name
// and, except on Windows, is locked while a sweep runs.
//
// A formula whose name ends in _ns is shown as a time, one in bytes as a size, and one in _ratio,
// except overhead_ratio, as a percentage. Maps are plots/METRIC.map.svg, and a numbered map for each
// further combination of the keys that don't move the node.
//
// --vary replaces the values of a key that [sweep] already varies. A varied key can't be given to --set.
//
// # Confidence intervals
//
// Pass rates and booleans use the Wilson interval. If only one or two runs have the rarer outcome (up
// to three, with over 50 runs), the affected limit is widened to the Poisson bound. Fewer than 8 runs
// use the Clopper–Pearson interval.
//
// Other metrics use Student's t interval, clipped to the metric's possible values. It is unreliable
// with fewer than 20 runs, or fewer than 25 × skewness² (Cochran's rule).
//
// Comparisons pair runs by seed. Booleans use the Bonett–Price interval, and a difference that is the
// same in every pair needs at least six pairs to count.
//
// stop_when is checked after 30 seeds, then whenever the count has grown by 10 seeds or by an eighth,
// whichever is greater. The number of workers doesn't affect the result.
//
// "go test ./scenarios/campaign/sweep -run Coverage -v" measures how often the 95 % interval contains
// the true mean:
//
//	pass rate, up to 1,000 seeds, worst true rate                at least 90.9 %
//	five synthetic metrics, with stop_when                       92.6–97.6 %
//	loss in one run of ten (testdata/rare.toml), with stop_when  93.5–94.4 %
//	the same, 20 seeds                                           86.8 %
//
// The first row is computed exactly. The others use 1,000 sweeps each. In the last two rows, those
// sweeps are resampled from 2,000 runs. In the last row, nearly all intervals are marked as unreliable
// or without variance.
//
// # The check of ordered ties
//
// To detect a bias from ordered ties, sweep, run --seeds and fuzz FILE rerun 6 seeds with random ties
// (ties.go). They compare the verdict and each metric that an expectation names. If any of these
// changes, they extend the comparison to 16 seeds. The condition for a warning depends on the runs
// with ordered ties:
//
//   - If every metric is constant across seeds, random ties must change the compared metric for any seed.
//   - If the compared metric is constant but others vary, they must change it for at least 4 of the 16 seeds.
//   - If the compared metric varies, they must shift its mean significantly (99.9 % interval), and by over
//     half its standard deviation.
//
// The extra runs don't affect any result. The check is skipped with -q, in shards other than 0, when
// ties is varied, and for failure files. It extends the time limit of fuzz --time by at most 25 %.
package sweep
