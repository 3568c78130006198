// Package metricdef has the table that gives each metric's title, subject, range, unit and good direction,
// and says whether it measures service.
// Vacuous verdicts, the warning about comparisons that are always true, and the order of a sweep's
// points follow from it. tests/verdicts checks each row against dead networks.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package metricdef
