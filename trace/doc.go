// Package trace records a run as one ordered stream of events, and derives from that stream
// the run's digest, metrics, invariant checks and trace files.
//
// A simulation passes each Event to a Recorder. The Recorder numbers it and hands it to the
// Digest, the Observers (ledger, metrics and invariant checkers) and any further sinks,
// always in that order. A Writer is a sink that saves the events as JSON lines or in a
// binary format. A Reader yields them again, and Diff finds the first difference between
// two runs.
//
// Two tables define the events. The table of kinds (kinds.go) lists the fields of each
// Kind. The table of fields (fields.go) gives each field's key, type, member of Payload and
// description. The digest, the encoders, the decoders and the reference follow both tables.
//
// The following must hold:
//
//   - Sinks only observe. They cannot change the run, and they work alike on a live run
//     and on a trace file. A file lacks only Flow.File and the facts passed to WithMetrics.
//   - An event and its slices are valid only during the call that receives them, so that
//     recording needs no allocation. Use Event.Clone to keep one.
//   - The bytes of an event's record, documented at Digest, change only together with
//     RecordVersion.
//   - The fast paths for envelope events produce the same bytes as the tables.
//
// # Design decisions
//
//   - The digest is XXH3-128 over a binary encoding. It is computed in every run and needn't resist
//     attackers, so speed matters most. The encoding makes it independent of JSON formatting.
//   - The JSON encoder is custom. It doesn't allocate, and library updates can't change its output.
//   - Traces are compressed with klauspost/compress. It is pure Go, so a given version writes the
//     same bytes everywhere.
//
// # Extending the package
//
// Finish each of these recipes with the common steps of docs/dev/extending.md. Raise [FormatVersion]
// only if an older reader would misread the trace.
//
// For an event kind, append the constant before kindCount in kinds.go. Never renumber the kinds, because
// digests contain the numbers. Add rows to kinds and kind_docs.go, and format the event in text.go. For
// an envelope event, make sure that OfEnvelope, which tests a range of constants, includes the new kind.
//
// For an event field:
//
//  1. In fields.go, add a member to [Payload] and a row to the table.
//  2. List the field in its kind's row in kinds.go. To keep digests unchanged, put it last and make it
//     optional, with a marker that the kind doesn't use yet. Otherwise raise [RecordVersion].
//  3. For an envelope event, extend digest_envelope.go, and fitsEntry in batch.go.
//  4. Set the member where the event is emitted. Extend the tests' mutations and referenceRecord.
//
// Other tools parse drop reasons, so reuse one if it fits. Otherwise:
//
//  1. Append a constant and a row to reasons in reason.go. Metrics, expectations, reports and the
//     reference follow that row, and TestEveryReasonHasARow checks it.
//  2. Set general to the cause that includes the reason in the released type [Losses], which can't grow.
//     All output still shows the reason by its own name. If a node drops the packet before its protocols
//     see it, use the stage beforeProtocols.
//  3. Optionally set subject, which keeps the reason out of other scenarios' sweeps. A new subject needs a
//     constant in scenarios/expect/chances.go and a row in internal/validate/subjects.go.
//  4. Drop the packet with that reason. A link's reason also needs an outcome in netmodel/outcome.go,
//     mapped by reasons in scenarios/world/transmit.go.
//  5. Count it in tests/recount, which recomputes the metrics from traces.
//
// For an invariant, write a [Checker], like loop_free.go, and describe it in [InvariantDocs]. Enable it in
// record in scenarios/world/world.go. Test one event stream that violates it and one that nearly does.
package trace
