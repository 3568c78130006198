package mapstarter

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
)

// Map says how a starter reads and routes its map. NewMap and Load set it, and Plan sets the rest.
type Map struct {
	Name    string
	File    string   // the map's path from the scenario's folder
	Assume  []string // as in --assume
	Allowed []string // the names of the map's own warnings
	Notes   []string // Plan adds to them
	Geo     bool     // missing latencies come from coordinates
	ETX     bool     // routes avoid lossy links

	settings []string         // the user's, as lines of TOML
	bare     *schema.Scenario // the result of Load, or nil
}

// NewMap describes a network file for a starter that will be stored in the file out, or printed if out is "".
func NewMap(network, out string, assume []string) Map {
	name := filepath.Base(cmp.Or(out, network))
	return Map{
		Name:   diagnostic.OneLine(strings.TrimSuffix(name, filepath.Ext(name))),
		File:   pathFrom(filepath.Dir(out), network),
		Assume: assume,
	}
}

// pathFrom returns the path of a file from a folder, so that the two can move together.
func pathFrom(folder, file string) string {
	folder, _ = filepath.Abs(folder) // without a working folder, the file couldn't have been read
	file, _ = filepath.Abs(file)
	relative, err := filepath.Rel(folder, file)
	if err != nil || !leadsTo(folder, relative, file) {
		return filepath.ToSlash(file)
	}
	return filepath.ToSlash(relative)
}

// leadsTo reports whether a relative path finds a file from within a folder. Behind a symbolic link, ".." leads elsewhere.
func leadsTo(folder, relative, file string) bool {
	resolved, err := filepath.EvalSymlinks(folder)
	if err != nil { // the folder doesn't exist yet, so it is no link
		return true
	}
	found, errFound := os.Stat(filepath.Join(resolved, relative))
	wanted, errWanted := os.Stat(file)
	return errFound == nil && errWanted == nil && os.SameFile(found, wanted)
}

// Load chooses how the starter reads and routes a map, and returns a scenario with only those choices.
// The starter accepts its warnings, except those about columns of numbers.
func (m *Map) Load(read *schema.Scenario, out string) (*schema.Scenario, error) {
	mesh, err := topology.New(read)
	if err != nil {
		return nil, err
	}
	hasCoordinates := func(n topology.MeshNode) bool { return n.Place.Kind == netmodel.OnEarth }
	m.Geo = len(mesh.MissingLatencies()) > 0 && slices.ContainsFunc(mesh.Nodes, hasCoordinates)
	bare := &schema.Scenario{
		Seed: 1, Duration: time.Minute, Link: schema.Link{Geo: m.Geo},
		Topology: schema.Topology{Kind: schema.LinkFile{Path: m.File, Assume: m.Assume}},
		Routing:  schema.Routing{Strategy: "link_state", MaxHops: 255},
	}
	m.ETX = NeedsETX(mesh)
	if m.ETX {
		bare.Routing.Metric = "etx"
	}
	s, err := load.Bytes(bare.TOML(), out, schema.WithSet(m.settings...))
	if err != nil {
		return nil, err
	}
	if !s.Routing.Learns() {
		return nil, errors.New("--set routing.strategy: a starter times the failover of link_state or distance_vector; " +
			"use scenario import for others")
	}
	m.bare = s
	if note := tally.DescribeUntimed(s); note != "" {
		m.Notes = append(m.Notes, note)
	}
	for _, w := range tally.Lints(s) {
		if !strings.HasPrefix(w.Kind, "scenario:routing.") { // those concern the duration, which is yet to be chosen
			m.Allowed = append(m.Allowed, w.Kind)
		}
	}
	onNumbers := WarningsOnNumbers(s)
	m.Allowed = slices.DeleteFunc(m.Allowed, func(name string) bool { return slices.Contains(onNumbers, name) })
	if len(m.Allowed) > 0 {
		const note = "allow_warnings accepts the topology file's warnings; if one shows a mistake, correct that file, and remove its name"
		m.Notes = append(m.Notes, note)
	}
	if len(onNumbers) > 0 {
		const note = "warnings about the map's numbers stay on, and fail --deny-warnings; " +
			"give each parallel link a name, and each column a known header with a unit, such as latency_ms, or comment to ignore it; " +
			"or add the warning's name to allow_warnings"
		m.Notes = append(m.Notes, note)
	}
	return s, nil
}

// WarningsOnNumbers returns the names of the warnings about the map's columns of numbers, which could decide a verdict.
func WarningsOnNumbers(s *schema.Scenario) (names []string) {
	numeric := slices.DeleteFunc(slices.Clone(validate.Warnings(s)), func(w diagnostic.Diagnostic) bool { return !w.OfNumbers })
	for _, w := range run.NoticesOf(s, numeric) {
		names = append(names, w.Kind)
	}
	return names
}

// WhyNotClean returns the first reason why a run is not a pass without warnings, or "" if it is one.
func WhyNotClean(r *scenarios.Result) string {
	for _, e := range r.Expectations {
		switch e.Verdict {
		case scenarios.Failed:
			return fmt.Sprintf("%q failed with %s", e.Name, e.Value)
		case scenarios.Vacuous:
			return fmt.Sprintf("%q proved nothing: %s", e.Name, cmp.Or(e.Note, e.Value))
		}
	}
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			return fmt.Sprintf("the invariant %s failed: %s", i.Name, i.Detail)
		}
	}
	if len(r.Untested) > 0 {
		return r.Untested[0].String()
	}
	if r.Verdict != scenarios.Passed {
		return cmp.Or(r.Stuck, "its verdict is "+r.Verdict)
	}
	for _, w := range r.AllWarnings {
		if !w.Allowed {
			return "it gets a warning: " + tally.Named(w).Text
		}
	}
	return ""
}
