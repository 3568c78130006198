package edit

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/layout"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// This file decides what the files of an import hold, and reads them.

// input is a file to import.
type input struct {
	name      string
	extension string // that gives its format
	data      []byte
	text      string

	contents   netfile.Contents
	listsNodes bool // beside a file of links, it gives the sites, even without positions
	activity   bool // it is SUMO's activity file

	bareNumbers bool // it begins with a row of numbers, and the user hasn't named the columns
}

// embedded returns the name under which a scenario reads the file.
func (in *input) embedded() string {
	if name := filepath.ToSlash(in.name); netfile.Extension(name) == "."+in.extension || in.extension == "" {
		return name
	}
	return in.name + "." + in.extension
}

var rowOfNumbers = regexp.MustCompile(`^\s*-?\d[-+\d.eE,;|\s]*$`)

// classify unpacks and decodes the file, and guesses its contents.
func (in *input) classify(words []string, isOnlyFile bool) (err error) {
	if in.data, err = topology.Gunzip(in.data); err != nil {
		return schema.Errors{{File: in.name, Message: err.Error()}}
	}
	if in.text, err = topology.TextOf(in.data, in.embedded(), words, isOnlyFile); err != nil {
		problems, _ := errors.AsType[schema.Errors](err)
		return schema.Errors(renamed(problems, in.embedded(), in.name))
	}
	assume := topology.AssumptionsAbout(words, in.embedded())
	format, _ := netfile.FormatOf(in.extension)
	in.listsNodes = !isOnlyFile && netfile.ListsNodes(format, in.text, assume)
	head := in.text[:min(len(in.text), 1<<12)]
	in.contents, in.activity = netfile.ContentsOf(format, in.text, assume), netfile.IsActivity(head)
	in.bareNumbers = len(assume.Columns) == 0 && rowOfNumbers.MatchString(topology.FirstLine(head))
	return nil
}

// importFiles makes the scenario of some files. One file may be readable both as links and as positions or
// movement. It is links unless the user gives a range.
func importFiles(files []input, options []schema.Option) (*schema.Scenario, error) {
	for i := range files {
		if err := files[i].classify(schema.Assumed(options), len(files) == 1); err != nil {
			return nil, err
		}
	}
	rank := func(in input) int { // links, tracks, sites, activity
		if in.listsNodes && in.contents == netfile.OtherContents {
			return 2
		}
		return map[netfile.Contents]int{netfile.Movement: 1, netfile.Positions: 2}[in.contents] + map[bool]int{true: 3}[in.activity]
	}
	slices.SortStableFunc(files, func(a, b input) int { return cmp.Compare(rank(a), rank(b)) })
	settings, err := importSettings(options)
	if err != nil {
		return nil, err
	}
	first := &files[0]
	_, known := netfile.FormatOf(first.extension)
	_, ranged := rangeOf(options)
	located := first.contents != netfile.OtherContents
	if known && !(located && (ranged || len(files) > 1)) {
		needsPositions := ranged && overridden(options, "topology", "kind") == nil
		if needsPositions && first.bareNumbers {
			return nil, schema.Errors{{File: first.name, Message: "has no header, and topology.range needs positions; " +
				"name the columns with --assume columns=node,time,x,y, columns=time,node,x,y or columns=name,x,y"}}
		}
		g, notes, err := readLinks(files, settings, options)
		if err == nil && needsPositions {
			return nil, schema.Errors{{File: first.name, Message: "was read as links, but topology.range needs positions; " +
				"add the header name,x,y or time,node,x,y, or name the columns with --assume columns=…"}}
		}
		if err == nil {
			return importLinks(g, first.name, notes, options)
		}
		if !located {
			return nil, err
		}
	}
	if located {
		return importField(files, settings, options)
	}
	unknown := "has no known file extension; allowed: " + topology.NetworkExtensions
	if topology.IsContactPlan(first.text) {
		unknown += "; it " + topology.ContactPlanHint
	}
	return nil, schema.Errors{{File: first.name, Message: cmp.Or(netfile.Unsupported(first.text), unknown)}}
}

// scenarioWith returns a scenario that embeds some files, and has the user's assumptions about them.
func scenarioWith(files []input, kind schema.TopologyKind, options []schema.Option) *schema.Scenario {
	s := &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: kind}, Assume: schema.Assumed(options)}
	s.Origin().Set = map[string]schema.SetValue{"assume": {}} // they come from the flag
	allowed, _ := overrides(options)["allow_warnings"].([]any)
	for _, name := range allowed {
		s.AllowWarnings = append(s.AllowWarnings, fmt.Sprint(name))
	}
	for _, in := range files {
		s.Embed(in.embedded(), in.data)
	}
	return s
}

// resultOf returns the warnings or errors of reading some files, under the names that the user gave them.
func resultOf(s *schema.Scenario, r *schema.Report, files []input) (notes []diagnostic.Diagnostic, err error) {
	topology.CheckAssumptions(s, r)
	notes, err = r.Result()
	var problems schema.Errors
	errors.As(err, &problems)
	for _, in := range files {
		notes, problems = renamed(notes, in.embedded(), in.name), renamed(problems, in.embedded(), in.name)
	}
	if err != nil {
		return nil, problems
	}
	return notes, nil
}

// readLinks reads a network file and perhaps its sites, and returns their graph and warnings.
func readLinks(files []input, settings *schema.Scenario, options []schema.Option) (*topology.Builder, []diagnostic.Diagnostic, error) {
	kind := schema.LinkFile{Path: files[0].embedded()}
	for _, in := range files[1:] {
		if in.contents == netfile.OtherContents && !in.listsNodes || kind.Sites != "" {
			return nil, nil, schema.Errors{{File: in.name, Message: fmt.Sprintf(
				"can't be combined with %s; allowed beside links: one table of sites, with a header such as name,lat,lon or name,org", path.Base(kind.Path))}}
		}
		kind.Sites = in.embedded()
	}
	raw := scenarioWith(files, kind, options).WithDefaults()
	adopt(raw, settings)
	raw = topology.Completed(raw)
	g := topology.NewBuilder(raw.NewReport(), raw)
	if g.ReportCompletion() {
		g.KeepWires(kind)
		g.Draw(kind)
		g.CheckMembers()
	}
	notes, err := resultOf(raw, g.Report, files)
	return g, notes, err
}

// adopt gives the scenario of a network file those of the user's settings on which the import's times depend.
func adopt(raw, settings *schema.Scenario) {
	own, link := &raw.Link, &settings.Link
	own.ZeroLatency, own.Loss, own.Bandwidth, own.Queue = link.ZeroLatency, link.Loss, link.Bandwidth, link.Queue
	if _, isFile := link.Latency.Kind.(schema.FromFile); !isFile {
		own.Latency = link.Latency
	}
	raw.Radio, raw.Routing = settings.Radio, settings.Routing
}

// readField reads files of tracks and sites. absences reports whether their nodes come and go.
func readField(files []input, options []schema.Option) (nodes []netfile.Located, absences bool, notes []diagnostic.Diagnostic, err error) {
	reach, ranged := rangeOf(options)
	s := scenarioWith(files, schema.FieldTopology{Range: reach}, options)
	for _, in := range files {
		s.Mobility = append(s.Mobility, schema.Mobility{Kind: schema.MovementFile{Path: in.embedded()}})
	}
	r := s.NewReport()
	for _, in := range files {
		if in.activity {
			nodes, absences = topology.WithActivity(r, nodes, in.text, in.name), true
		} else {
			nodes = addLocated(s, r, nodes, in)
		}
	}
	note := func(message string) {
		r.PutForeign(diagnostic.Diagnostic{File: files[0].name, Warning: true, Message: message})
	}
	if aligned, ok := topology.Align([][]netfile.Located{nodes}); ok {
		nodes = aligned[0]
	} else {
		r.PutForeign(diagnostic.Diagnostic{File: files[0].name, Message: topology.TooFarApart})
	}
	if late := slices.IndexFunc(nodes, func(n netfile.Located) bool { return n.First > 0 && n.Track[0].T > 0 }); absences {
		note("has nodes that come and go as the activity file says")
	} else if absences = slices.ContainsFunc(nodes, func(n netfile.Located) bool { return n.Transient }); absences {
		note(`looks like a trace of SUMO, so each node has links only from its first record to its last (present = "recorded")`)
	} else if late >= 0 {
		note(fmt.Sprintf("%s has no position before %v; it waits at its first position", nodes[late].ID, time.Duration(nodes[late].First)))
	}
	if !ranged && r.ErrorCount() == 0 {
		r.Put(diagnostic.Diagnostic{File: files[0].name, Message: "has positions but no links; give the distance up to which nodes are linked with " +
			"--set topology.range=…, such as --set topology.range=250m"})
	}
	notes, err = resultOf(s, r, files)
	return nodes, absences, notes, err
}

// addLocated appends the nodes of a further file, which must have the same kind of coordinates and other names.
// The nodes of a GPX file are renamed instead, because loggers give every track the same name, or none.
func addLocated(s *schema.Scenario, r *schema.Report, nodes []netfile.Located, in input) []netfile.Located {
	var origin netmodel.Place
	earlier, taken := map[string]bool{}, layout.Names{}
	for _, n := range nodes {
		origin, earlier[n.ID] = n.Origin, true
	}
	more := topology.ReadField(s, r, in.text, in.embedded(), origin)
	for _, n := range slices.Concat(nodes, more) {
		taken.Add(n.ID)
	}
	for i, n := range more {
		if len(nodes) > 0 && n.Origin != origin {
			r.PutForeign(diagnostic.Diagnostic{File: in.name, Message: "has other coordinates than the first file; use either metres or degrees in all"})
			break
		} else if earlier[n.ID] && in.extension == "gpx" {
			more[i].ID = taken.Unique(n.ID)
			r.PutForeign(diagnostic.Diagnostic{File: in.name, Line: n.Line, Warning: true, Message: layout.Renamed(n.ID, more[i].ID)})
		} else if earlier[n.ID] {
			r.PutForeign(diagnostic.Diagnostic{File: in.name, Line: n.Line, Message: n.ID + " already has a position, from another file"})
			break
		}
	}
	return append(nodes, more...)
}
