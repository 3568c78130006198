package edit

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel/mobility"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// The traffic and the embedded file of an imported scenario with movement.
const (
	importFlows  = 10
	importTracks = "imported-tracks.csv"

	// importHop is the time that a path in time must leave for each hop. It covers the
	// transfers of all messages, one after the other, at the default latency.
	importHop = 250 * time.Millisecond
)

// importField makes the scenario of files with positions or movement.
func importField(files []input, settings *schema.Scenario, options []schema.Option) (*schema.Scenario, error) {
	name, radio := files[0].name, settings.Radio
	base := path.Base(filepath.ToSlash(name))
	reach, _ := rangeOf(options)
	nodes, absences, notes, err := readField(files, options)
	if err != nil {
		return nil, err
	}
	s := &schema.Scenario{Name: importName(base), Seed: 1, Duration: time.Second, Radio: radio}
	s.Topology.Kind = schema.FieldTopology{Range: reach}
	moving := absences || slices.ContainsFunc(nodes, func(n netfile.Located) bool { return n.Track.Moves() })
	if moving {
		origin := nodes[0].Origin
		s.Topology.Kind = schema.FieldTopology{Range: reach, OriginLat: schema.Degrees(origin.Y), OriginLon: schema.Degrees(origin.X)}
		addMovement(s, nodes, absences)
	} else {
		addPositions(s, nodes)
	}
	flooding := floodingNote(s, name, options)
	notes = append(notes, flooding...)
	m, err := topology.New(s)
	if err != nil {
		return nil, schema.Errors(renamed(err.(schema.Errors), "", name))
	}
	within := "the range of the radios"
	if reach > 0 {
		within = schema.FormatDistance(reach)
	}
	if len(m.Links) == 0 {
		notes = append(notes, diagnostic.Diagnostic{File: name, Warning: true, Message: "no two nodes are within " + within + " of each other"})
	}
	planned := *s.WithDefaults()
	adopt(&planned, settings)
	i := &importer{Builder: topology.NewBuilder(s.NewReport(), &planned), pairs: len(m.Pairs()), floods: flooding != nil}
	i.IDs = m.IDs()
	s.Comment = i.comment(base, notes)
	switch {
	case !moving:
		for _, l := range m.Links {
			i.Links = append(i.Links, topology.Draft{Ends: [2]int{int(l.From), int(l.To)}, Spec: i.Standard})
		}
		i.plan(s)
		if _, part := i.hub(); radio != nil && max(len(part), 1) < len(i.IDs) {
			i.planIslands(s)
			notes = append(notes, diagnostic.Diagnostic{File: name, Warning: true, Message: islandsNote(nodes, max(len(part), 1))})
		}
	case planStores(s, m):
		s.Comment[1] = "The embedded file has the movements. Every message has a path in time, so it must be delivered."
		if radio != nil {
			s.Comment[1] = "The embedded file has the movements. Every message has a path in time, but radios may lose it."
		}
	default:
		s.Comment[1] = "The embedded file has the movements. No message would have a path in time, so there is no traffic."
		message := "has no contact that lasts long enough for a message within " + within + ", so the scenario has no traffic"
		notes = append(notes, diagnostic.Diagnostic{File: name, Warning: true, Message: message})
	}
	return finishImport(s, name, notes, options)
}

// rangeOf returns the topology.range that options set. An invalid value counts as 1 m here;
// it is reported when the options are applied to the scenario. The range is 0 if radio.loss_1m
// replaces it.
func rangeOf(options []schema.Option) (reach schema.Distance, given bool) {
	raw := overridden(options, "topology", "range")
	if raw == nil && overridden(options, "radio", "loss_1m") != nil {
		return 0, true
	}
	value, err := schema.Codecs[reflect.TypeFor[schema.Distance]()].Parse(raw)
	if reach, _ = value.(schema.Distance); err != nil || reach <= 0 {
		reach = schema.Metre
	}
	return reach, raw != nil
}

func addPositions(s *schema.Scenario, nodes []netfile.Located) {
	for _, n := range nodes {
		node := schema.Node{ID: n.ID}
		topology.PlaceNode(&node, n)
		s.Nodes = append(s.Nodes, node)
	}
}

// addMovement embeds the tracks as a plain table, which needs no assumptions,
// and sets the duration.
func addMovement(s *schema.Scenario, nodes []netfile.Located, absences bool) {
	var table bytes.Buffer
	w := csv.NewWriter(&table)
	_ = w.Write([]string{"time", "node", "x", "y"}) // a buffer can't fail
	metres := func(v int64) string { return strconv.FormatFloat(float64(v)/float64(schema.Metre), 'f', -1, 64) }
	for _, n := range nodes {
		track := n.Track
		if len(n.Settings) > 0 || n.Label != "" {
			s.Nodes = append(s.Nodes, schema.Node{ID: n.ID, Label: n.Label})
			topology.Fill(&s.Nodes[len(s.Nodes)-1], n.Settings)
		}
		if absences && !n.Fixed {
			track = recordedPart(n)
		} else if first := track[0]; first.T > 0 && !absences {
			first.T = 0
			track = slices.Insert(track, 0, first)
		}
		for _, p := range track {
			_ = w.Write([]string{fmt.Sprintf("%d.%09d", p.T/1e9, p.T%1e9), n.ID, metres(p.X), metres(p.Y)})
		}
	}
	w.Flush()
	s.Embed(importTracks, table.Bytes())
	file := schema.MovementFile{Path: importTracks}
	if absences {
		file.Present = "recorded"
	}
	s.Mobility = []schema.Mobility{{Kind: file}}
	s.Duration = (time.Duration(movementEnd(nodes, absences)) + time.Second - 1).Truncate(time.Second)
}

// recordedPart returns a node's track from its first time to its last, with a point at each.
func recordedPart(n netfile.Located) mobility.Track {
	at := func(t clock.Time) mobility.Point {
		x, y := n.Track.At(t)
		return mobility.Point{T: t, X: x, Y: y}
	}
	last := max(n.First, min(n.Last, clock.Time(8760*time.Hour)))
	inside := slices.DeleteFunc(slices.Clone(n.Track), func(p mobility.Point) bool { return p.T <= n.First || p.T >= last })
	return slices.Concat(mobility.Track{at(n.First)}, inside, mobility.Track{at(last)})
}

// movementEnd returns the last time in a file, or the time at which half of the moving nodes
// have arrived, if that is later. The last move of a slow node in an ns-2 file may take far
// longer than the simulation for which the file was made.
func movementEnd(nodes []netfile.Located, absences bool) clock.Time {
	var last clock.Time
	var arrivals []clock.Time
	for _, n := range nodes {
		if n.Last != clock.Never {
			last = max(last, n.Last)
		}
		if n.Track.Moves() {
			arrivals = append(arrivals, n.Track[len(n.Track)-1].T)
		}
	}
	if absences || len(arrivals) == 0 {
		return max(last, 1)
	}
	slices.Sort(arrivals)
	return max(last, arrivals[len(arrivals)/2])
}

// planStores gives a scenario epidemic routing, and flows that have a path in time. It reports
// false if there is no such path.
func planStores(s *schema.Scenario, m *topology.Mesh) bool {
	// Messages are sent during the first quarter of the run, or at once if that is too late.
	flows := flowsInTime(m, max(s.Duration/20, time.Millisecond).Truncate(time.Millisecond), s.Duration)
	if len(flows) == 0 {
		flows = flowsInTime(m, time.Millisecond, s.Duration)
	}
	if len(flows) == 0 {
		return false
	}
	s.Routing.Strategy, s.Traffic = "epidemic", flows
	s.Expects = []schema.Expect{{Name: "every message is delivered", AtEnd: fmt.Sprintf("traffic.sent == %d && traffic.delivered == traffic.sent", len(flows)*importMessages)}}
	if m.Radio != nil {
		for i := range flows {
			flows[i].Size, flows[i].Count, flows[i].Phase = schema.Bytes(radioSize), 1, "random"
		}
		s.Expects = []schema.Expect{{Name: "half of the messages are delivered", AtEnd: "traffic.sent > 0 && traffic.availability >= 0.5"}}
	}
	return true
}

// flowsInTime returns flows to some of the nodes. Each comes from a node whose last message
// can still arrive by the end.
func flowsInTime(m *topology.Mesh, interval, end time.Duration) (flows []schema.Traffic) {
	hop := importHop
	if m.Radio != nil { // each flow has an offer, a request and a transfer
		hop = max(hop, 3*importFlows*m.Radio.AirTime(radioSize))
	}
	plan := m.Plan(func(*topology.MeshLink) time.Duration { return hop }, sim.Ranking{})
	var linked []int
	for _, l := range m.Links {
		linked = append(linked, int(l.From))
	}
	for _, to := range spread(slices.Compact(linked), importFlows) {
		var sources []string
		for n, departure := range plan.LastDepartures(sim.NodeID(to), clock.Time(end)) {
			if n != to && departure >= clock.Time(importMessages*interval) {
				sources = append(sources, m.NameOf(sim.NodeID(n)))
			}
		}
		if len(sources) > 0 {
			flows = append(flows, schema.Traffic{
				Name: fmt.Sprint("t", len(flows)+1), Kind: schema.Messages{},
				From:     schema.NodeSet{IDs: []string{sources[(to+len(sources)/2)%len(sources)]}},
				To:       schema.Target{How: schema.ToNodes, IDs: []string{m.NameOf(sim.NodeID(to))}},
				Arrivals: "periodic", Interval: interval, Size: schema.Bytes(importSize), Count: importMessages,
			})
		}
	}
	return flows
}
