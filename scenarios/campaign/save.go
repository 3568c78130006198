package campaign

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"meshsim/internal/cmdspec"
	"meshsim/internal/output/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Saver writes the results of Shrink to a folder, as NAME-SEED.min.fail.toml. SEED is that of the result,
// or that of the original if the file would otherwise replace a different result.
type Saver struct {
	Folder string
	From   string // describes the original

	path   string              // of the last file written
	saved  *scenarios.Scenario // the scenario in that file
	record *schema.Record      // and its record
}

// Save writes a shrunk scenario with a record of its run, so that it can be replayed,
// explained and shrunk further. It returns the path of the file. The record has no
// digest if stop, which is polled, ends that run, unless Keep has already recorded it.
func (w *Saver) Save(s *Shrunk, stop func() bool) (path string, err error) {
	record := recordRun(s.Scenario, s.Title(), delayed(stop, recordingTime))
	if record.Digest == "" && w.saved == s.Scenario {
		record = w.record
	}
	if err = w.write(s, record); err == nil {
		_, err = saveCompared(w.path, s.Scenario, s.Signature, stop)
	}
	return w.path, err
}

// Keep runs the smallest scenario so far and writes it, so that it can be replayed even if
// the process is killed.
func (w *Saver) Keep(s *Shrunk) error {
	return w.write(s, recordRun(s.Scenario, s.Title(), s.stop))
}

// write also removes the previous file if the seed in its name has changed.
func (w *Saver) write(s *Shrunk, record *schema.Record) error {
	record.Identity = s.found.ID.Store(s.Title())
	s.Attack.addTo(record)
	path, text := w.render(s, record, s.Scenario.Seed)
	if s.original != nil && path != w.path && holdsOtherText(path, text) { // many failures shrink to seed 1
		path, text = w.render(s, record, s.original.Seed)
	}
	w.saved, w.record = s.Scenario, record
	before := w.path
	w.path = path
	if err := outfile.WriteRegular(w.path, text); err != nil {
		return err
	}
	if before != "" && before != w.path {
		return os.Remove(before)
	}
	return nil
}

// render returns the path and the text of a file that is named after the seed.
func (w *Saver) render(s *Shrunk, record *schema.Record, seed sim.Seed) (path string, text []byte) {
	small := s.Scenario.Clone()
	path = run.FailurePath(w.Folder, small.Name, seed, ".min.fail.toml", record)
	command := "explain " + filepath.Base(path)
	if cmdspec.Any((*schema.Scenario)(small)) {
		command += " --allow-exec"
	}
	small.Comment = []string{
		fmt.Sprintf("The smallest failing scenario found by shrinking %s: %s.", w.From, s.Title()) + s.linksNote(),
		fmt.Sprintf("Shrinking attempts: %d, successful: %d; %s.", s.Attempts, len(s.Kept), map[bool]string{true: "no further reduction was found", false: "stopped early, so shrink this file to resume"}[s.Done]),
		nextStep(record, command),
	}
	small.Record = record
	return path, small.TOML()
}

func holdsOtherText(path string, text []byte) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // reading a pipe may never end
		return false
	}
	old, err := os.ReadFile(path)
	return err != nil || !bytes.Equal(old, text)
}

// linksNote returns a sentence to append to the file's comment, or "".
func (s *Shrunk) linksNote() string {
	if s.Repair == nil || !s.Repair.NewLinks {
		return ""
	}
	return " It has links that the original lacks."
}

// saveBrokenServer writes r.VacuousFile. Without the generated faults in it, the server's logs would be out of reach.
func (r *Report) saveBrokenServer(folder string, stop func() bool) error {
	s := r.brokenServer
	whole, err := s.SelfContained()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return err
	}
	whole.Record = recordRun(s, "", stop)
	path := run.FailurePath(folder, s.Name, s.Seed, ".vacuous.fail.toml", whole.Record)
	whole.Comment = []string{
		"A run that is vacuous, because a server never worked.",
		nextStep(whole.Record, "logs "+filepath.Base(path)+" --allow-exec"),
	}
	if err := outfile.WriteRegular(path, whole.TOML()); err != nil {
		return err
	}
	r.VacuousFile = path
	return nil
}
