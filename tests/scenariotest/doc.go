// Package scenariotest holds what the tests of several packages share: short scenarios to build
// on (texts.go), loading and running them in one call (parse.go, load.go), and
// recording events (sinks.go).
package scenariotest
