// Package trace defines the events of a run, their digest and trace files, and the types of metrics and checks.
//
//   - An [Event] has a [Kind], a time, a node and a [Payload]. [Describe] formats it as a line of text.
//   - [NewCheck], [NewEventCheck] and [NewEndCheck] create invariants for NewChecks in
//     [meshsim/scenarios.Options].
//   - A [Sink] in Options.Sinks receives the events as they happen.
//   - [Summary] holds the metrics of a result.
//   - [NewReader] reads a trace file, and [Diff] finds the first difference between two traces.
//
// # Recording
//
// Package [meshsim/trace/observe] numbers each event of a simulation, and hands it to the [Digest], to its own
// metrics and invariants, and to any further sinks. A [Writer] is a sink that saves the events as JSON lines
// or in a binary format.
//
// The following must hold:
//
//   - Sinks only observe. They cannot change the run, and they work alike on a live run
//     and on a trace file. A file lacks only Flow.File and the facts passed to WithMetrics.
//   - For built-in sinks, an event and its slices are valid only during the call that receives them, so that
//     recording needs no allocation. Use Event.Clone to keep one.
//   - The bytes of an event's record, documented at Digest, change only together with
//     RecordVersion.
//   - The fast paths for envelope events produce the same bytes as the tables of kinds and fields.
//
// # Design decisions
//
//   - The digest is XXH3-128 over a binary encoding. It is computed in every run and needn't resist
//     attackers, so speed matters most. The encoding makes it independent of JSON formatting.
//   - The JSON encoder is custom. It doesn't allocate, and library updates can't change its output.
//   - Traces are compressed with klauspost/compress. It is pure Go, so a given version writes the
//     same bytes everywhere.
//
// docs/dev/extending.md says how to add an event, a drop reason, an invariant or a metric.
//
// # Files
//
// Start with event.go. Two tables define the events. The table of kinds (kinds.go) lists the fields of each
// Kind. The table of fields (fields.go) gives each field's key, type, member of Payload and
// description. The digest, the encoders, the decoders and the reference follow both tables.
//
// The packages below this one read events: observe computes the metrics, delivery follows messages,
// analysis finds causes, and export writes tables and captures.
package trace
