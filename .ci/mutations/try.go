package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"meshsim/.ci/mutations/protocol"
)

const (
	drawnRuns       = 100       // the runs whose digests decide whether a mutation is eligible have seeds 1 to drawnRuns
	seedsOfCampaign = 1_000_000 // a campaign starts at --seed times this, so it shares none of those runs
)

// judge is the program in ./judge, built with a batch of mutations.
type judge struct {
	program  string
	batch    []*mutation
	baseline protocol.Answer
}

// build builds a command with a batch of mutations, and returns its path.
func (b *benchmark) build(command string, batch []*mutation) (string, error) {
	replaced := map[string]string{}
	for file, text := range instrument(batch) {
		path := filepath.Join(b.dir, fmt.Sprintf("%d.go", len(replaced)))
		replaced[filepath.Join(b.root, file)] = path
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(b.dir, "overlay.json")
	if err := os.WriteFile(overlay, list, 0o666); err != nil {
		return "", err
	}
	program := filepath.Join(b.dir, "program")
	build := exec.Command("go", "build", "-p", fmt.Sprint(b.workers), "-ldflags=-s -w", "-overlay", overlay, "-o", program, command)
	build.Dir, build.Env = b.root, append(os.Environ(), "GOGC=400")
	if text, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s%w", text, err)
	}
	return program, nil
}

// newJudge builds the judge, and records the drawn runs with all mutations off.
func (b *benchmark) newJudge(batch []*mutation) (*judge, error) {
	program, err := b.build("./.ci/mutations/judge", batch)
	if err != nil {
		return nil, err
	}
	j := &judge{program: program, batch: batch}
	if j.baseline, err = j.ask(nil, 5*time.Minute, protocol.Request{Record: drawnRuns}); err != nil {
		return nil, fmt.Errorf("without a mutation: %w", err)
	}
	return j, nil
}

// number returns the value of $MUTATION that turns a mutation on: 0 for nil.
func (j *judge) number(m *mutation) int { return slices.Index(j.batch, m) + 1 }

// runsThrough returns the drawn runs that execute the site of a mutation. It can't change any other.
func (j *judge) runsThrough(m *mutation) (runs []protocol.Run) {
	n := j.number(m)
	for _, r := range j.baseline.Recorded {
		if slices.Contains(r.Reached, n) {
			runs = append(runs, protocol.Run{Seed: r.Seed, Digest: r.Digest})
		}
	}
	return runs
}

func (j *judge) reaches(m *mutation) bool { return j.runsThrough(m) != nil }

// ask runs the judge on one core, with limits for its CPU time and its memory.
func (j *judge) ask(m *mutation, limit time.Duration, r protocol.Request) (a protocol.Answer, err error) {
	request, err := json.Marshal(r)
	if err != nil {
		return a, err
	}
	c := exec.Command("sh", "-c", fmt.Sprintf(`ulimit -t %d && ulimit -v %d && exec "$0"`, int(limit.Seconds()), 4<<20), j.program)
	c.Env = append(os.Environ(), "GOMAXPROCS=1", fmt.Sprint("MUTATION=", j.number(m)))
	var stderr strings.Builder
	c.Stdin, c.Stderr = bytes.NewReader(request), &stderr
	answer, err := c.Output()
	if err != nil {
		if c.ProcessState != nil {
			a.CPU = c.ProcessState.UserTime() + c.ProcessState.SystemTime()
		}
		message, _, _ := strings.Cut(stderr.String(), "\n")
		return a, fmt.Errorf("%w %s", err, message)
	}
	err = json.Unmarshal(answer, &a)
	return a, err
}

// try checks that a mutation changes a drawn run, and lets a campaign look for it. A campaign that
// doesn't end has found nothing, and neither has one whose failure needs no mutation.
func (b *benchmark) try(j *judge, m *mutation) *result {
	r := &result{ID: m.id(), File: m.file, Line: m.line, Function: m.function, Kind: m.kind, Old: m.old, New: m.new}
	ask := func(m *mutation, limit time.Duration, request protocol.Request) (protocol.Answer, error) {
		a, err := j.ask(m, limit, request)
		r.cpu += a.CPU
		return a, err
	}
	if !j.reaches(m) {
		r.Verdict, r.Detail = noEffect, "no drawn run executes it"
		return r
	}
	a, err := ask(m, 2*j.baseline.CPU+2*time.Second, protocol.Request{Compare: j.runsThrough(m)})
	switch {
	case err != nil:
		r.Verdict, r.Detail = crashed, fmt.Sprint("a drawn run did not end by itself: ", err)
		return r
	case !a.Differs:
		r.Verdict = noEffect
		return r
	case a.Signature == "":
		a, err = ask(m, b.cpu+30*time.Second, protocol.Request{Seed: seedsOfCampaign * b.seed, Runs: b.runs, CPU: b.cpu})
	}
	r.Verdict, r.Signature, r.Detail, r.Seed, r.Runs = missed, a.Signature, a.Detail, a.Seed, a.Runs
	if err != nil {
		r.Detail = fmt.Sprint("the campaign did not end by itself: ", err)
	}
	if r.Signature == "" {
		return r
	}
	if r.Runs > 0 {
		if a, err := ask(nil, 2*time.Minute, protocol.Request{Seed: r.Seed, Runs: 1, CPU: time.Minute}); err != nil || a.Signature != "" || a.Runs != 1 {
			r.Signature, r.Detail = "", fmt.Sprintf("seed %d does not pass without the mutation either: %s", r.Seed, r.Detail)
			return r
		}
	}
	if r.Verdict = found; strings.HasPrefix(r.Signature, "crash") {
		r.Verdict = crashed
	}
	return r
}
