// Package engines describes the earlier versions of the engine, whose files users have stored.
package engines

// Commits names, for each earlier engine, the last commit that can repeat its records.
// docs/spec/determinism.md says what changed after each of them.
var Commits = map[int64]string{1: "ed8857b", 2: "bb0481a", 3: "8253161", 4: "af0fe70e", 5: "3e9a8707", 6: "21b4bf4f", 7: "7b1116c4", 8: "7c0782ca"}

// RunsAsCurrent reports whether an engine runs every scenario as the current one does, provided that
// the scenario's files are still read alike.
func RunsAsCurrent(engine int64) bool { return engine >= 6 && engine <= 9 }

// OnlyFilesMayDiffer reports whether a record of such an engine embeds files, which may now be read
// differently. Equal nodes don't rule that out, because links have changed too.
func OnlyFilesMayDiffer(engine int64, files int) bool { return engine == 6 && files > 0 }

// PredatesCorrections reports whether an engine misread some files, such as contact tables and ETX values.
// Few records are affected, so unlike with OnlyFilesMayDiffer, a record is trusted unless a rerun differs.
func PredatesCorrections(engine int64) bool { return engine >= 6 && engine <= 8 }

// CouldCorruptCode reports whether such an engine could also corrupt the runs of custom code and programs.
func CouldCorruptCode(engine int64) bool { return engine == 6 || engine == 7 }
