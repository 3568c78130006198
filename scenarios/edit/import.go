package edit

import (
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/internal/text/suggest"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
)

// ImportFormats are the formats that ImportReader takes, by the extensions of
// their files.
var ImportFormats = netfile.FormatNames()

// ImportFiles reads a network from one or several files: links and sites, or tracks with sites and an activity file.
// Their extensions tell their formats. It makes a scenario that runs alone: nodes and links inside, a little traffic
// that can arrive, and an expectation that holds. Its comment says what was imported, dropped and assumed.
// fsys nil means Disk. Options are applied to the scenario; whether links may have a latency of 0 holds for the file too.
// The error is Errors.
func ImportFiles(fsys fs.FS, names []string, options ...schema.Option) (*schema.Scenario, error) {
	if fsys == nil {
		fsys = schema.Disk
	}
	var files []input
	for _, name := range names {
		data, err := topology.ReadLimited(fsys, name, topology.MaxTableBytes)
		if err != nil {
			return nil, schema.Errors{{File: name, Message: err.Error()}}
		}
		files = append(files, input{name: name, extension: strings.TrimPrefix(netfile.Extension(name), "."), data: data})
	}
	return importFiles(files, options)
}

// ImportReader is Import on a stream of the given format, one of ImportFormats.
// name is for messages.
func ImportReader(r io.Reader, name, format string, options ...schema.Option) (*schema.Scenario, error) {
	if !slices.Contains(ImportFormats, format) {
		message := fmt.Sprintf("%q is not a known format%s", schema.Shorten(format), suggest.Choices(format, ImportFormats))
		return nil, schema.Errors{{File: name, Message: message}}
	}
	data, err := topology.ReadAll(r, topology.MaxTableBytes)
	if err != nil {
		return nil, schema.Errors{{File: name, Message: err.Error()}}
	}
	return importFiles([]input{{name: name, extension: format, data: data}}, options)
}

// importLinks makes the scenario of a graph.
func importLinks(g *topology.Builder, name string, notes []diagnostic.Diagnostic, options []schema.Option) (*schema.Scenario, error) {
	const node, link = len("\n[[node]]\nid = \"x\"\n"), len("\n[[links]]\nbetween = [\"x\", \"y\"]\n")
	if least := len(g.IDs)*node + len(g.Links)/2*link; least > schema.MaxScenarioBytes {
		return nil, tooLarge(name)
	}
	flooding := floodingNote(g.Scenario, name, options)
	i := &importer{Builder: g, floods: flooding != nil}
	notes = append(notes, flooding...)
	s := i.scenario(name, notes)
	if !i.floods && needsETX(s, options) {
		s.Routing.Metric = "etx"
	}
	for _, assumed := range i.assumed() {
		notes = append(notes, diagnostic.Diagnostic{File: name, Message: assumed, Warning: true})
	}
	return finishImport(s, name, notes, options)
}

// finishImport loads the text of an imported scenario, and applies the options.
func finishImport(draft *schema.Scenario, name string, notes []diagnostic.Diagnostic, options []schema.Option) (*schema.Scenario, error) {
	if floodingNote(draft, name, options) != nil {
		draft.Routing.Strategy, draft.Routing.MaxHops = "managed_flood", meshtasticHops
		notes = append(notes, calibrateFlood(draft, name, options)...)
	}
	text := draft.TOML()
	if len(text) > schema.MaxScenarioBytes {
		return nil, tooLarge(name)
	}
	s, err := load.Bytes(text, name)
	if err == nil {
		s.Origin().Exec.Recorded = false // the text is ours, though the name is the network's
	}
	if err == nil && len(options) > 0 {
		s, err = load.With(s, append(slices.Clone(options), schema.WithAssume())...)
	}
	if err != nil {
		return nil, err
	}
	var unread, listed []string
	for _, u := range s.Origin().Unread {
		if u.Outcome.IsOverride() {
			message := validate.UnreadMessage(u)
			if strings.HasPrefix(u.Key, "link.") {
				message += "; to replace a column of the file, set it aside with --assume HEADER=comment"
			}
			return nil, schema.Errors{{File: "--set", Key: u.Key, Message: message}}
		}
		unread = append(unread, u.Key)
		if _, key, _ := strings.CutLast(u.Key, "."); !slices.Contains(listed, key) {
			listed = append(listed, key)
		}
	}
	if unread != nil {
		notes = append(notes, diagnostic.Diagnostic{File: name, Warning: true, Message: "omitted what no run would read: " + human.And(listed)})
		if s, err = load.With(s, schema.WithoutKeys(unread)); err != nil {
			return nil, err
		}
	}
	s.Origin().Notes = notes
	return s, nil
}

func tooLarge(name string) error {
	return schema.Errors{{File: name, Message: fmt.Sprintf("is too large for one scenario; allowed: %d MiB of TOML (a topology of kind \"file\" can be larger)", schema.MaxScenarioBytes>>20)}}
}

// overrides returns the keys that options set. Their problems are found when they are applied to
// the scenario.
func overrides(options []schema.Option) map[string]any {
	table := map[string]any{}
	schema.NewOverrides(options).Apply(&schema.Report{Src: &schema.Origin{Set: map[string]schema.SetValue{}}}, table)
	return table
}

// overridden returns the value that options give to a key of a table, or nil.
func overridden(options []schema.Option, tableName, key string) any {
	inner, _ := overrides(options)[tableName].(map[string]any)
	return inner[key]
}

// renamed gives the problems of the file their name as the user knows it; what is
// wrong with the file as a whole loses the key that named it.
func renamed(problems []diagnostic.Diagnostic, file, name string) []diagnostic.Diagnostic {
	for i := range problems {
		p := &problems[i]
		if p.File == file || p.File == "" {
			p.File = name
		}
		if p.Key == "topology.path" {
			p.Key, p.Value = "", ""
		}
		if strings.HasPrefix(p.Key, "topology.assume") || strings.HasPrefix(p.Key, "assume") {
			p.File, p.Key = "--assume", ""
		}
	}
	return problems
}

// importer turns a drawn graph into a scenario's entries.
type importer struct {
	*topology.Builder
	floods           bool // the import chooses managed flooding
	labelled         bool // ids are the labels of the file
	pairs            int  // of nodes with a link between them, whichever way
	located, untimed int  // directions without a latency: with coordinates at both ends, and without
	inSquare         int  // nodes with a place in a plane

	ownNodes map[int]schema.Node     // the entries that the files give, by position
	ownLinks map[[2]int]schema.Links // likewise

	usual schema.Link // what [link] says
	alike bool        // of their latency too
}

// scenario is the graph as [[node]] and [[links]], with something to do.
func (i *importer) scenario(name string, warnings []diagnostic.Diagnostic) *schema.Scenario {
	base := path.Base(filepath.ToSlash(name))
	s := &schema.Scenario{
		Name: importName(base), Seed: 1, Radio: i.Scenario.Radio,
	}
	i.readEntries()
	i.nameNodes()
	for n, id := range i.IDs {
		s.Nodes = append(s.Nodes, i.node(n, id))
	}
	for _, d := range i.Links {
		switch {
		case d.Timed:
		case i.onEarthBoth(d):
			i.located++
		default:
			i.untimed++
		}
	}
	s.Topology.Kind = schema.OwnLinks{FromMap: i.untimed > 0 && s.Radio == nil}
	s.Link.ZeroLatency = i.Scenario.Link.ZeroLatency
	s.Link.Geo = i.located > 0 && i.untimed == 0 && s.Radio == nil
	for k := range i.Links {
		if d := &i.Links[k]; !d.Timed && i.onEarthBoth(*d) && s.Radio == nil {
			d.Own().Latency = schema.Constant(netmodel.GeoLatency(i.Places[d.Ends[0]], i.Places[d.Ends[1]]))
			d.Timed = !s.Link.Geo // else geo gives it
		}
	}
	i.share(&s.Link)
	for k, d := range i.Links {
		s.Links = append(s.Links, i.entries(k, d)...)
	}
	i.plan(s)
	s.Comment = i.comment(base, warnings)
	return s
}

// readEntries indexes the entries that the files have given, and takes over their places and labels.
func (i *importer) readEntries() {
	i.ownNodes, i.ownLinks = map[int]schema.Node{}, map[[2]int]schema.Links{}
	positions := map[string]int{}
	for n, id := range i.IDs {
		positions[id] = n
	}
	for _, node := range i.Scenario.Nodes {
		n := positions[node.ID]
		if i.ownNodes[n] = node; node.Lat != nil {
			i.Places[n] = netmodel.Place{Kind: netmodel.OnEarth, X: int64(*node.Lon), Y: int64(*node.Lat)}
		} else if node.X != nil {
			delete(i.Places, n)
		}
		i.Labels[n] = cmp.Or(node.Label, i.Labels[n])
	}
	for _, l := range i.Scenario.Links {
		ends := [2]int{positions[l.From], positions[l.To]}
		l.From, l.To = "", ""
		i.ownLinks[ends] = l
	}
}

// node is the entry [[node]] of a node: all that the file says of it.
func (i *importer) node(n int, id string) schema.Node {
	node := i.ownNodes[n]
	node.ID, node.Label = id, i.Labels[n]
	if own := i.Access[n]; own[0] != 0 {
		node.Uplink = &schema.Access{Bandwidth: own[0]}
	}
	if own := i.Access[n]; own[1] != 0 {
		node.Downlink = &schema.Access{Bandwidth: own[1]}
	}
	switch place := i.Places[n]; place.Kind {
	case netmodel.OnEarth:
		lat, lon := schema.Degrees(place.Y), schema.Degrees(place.X)
		node.Lat, node.Lon = &lat, &lon
	case netmodel.InSquare:
		i.inSquare++
	}
	return node
}

// nameNodes makes labels the ids, as a person would, if the file numbers its nodes and
// gives each a label of its own.
func (i *importer) nameNodes() {
	taken := map[string]bool{}
	for n, id := range i.IDs {
		label := i.Labels[n]
		if !topology.IsMachineID(id) || taken[label] || topology.CheckID(label) != "" {
			return
		}
		if own, _ := netfile.NodeID(label); own != label {
			return
		}
		taken[label] = true
	}
	for n := range i.IDs {
		i.IDs[n] = i.Labels[n]
	}
	i.Labels, i.labelled = nil, true
}

// share moves to [link] the values that all links have.
func (i *importer) share(link *schema.Link) {
	const few = 2 // directions, of one link
	i.usual = *i.Standard
	if len(i.Links) <= few {
		return
	}
	first := i.Links[0].Spec
	all := func(same func(d *topology.Draft) bool) bool {
		return !slices.ContainsFunc(i.Links, func(d topology.Draft) bool { return !same(&d) })
	}
	if all(func(d *topology.Draft) bool { return d.Timed && d.Spec.Latency == first.Latency }) {
		i.alike, link.Latency = true, first.Latency
	}
	if all(func(d *topology.Draft) bool { return d.Spec.Loss == first.Loss }) {
		i.usual.Loss, link.Loss = first.Loss, first.Loss
	}
	if all(func(d *topology.Draft) bool { return d.Spec.Bandwidth == first.Bandwidth }) {
		i.usual.Bandwidth, link.Bandwidth = first.Bandwidth, first.Bandwidth
	}
	if all(func(d *topology.Draft) bool { return d.Spec.Queue == first.Queue }) {
		i.usual.Queue, link.Queue = first.Queue, first.Queue
	}
}

func (i *importer) onEarthBoth(d topology.Draft) bool {
	return i.Places[d.Ends[0]].Kind == netmodel.OnEarth && i.Places[d.Ends[1]].Kind == netmodel.OnEarth
}

// importName is a name for the scenario of a file.
func importName(base string) string {
	name := strings.TrimSuffix(base, ".gz")
	name = strings.TrimSuffix(name, path.Ext(name))
	if schema.CheckName(name) != "" || name == "-" || name == "<stdin>" {
		return "imported"
	}
	return name
}

// entries are the [[links]] of a direction: none when an earlier one had both.
func (i *importer) entries(k int, d topology.Draft) []schema.Links {
	back, both := i.Find([2]int{d.Ends[1], d.Ends[0]})
	if !both || back > k {
		i.pairs++
	}
	both = both && *i.Links[back].Spec == *d.Spec && reflect.DeepEqual(i.ownLinks[d.Ends], i.ownLinks[i.Links[back].Ends])
	if both && back < k {
		return nil
	}
	own := i.ownLinks[d.Ends]
	if both {
		own.Between = []string{i.IDs[d.Ends[0]], i.IDs[d.Ends[1]]}
	} else {
		own.From, own.To = i.IDs[d.Ends[0]], i.IDs[d.Ends[1]]
	}
	spec, usual := *d.Spec, i.usual
	if d.Timed && !i.alike {
		own.Latency = &spec.Latency
	}
	if spec.Loss != usual.Loss {
		own.Loss = &spec.Loss
	}
	if spec.Bandwidth != usual.Bandwidth {
		own.Bandwidth = &spec.Bandwidth
	}
	if spec.Queue != usual.Queue {
		own.Queue = &spec.Queue
	}
	return []schema.Links{own}
}

// assumed says what the importer chose or left out by itself.
func (i *importer) assumed() (lines []string) {
	if i.labelled {
		lines = append(lines, "using labels as node ids, since the file's ids are only numbers")
	}
	if i.located > 0 && i.Scenario.Radio == nil {
		lines = append(lines, fmt.Sprintf("no latency for %s; computed from coordinates, as with geo in [link]", topology.Plural(i.located, "link direction")))
	}
	if i.untimed > 0 && i.Scenario.Radio == nil {
		lines = append(lines, fmt.Sprintf("no latency for %s; assuming %s",
			topology.Plural(i.untimed, "link direction"), schema.FormatDuration(i.Standard.Latency.Least())))
	}
	hasOnlyLabels := func(m netfile.Member) bool { return !m.IsPlaced && len(m.Labels) > 1 }
	if done := i.Src.Completion; done != nil && slices.ContainsFunc(done.Members.Rows, hasOnlyLabels) {
		lines = append(lines, `the scenario lists its nodes without their columns; to select by those, use a topology of kind "file" with sites`)
	}
	if i.inSquare > 0 {
		lines = append(lines, fmt.Sprintf("ignored %s in x and y, which have no unit", topology.Plural(i.inSquare, "position")))
	}
	return lines
}

// comment says what was imported, dropped and assumed.
func (i *importer) comment(base string, warnings []diagnostic.Diagnostic) []string {
	const most = 20
	size := fmt.Sprintf("%s, %s", topology.Plural(len(i.IDs), "node"), topology.Plural(i.pairs, "link"))
	lines := []string{
		fmt.Sprintf("Imported from %s: %s.", diagnostic.OneLine(schema.Shorten(base)), size),
		"Every message between connected nodes must be delivered, unless a link drops it.",
		"Use this as a starting point: edit the traffic and expectations, and add faults.",
	}
	if i.Scenario.Radio != nil {
		lines[1] = "Radios share one channel and may lose any message. The traffic is light, so that few frames collide."
	}
	for _, assumed := range i.assumed() {
		lines = append(lines, "Note: "+assumed)
	}
	for k, w := range warnings {
		if k == most {
			lines = append(lines, fmt.Sprintf("… and %d more notes.", len(warnings)-most))
			break
		}
		w.File, w.Warning = "", false
		text := w.String()
		if w.Line > 0 {
			text = fmt.Sprintf("line %d: %s", w.Line, text)
		}
		lines = append(lines, "Note: "+text)
	}
	return lines
}
