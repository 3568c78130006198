package campaign

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"meshsim/internal/cmdspec"
	"meshsim/internal/output/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

const shrunkEnding = ".min.fail.toml"

// Saver writes the results of Shrink to a folder, as NAME-SEED.min.fail.toml.
type Saver struct {
	Folder string
	From   string // describes the original
	Moved  string // set to the new path of another original's result, if that had the same name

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
	small := s.Scenario.Clone()
	record.Identity = s.found.ID.Store(s.Title())
	record.Original = w.From
	s.Attack.addTo(record)
	name := filepath.Base(run.FailurePath(w.Folder, small.Name, small.Seed, shrunkEnding, record))
	command := "explain " + name
	if cmdspec.Any((*schema.Scenario)(small)) {
		command += " --allow-exec"
	}
	small.Comment = []string{
		"The smallest failing scenario found by shrinking " + w.From + ": " + s.Title() + "." + s.notes(),
		fmt.Sprintf("Shrinking attempts: %d, successful: %d; %s.", s.Attempts, len(s.Kept), map[bool]string{true: "no further reduction was found", false: "stopped early, so shrink this file to resume"}[s.Done]),
		nextStep(record, command),
	}
	small.Record = record
	w.saved, w.record = s.Scenario, record
	before := w.path
	w.path = filepath.Join(w.Folder, name)
	if w.path != before {
		if err := w.moveOtherResult(); err != nil {
			return err
		}
	}
	if err := outfile.WriteRegular(w.path, small.TOML()); err != nil {
		return err
	}
	if before != "" && before != w.path {
		return os.Remove(before)
	}
	return nil
}

// moveOtherResult renames the file at w.path if it came from another original, since many shrink to seed 1.
func (w *Saver) moveOtherResult() error {
	if info, err := os.Lstat(w.path); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	old, err := os.ReadFile(w.path)
	if err != nil || schema.FailureRecord(old).Original == w.From {
		return err
	}
	w.Moved = fmt.Sprintf("%s-%06x%s", strings.TrimSuffix(w.path, shrunkEnding), sim.Hash(string(old))>>40, shrunkEnding)
	return os.Rename(w.path, w.Moved)
}

// notes returns sentences to append to the file's comment, or "".
func (s *Shrunk) notes() (text string) {
	if s.Repair != nil && s.Repair.NewLinks {
		text = " It has links that the original lacks."
	}
	if s.Caveat != "" {
		text += " Note: " + s.Caveat + "."
	}
	return text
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
