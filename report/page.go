package report

import (
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/internal/text/nodelegend"
	"meshsim/internal/text/scale"
)

//go:embed page
var files embed.FS

var templates = template.Must(template.ParseFS(files, "page/*.html"))

// asset is a file of the page that is ours, and no text of a user's.
func asset(name string) string {
	text, err := files.ReadFile("page/" + name)
	if err != nil {
		panic(err) // it is embedded
	}
	return string(text)
}

// page is all that the templates are given.
type page struct {
	Title    string
	Runs     []*view
	Compared *comparison // of two runs; nil: there is one
	Sections []section
	Steps    int
	End      string
	CSS      template.CSS
	JS       template.JS
}

// view is the head of a run's page, and what its slider needs.
type view struct {
	ID     string // a, or b for the second run
	Run    *Run
	Class  string // of the verdict
	Lead   string
	Trust  string // the main findings, if the page leads with trust
	Failed []checkRow
	More   string // names the failed checks after those of Failed
	Hints  []string
	Nodes  string // the labels of the nodes that the failure mentions
	Fate   *fate
	Checks []checkRow
	Slider *slider

	Diagnosis []diagnosisRow // of the first failure
}

// section is a part of the page with a heading, with a side for each run.
type section struct {
	ID, Title string
	Half      bool   // two of them stand beside each other, if there is one run
	Fold      string // if set, the content is folded under this label
	Sides     []side
}

// side is what a section says of a run: a sentence, and one of the others.
type side struct {
	ID       string
	Run      *Run
	Find     string
	Mesh     *meshSide
	Messages []messageGroup
	Latency  *latencyView
	Reach    *reachView
	Table    *table
	Trust    *trustView
	Claims   *claimView
	Scenario *scenarioSide
}

type meshSide struct {
	Picture  *picture
	Tracks   []track
	Shades   []stretch
	Ticks    []tick
	Moments  []happening
	Failures []tick // one for each time at which checks failed
}

type scenarioSide struct {
	Name, Text string
	Lines      int
}

// Write writes the page of a run, or of two beside each other.
func Write(w io.Writer, runs ...*Run) error {
	return templates.ExecuteTemplate(w, "page", newPage(runs))
}

func newPage(runs []*Run) *page {
	script := asset("field.js") + asset("journey.js") + asset("trust.js") + asset("script.js")
	p := &page{CSS: template.CSS(asset("style.css")), JS: template.JS(script)}
	var titles []string
	var top scales
	var within latencyRange
	for _, r := range runs {
		r.outages.finish(len(r.mesh.Names), r.mesh.Links)
		r.messages.Finish()
		r.omitUndecided()
		r.queues.finish(r.mesh.Duration)
		if r.up != nil {
			r.up.finish()
		}
		if r.channel != nil {
			r.channel.finish()
		}
		top.include(r)
		within.include(r.traffic().LatencyNS)
		titles = append(titles, strings.TrimSpace(r.Name+" "+r.Verdict))
	}
	p.Title, p.Steps, p.End = strings.Join(titles, " and "), runs[0].axis.n, scale.Moment(runs[0].axis.end)
	sides := map[string][]side{}
	for i, r := range runs {
		v := r.view(letters[26+i : 27+i])
		mesh := r.meshSide(&top)
		v.Slider = r.slider(mesh.Picture)
		messages := r.messageGroups()
		v.Slider.Journeys = r.journeyViews(messages, mesh.Picture)
		p.Runs = append(p.Runs, v)
		for name, s := range r.sides(mesh, messages, within) {
			s.ID, s.Run = v.ID, r
			sides[name] = append(sides[name], s)
		}
	}
	if len(runs) == 2 {
		p.Compared = compare(runs[0], runs[1])
		mergeTables(sides)
	}
	for _, s := range sectionOrder(slices.ContainsFunc(runs, (*Run).leadsWithTrust)) {
		if s.Sides = sides[s.ID]; len(s.Sides) > 0 {
			s.Half = s.Half && len(runs) == 1 && sides["latency"] != nil && sides["reach"] != nil
			p.Sections = append(p.Sections, s)
		}
	}
	return p
}

// sectionOrder lists all sections: the map, then those about trust before or after those about the network.
func sectionOrder(trustFirst bool) []section {
	first := []section{
		{ID: "messages", Title: "Lost and slow messages", Fold: "List of messages"},
		{ID: "air", Title: "Air time"},
		{ID: "latency", Title: "Latency", Half: true},
		{ID: "reach", Title: "Delivery matrix", Half: true},
		{ID: "protocols", Title: "Protocols"},
		{ID: "flows", Title: "Flows", Fold: "Table of flows"},
		{ID: "links", Title: "Links", Fold: "Table of links"},
		{ID: "nodes", Title: "Nodes", Fold: "Table of nodes"},
		{ID: "sessions", Title: "Sessions"},
	}
	second := []section{{ID: "suspects", Title: "Trust"}, {ID: "trust", Title: "Trust matrix"}, {ID: "claims", Title: "Claims"}}
	if trustFirst {
		first, second = second, first
	}
	mesh := []section{{ID: "mesh", Title: "Topology and timeline"}}
	return slices.Concat(mesh, first, second, []section{{ID: "scenario", Title: "Scenario"}})
}

// mergeTables puts the tables of two runs into one each.
func mergeTables(sides map[string][]side) {
	for name, both := range sides {
		if len(both) == 2 && both[0].Table != nil && both[1].Table != nil {
			sides[name] = []side{{Table: merged(both[0].Table, both[1].Table), Find: "A: " + both[0].Find + " B: " + both[1].Find}}
		}
	}
}

// Letter is how the page calls a run of two.
func (v *view) Letter() string { return strings.ToUpper(v.ID) }

// Letter is that of the run.
func (s side) Letter() string { return strings.ToUpper(s.ID) }

// Two reports whether each run has its own side.
func (s section) Two() bool { return len(s.Sides) == 2 }

func (r *Run) view(id string) *view {
	v := &view{ID: id, Run: r, Class: "yes", Lead: r.lead(), Fate: r.fate(), Checks: r.checks()}
	v.Failed = failures(v.Checks)
	if len(v.Failed) > 0 || r.Verdict == failed || r.Verdict == vacuous {
		v.Class = "no"
	}
	if r.leadsWithTrust() {
		found := r.trustFindings(r.exposure())
		v.Trust = strings.Join(found[:min(2, len(found))], " ")
	}
	const most = 2 // that are told in full
	if more := len(v.Failed) - most; more > 0 {
		var names []string
		for _, c := range v.Failed[most:] {
			names = append(names, "“"+c.Name+"”")
		}
		v.Failed, v.More = v.Failed[:most], human.Plural(int64(more), "more check", "more checks")+" failed: "+some(names, 8)+"."
	}
	if r.Verdict == failed {
		v.Hints = r.hints()
	}
	if len(v.Failed) > 0 {
		v.Diagnosis = r.diagnosis()
	}
	v.Nodes = nodelegend.Of(fmt.Sprintln(v.Trust, v.Failed, v.Diagnosis, v.Hints, r.LastEvents), r.mesh.Names, r.mesh.Labels)
	return v
}

func (r *Run) meshSide(top *scales) *meshSide {
	m := &meshSide{Picture: r.picture(), Tracks: r.tracks(top), Ticks: r.axis.ticks(), Moments: r.moments()}
	for _, h := range m.Moments {
		mark := tick{r.axis.share(h.t), h.At}
		if h.Failed && !slices.Contains(m.Failures, mark) {
			m.Failures = append(m.Failures, mark)
		}
	}
	for _, f := range r.Faults {
		m.Shades = append(m.Shades, r.active(&f)...)
	}
	return m
}

// sides are the parts of the page that have something to say of the run, by section.
func (r *Run) sides(mesh *meshSide, messages []messageGroup, within latencyRange) map[string]side {
	all := map[string]side{"mesh": {Find: cmp.Or(r.channelSentence(), r.linkSentence()), Mesh: mesh}}
	if len(messages) > 0 {
		all["messages"] = side{Find: "Choose a message to see its journey on the map. report --envelope adds others.", Messages: messages}
	}
	if s, ok := r.airSide(); ok {
		all["air"] = s
	}
	if l := r.latency(within); l != nil {
		all["latency"] = side{Find: l.Said, Latency: l}
	}
	if v := r.reach(); v != nil {
		all["reach"] = side{Find: v.Said, Reach: v}
	}
	for name, t := range map[string]*table{"flows": r.flowTable(), "links": r.linkTable(), "nodes": r.nodeTable(), "sessions": r.sessionTable()} {
		if t != nil {
			all[name] = side{Find: r.sentence(name, t), Table: t}
		}
	}
	if s, ok := r.protocolSide(); ok {
		all["protocols"] = s
	}
	if r.usesTrust() {
		x := r.exposure()
		all["suspects"] = side{Find: strings.Join(r.trustFindings(x), " "), Table: r.suspectTable(x)}
		if t := r.trustView(x); t != nil {
			all["trust"] = side{Find: t.caption(), Trust: t}
		}
	}
	if s, ok := r.claimSide(); ok {
		all["claims"] = s
	}
	if r.Scenario != "" {
		all["scenario"] = side{
			Find:     "This file reproduces the run with meshsim " + r.Version + " and seed " + strconv.FormatUint(r.Seed, 10) + ".",
			Scenario: &scenarioSide{r.Name, r.Scenario, strings.Count(r.Scenario, "\n")},
		}
	}
	return all
}

// sentence is what a table comes to.
func (r *Run) sentence(name string, t *table) string {
	first := t.Rows[0]
	switch name {
	case "flows":
		return "“" + first.Name + "” has the lowest delivery ratio, " + first.Cells[1].Text + "."
	case "links":
		return r.lossSentence()
	case "nodes":
		if n := r.dropsAtNodes(); n == 0 {
			return "No node dropped a packet."
		}
		return first.Name + " dropped the most packets, " + first.Cells[0].Text + "."
	}
	var again, lost int64
	for _, s := range r.sessions.by {
		again, lost = again+s.again, lost+s.lost
	}
	return human.Plural(int64(len(r.sessions.by)), "pair", "pairs") + " of nodes had a session. " +
		human.Plural(again, "segment was", "segments were") + " retransmitted, " + human.Plural(lost, "message was", "messages were") + " dropped" + r.stalled() + "."
}

// stalled continues a sentence about sessions with the overdue messages that they hold.
func (r *Run) stalled() string {
	if r.Metrics.Sessions.Stalled == 0 {
		return ""
	}
	return ", and " + human.Plural(r.Metrics.Sessions.Stalled, "is", "are") + " stalled"
}

func (r *Run) dropsAtNodes() (sum int64) {
	for i := range r.nodes.all {
		sum += r.nodes.all[i].dropped
	}
	return sum
}

// lossSentence says whether links lose alike or some far more.
func (r *Run) lossSentence() string {
	lost := r.gone()
	if lost == 0 {
		return "No packets were lost on links."
	}
	text := human.Plural(lost, "packet was", "packets were") + " lost on links, "
	order := r.byLoss()
	if most := r.links.all[order[0]].lost; most*5 > lost*2 {
		return text + percent(most, lost) + " of them between " + r.linkEnds(order[0]) + "."
	}
	var first int64
	for _, i := range order[:min(3, len(order))] {
		first += r.links.all[i].lost
	}
	return text + percent(first, lost) + " of them on the three links that lost the most."
}
