package sweep

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/sim"
	"meshsim/verdict/expect"
)

// The journal has a line for each run, written when the run ends, so that nothing is lost
// when the process is killed. A line that is cut off, or of another release, stays in the
// file but is ignored: that run is done again. Lines of several processes may be mixed.

const journalName = "runs.jsonl"

// Run is the result of one run of a sweep.
type Run struct {
	Verdict string
	Digest  string
	Values  []expect.Value // in the order of the plan's metrics

	// cuts has the metrics whose values depend on how time without a path counts.
	// It is nil without formulas, and in the runs of older releases.
	cuts map[string]cutValues

	cutsTraffic bool    // see outage.Report.IsCutOff
	onlyFlow    *string // see the function onlyFlow

	bounded  []string // the metrics whose values unfinished work may still change, sorted
	gap      tally.Gap
	cutOff   int          // see tally.CutOffPairs
	ideal    bool         // some nodes had idealised routing
	idle     []string     // the faults that had no effect
	warnings []run.Notice // see withoutPlaces
	allowed  []string     // see Point.allowed; they have judged its warnings

	acted    []string       // see run.Result
	untested []run.Untested // likewise

	unmet     []string // the checks that kept the run from passing, the most serious first
	reproduce string   // the command that repeats the run
}

func (p *Plan) newRun(r *scenarios.Result) *Run {
	verdict := run.VerdictOfChecks(r) // a fault needs to act in only one run; see Results.Idle
	run := &Run{
		Verdict: verdict, Digest: r.Digest, Values: p.metrics.Values(&r.Metrics),
		bounded: p.metrics.Bounded(&r.Metrics), warnings: withoutPlaces(r.AllWarnings),
		cutOff: tally.CutOffPairs(r), ideal: r.IdealRouters > 0, idle: tally.IdleFaults(r),
		acted: r.Acted, untested: r.Untested, onlyFlow: onlyFlow(&r.Metrics.Traffic),
	}
	p.setTimes(run, r.Expectations)
	if verdict != scenarios.Passed {
		run.gap = tally.GapOf(r)
		run.unmet = unmetChecks(r)
	}
	if len(r.Formulas) > 0 {
		run.cuts = map[string]cutValues{}
	}
	for _, e := range r.Expectations {
		run.cutsTraffic = run.cutsTraffic || e.Outage != nil && e.Outage.IsCutOff
	}
	for i, reading := range r.Formulas {
		column := len(run.Values) - len(r.Formulas) + i
		if run.Values[column] = reading.Value; reading.Censored {
			run.bounded = append(run.bounded, p.metrics.Names[column])
		}
		with, hasWith := reading.WithCuts.(float64)
		without, hasWithout := reading.WithoutCuts.(float64)
		if hasWith && hasWithout && with != without {
			run.cuts[p.metrics.Names[column]] = cutValues{With: with, Without: without}
		}
	}
	slices.Sort(run.bounded)
	return run
}

func (r *Run) isBounded(metric string) bool {
	_, found := slices.BinarySearch(r.bounded, metric)
	return found
}

// runKey identifies a run, whatever plan it was made for.
type runKey struct {
	point string
	seed  sim.Seed
}

// journalHead begins what one process writes.
type journalHead struct {
	Release
	Metrics []string `json:"metrics"`
	transition
}

// journalLine is any line as it is read: a head or a run, perhaps of an older release.
type journalLine struct {
	journalHead
	runLine

	Warnings []run.Notice       `json:"warnings"`  // see warningsOf
	WithCuts map[string]float64 `json:"with_cuts"` // engine 17 stored this instead of Cuts
}

// runLine is a run as it is written.
type runLine struct {
	Point   string         `json:"point"`
	Seed    sim.Seed       `json:"seed"`
	Verdict string         `json:"verdict"`
	Digest  string         `json:"digest"`
	Values  []expect.Value `json:"values"`
	Bounded []string       `json:"bounded,omitempty"`
	Gap     tally.Gap      `json:"gap,omitzero"`
	CutOff  int            `json:"cut_off_pairs,omitempty"`
	Ideal   bool           `json:"ideal_routing,omitempty"`
	Idle    []string       `json:"idle_faults,omitempty"`
	Notices []run.Notice   `json:"notices,omitzero"`
	Allowed []string       `json:"allow_warnings,omitempty"`

	Cuts        map[string]cutValues `json:"cuts,omitzero"`
	CutsTraffic bool                 `json:"cuts_traffic,omitempty"`

	Acted    []string       `json:"acted,omitempty"`
	Untested []run.Untested `json:"untested,omitempty"`

	Unmet     []string `json:"unmet,omitempty"`
	Reproduce string   `json:"reproduce,omitempty"`
	OnlyFlow  *string  `json:"only_flow,omitempty"`
}

// readJournal returns the runs in a folder that the plan's release made and that have their own
// metrics. It also returns the keys of the runs that other releases made.
func readJournal(folder string, p *Plan) (runs map[runKey]*Run, foreign map[runKey]bool, err error) {
	h, err := readHistory(folder, p)
	allowed := map[string][]string{}
	for _, point := range p.Points {
		allowed[point.ID] = point.allowed
	}
	// An interrupted sweep may have left runs whose warnings another allow_warnings has judged.
	maps.DeleteFunc(h.runs, func(key runKey, r *Run) bool { return !slices.Equal(r.allowed, allowed[key.point]) })
	return h.runs, h.foreign, err
}

// readHistory is readJournal with the suspended runs.
func readHistory(folder string, p *Plan) (history, error) {
	h := history{runs: map[runKey]*Run{}, suspended: map[runKey]*Run{}, foreign: map[runKey]bool{}, hasCode: map[string]bool{}}
	f, err := os.Open(filepath.Join(folder, journalName))
	if errors.Is(err, fs.ErrNotExist) {
		return h, nil
	}
	if err != nil {
		return history{}, err
	}
	defer f.Close()
	release := p.release
	reader := newValueReader(p)
	in := bufio.NewReaderSize(f, 1<<16)
	for {
		text, err := in.ReadBytes('\n')
		var line journalLine
		d := json.NewDecoder(bytes.NewReader(text))
		d.UseNumber()
		switch {
		case d.Decode(&line) != nil: // cut off
		case line.Metrics != nil:
			release = line.Release
			reader.begin(line.Metrics)
			h.apply(line.transition)
		case release != p.release:
			h.foreign[runKey{line.Point, line.Seed}] = true
		default:
			if values, bounded := reader.read(&line); values != nil {
				line.migrateCuts(p.metrics.Names, values)
				h.add(runKey{line.Point, line.Seed}, &Run{
					Verdict: line.Verdict, Digest: line.Digest, Values: values, bounded: bounded, gap: line.Gap,
					cutOff: line.CutOff, ideal: line.Ideal, idle: line.Idle, cuts: line.Cuts, cutsTraffic: line.CutsTraffic,
					warnings: p.warningsOf(&line), unmet: line.Unmet, reproduce: storedCommand(line.Reproduce),
					acted: line.Acted, untested: line.Untested, allowed: line.Allowed, onlyFlow: line.OnlyFlow,
				})
			}
		}
		if err == io.EOF {
			return h, nil
		}
		if err != nil {
			return history{}, err
		}
	}
}

// migrateCuts fills Cuts for a run of engine 17, whose values never included time without a path.
func (line *journalLine) migrateCuts(metrics []string, values []expect.Value) {
	if line.WithCuts == nil {
		return
	}
	line.Cuts = map[string]cutValues{}
	for i, name := range metrics {
		with, hasWith := line.WithCuts[name]
		without, hasWithout := values[i].(float64)
		if hasWith && hasWithout {
			line.Cuts[name] = cutValues{With: with, Without: without}
		}
	}
}

// journal appends runs.
type journal struct {
	file    *os.File
	columns []int // of the recorded metrics in the values of a Run

	byColumn func(a, b string) int // orders the names of metrics
}

func openJournal(folder string, p *Plan, t transition) (*journal, error) {
	f, err := os.OpenFile(filepath.Join(folder, journalName), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o666)
	if err != nil {
		return nil, err
	}
	j := &journal{file: f, byColumn: func(a, b string) int { return p.column(a) - p.column(b) }}
	for _, name := range p.recorded {
		j.columns = append(j.columns, p.column(nameOf(name)))
	}
	if _, err = f.WriteString("\n"); err == nil { // ends a line that was cut off
		err = j.write(journalHead{p.release, p.recorded, t})
	}
	return j, err
}

func (j *journal) add(key runKey, r *Run) error {
	values := make([]expect.Value, len(j.columns))
	for i, column := range j.columns {
		values[i] = r.Values[column]
	}
	return j.write(runLine{
		Point: key.point, Seed: key.seed, Verdict: r.Verdict, Digest: r.Digest, Values: values,
		Bounded: slices.SortedFunc(slices.Values(r.bounded), j.byColumn), Gap: r.gap, CutOff: r.cutOff, Ideal: r.ideal, Idle: r.idle, Cuts: r.cuts, CutsTraffic: r.cutsTraffic,
		Notices: r.warnings, Unmet: r.unmet, Reproduce: r.reproduce, Acted: r.acted, Untested: r.untested,
		Allowed: r.allowed, OnlyFlow: r.onlyFlow,
	})
}

// write writes a line at once, so that lines of several processes don't mix.
func (j *journal) write(v any) error {
	line, err := json.Marshal(v)
	if err != nil {
		return err
	}
	_, err = j.file.Write(append(line, '\n'))
	return err
}

func (j *journal) close() error { return j.file.Close() }
