package sweep

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/schema"
	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
)

const planName = "plan.json"

// planFile is a plan as a folder keeps it.
type planFile struct {
	Sweep int `json:"sweep"` // version of this format
	Release
	Shard    shard.Shard      `json:"shard"`
	Scenario string           `json:"scenario"`
	TOML     string           `json:"scenario_toml"`
	Keys     []string         `json:"keys"`
	Points   []pointFile      `json:"points"`
	Seeds    string           `json:"seeds"`
	Stop     *schema.StopWhen `json:"stop_when"`
	Classes  []string         `json:"classes"`
	Flows    []string         `json:"flows,omitempty"`
	Metrics  []string         `json:"metrics"`
	Skipped  []Skipped        `json:"skipped,omitempty"`
	Map      *siteMap         `json:"map,omitempty"`

	Candidate string `json:"candidate,omitempty"`

	// Requested lists the metrics of --metric, for diff. Plans that differ only in them are the same.
	Requested []string `json:"requested,omitempty"`

	Warnings []string `json:"scenario_warnings,omitempty"`

	Several []source `json:"scenarios,omitempty"`

	Scope Scope `json:"each_failure,omitzero"`

	// Files lists the owners of a default folder. Plans that differ only in them are the same.
	Files []string `json:"files,omitempty"`
}

type pointFile struct {
	ID     string   `json:"id"`
	Values []string `json:"values"` // as TOML

	Allowed []string `json:"allow_warnings,omitempty"` // see Point.allowed
}

// planFormat is the version of planFile.
const planFormat = 1

// encode returns the text of the plan's file.
func (p *Plan) encode(part shard.Shard, requested, files []string) ([]byte, error) {
	part.Total = max(part.Total, 1)
	f := planFile{
		planFormat, p.release, part, p.Scenario, p.TOML, p.Keys, nil, p.Seeds.String(), p.Stop, p.Classes, p.Flows,
		p.recorded, p.Skipped, p.ground, p.candidate, requested, p.Warnings, p.several, p.scope, files,
	}
	for _, point := range p.Points {
		values := make([]string, len(point.Values))
		for i, v := range point.Values {
			values[i] = schema.FormatRaw(v)
		}
		f.Points = append(f.Points, pointFile{point.ID, values, point.allowed})
	}
	text, err := json.MarshalIndent(f, "", " ")
	return append(text, '\n'), err
}

// readPlan reads the plan file of a folder. If there is none, the error is fs.ErrNotExist.
func readPlan(folder string) (f planFile, text []byte, err error) {
	name := filepath.Join(folder, planName)
	if text, err = os.ReadFile(name); err == nil && (json.Unmarshal(text, &f) != nil || f.Sweep == 0) {
		err = fmt.Errorf("%s: is not a valid sweep plan", name)
	}
	return f, text, err
}

// loadPlan reads the plan of a folder. It can't run anything, but has all that tables need.
func loadPlan(folder string) (*Plan, shard.Shard, error) {
	name := filepath.Join(folder, planName)
	f, _, err := readPlan(folder)
	if err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%s: contains no sweep", folder)
		}
		return nil, shard.Shard{}, err
	}
	if f.Sweep != planFormat {
		return nil, f.Shard, fmt.Errorf("%s: has format %d, but this version reads format %d; merge it using %v, which wrote it", name, f.Sweep, planFormat, f.Release)
	}
	p := &Plan{Scenario: f.Scenario, TOML: f.TOML, Keys: f.Keys, Stop: f.Stop, Classes: f.Classes, Flows: f.Flows, Skipped: f.Skipped, release: f.Release, recorded: f.Metrics}
	p.candidate = f.Candidate
	p.requested = f.Requested
	p.Warnings = f.Warnings
	p.several = f.Several
	p.scope = f.Scope
	p.metrics = expect.NewTable(p.Classes, p.Flows...)
	p.reindex() // for definitionOf
	p.metrics.Include(func(name string, _ expect.Subject) bool { return p.definitionOf(name) == name })
	if f.Map != nil && f.Map.fits(len(f.Points)) {
		p.ground = f.Map
	}
	var used []string
	for _, recorded := range f.Metrics {
		if match := matchDefinition(recorded); match != nil {
			p.addFormula(match[1], match[2])
		} else if name, ok := strings.CutPrefix(recorded, onRequest); ok {
			p.addFormula(name, formulaOf(name))
		} else if metricdef.IsTook(recorded) {
			p.metrics.Names = append(p.metrics.Names, recorded)
		}
		used = append(used, nameOf(recorded))
	}
	p.reindex()
	if f.Stop != nil && !slices.Contains(used, f.Stop.Metric) {
		used = append(used, f.Stop.Metric)
	}
	if unknown := without(used, p.metrics.Names); len(unknown) > 0 {
		return nil, f.Shard, fmt.Errorf("%s: has metrics unknown to this version (%s); merge it using %v, which wrote it", name, strings.Join(unknown, ", "), f.Release)
	}
	if p.Seeds, err = schema.ParseSeedRange(f.Seeds); err != nil {
		return nil, f.Shard, fmt.Errorf("%s: seeds: %w", name, err)
	}
	for _, point := range f.Points {
		values := make([]any, len(point.Values))
		for i, v := range point.Values {
			values[i] = schema.ParseTOMLValue(v)
		}
		p.Points = append(p.Points, Point{Values: values, ID: point.ID, allowed: point.Allowed})
	}
	return p, f.Shard, nil
}

// without returns the names that are not among others.
func without(names, others []string) []string {
	index := indexOf(others)
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		_, found := index[name]
		return found
	})
}

// distinct returns the first occurrence of each name.
func distinct(names []string) (first []string) {
	index := indexOf(names)
	for i, name := range names {
		if index[name] == i {
			first = append(first, name)
		}
	}
	return first
}
