package topology

import (
	"os"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// Source is a file that a scenario was imported from.
type Source struct {
	Name, Extension string
	Data            []byte
}

// SourcesOf reads files again after their import. It omits those that can be read only once, such as pipes.
func SourcesOf(names []string) (sources []Source) {
	for _, name := range names {
		if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
			continue
		}
		if data, err := ReadLimited(schema.Disk, name, MaxTableBytes); err == nil {
			sources = append(sources, Source{name, netfile.Extension(name), data})
		}
	}
	return sources
}

// Summarize describes how a scenario's network file was understood, or else the files that it was imported from.
func Summarize(s *schema.Scenario, imported []Source, assume []string) (lines []string) {
	g := NewBuilder(s.NewReport(), s.WithDefaults())
	if k, ok := s.Topology.Kind.(schema.LinkFile); ok {
		if network := g.readNetwork(k); network != nil {
			return network.Summary(k.Path)
		}
	}
	_, field := s.Topology.Kind.(schema.FieldTopology)
	linked := map[string]bool{}
	for _, n := range s.Nodes {
		linked[n.ID] = !field
	}
	for _, file := range imported {
		format, known := netfile.FormatOf(file.Extension)
		rules := g.rules(file.Name, &assumed{assume: AssumptionsAbout(assume, file.Name)})
		rules.Linked, rules.NamedLatencies = linked, NamedLatencies(file.Name)
		rules.Report = func(p diagnostic.Diagnostic) bool { return p.Warning } // the import has reported them
		text, _ := netfile.Text(file.Data, rules.Assume.Encoding)
		hasSites := netfile.ContentsOf(format, text, rules.Assume) != netfile.OtherContents || netfile.ListsNodes(format, text, rules.Assume)
		rules.AllowsUnplaced = !field
		switch {
		case field:
			lines = append(lines, netfile.SummarizeLocated(netfile.ParseMovement, file.Name, text, rules)...)
		case known && (len(imported) == 1 || !hasSites):
			lines = append(lines, netfile.Parse(format, text, rules).Summary(file.Name)...)
		default:
			lines = append(lines, netfile.SummarizeLocated(netfile.ParsePositions, file.Name, text, rules)...)
		}
	}
	return lines
}
