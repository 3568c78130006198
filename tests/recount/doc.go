// Package recount has only tests. They compute every metric of a result again, from the
// JSON Lines trace and the scenario's settings, and compare. Begin with TestMetrics.
//
// The evaluator follows docs/reference/metrics.md and docs/spec/verdicts.md. It shares no code
// with package observe, and counts naively on purpose. When you add or change a metric, write
// its part here from the documented definition, not from the implementation.
package recount
