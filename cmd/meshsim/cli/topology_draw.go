package cli

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/internal/outfile"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/edit"
)

// topologyFormats are the formats for a graph, besides text and JSON.
var topologyFormats = map[string]func(*draw.Picture, io.Writer) error{
	"svg":     (*draw.Picture).SVG,
	"dot":     (*draw.Picture).DOT,
	"geojson": (*draw.Picture).GeoJSON,
	"graphml": (*draw.Picture).GraphML,
	"peers":   (*draw.Picture).Peers,
	"web4":    (*draw.Picture).Web4,
}

// formatOf returns the format that the flags ask for, by name or by the extension of
// the output file. "" means text.
func (f *topologyFlags) formatOf() (string, error) {
	format := f.format
	if format == "" {
		format = strings.TrimPrefix(strings.ToLower(filepath.Ext(f.out)), ".")
		if format == "gv" {
			format = "dot"
		}
	}
	if _, known := topologyFormats[format]; !known && (f.format != "" || f.out != "") {
		hint := ""
		if slices.Contains([]string{"png", "pdf", "eps"}, format) {
			hint = fmt.Sprintf("; write map.svg and convert it, for example with rsvg-convert -z 3 -f %[1]s -o map.%[1]s map.svg", format)
		}
		if slices.Contains(edit.ImportFormats, f.format) {
			hint = fmt.Sprintf("; --format is for output: to read a network file from stdin, use scenario import - --format %s", f.format)
		}
		return "", fmt.Errorf("--format %s: is not known; allowed: %s%s", format, strings.Join(sortedKeys(topologyFormats), " "), hint)
	}
	return format, nil
}

// checkFormat refuses the flags whose results a format can't show.
func (f *topologyFlags) checkFormat(format string, json bool) error {
	switch {
	case format != "" && json:
		return errors.New("--json can't be combined with --format or --out")
	case format != "" && (len(f.cut) > 0 || f.from != ""):
		return errors.New("--format and --out draw the whole graph, so they can't be combined with --cut, --from or --to")
	case format != "" && f.rank && (format != "svg" || !f.ranksCutoffs() || f.trust):
		return errors.New("--format and --out can't be combined with --rank, except as svg with --to and without --by-trust")
	case f.peer != "" && (!f.trust || format != "svg"):
		return errors.New("--peer needs --by-trust and a drawing, such as --out trust.svg")
	case f.suggest > 0 && !slices.Contains([]string{"", "svg", "geojson"}, format):
		return errors.New("only svg and geojson can show --suggest; for other formats, pass the suggested link to --add")
	}
	return nil
}

// draw writes the graph in a format, to stdout or to a file, which appears only when it
// is complete.
func (a *app) draw(v *graphview.View, mesh *scenarios.Mesh, format, out string) error {
	p := v.Picture(mesh)
	if format == "geojson" {
		graphview.PlaceOnEarth(p, mesh)
	}
	if out == "" || out == "-" {
		return a.printData(func(w io.Writer) error { return topologyFormats[format](p, w) })
	}
	file, err := outfile.Create(out)
	if err != nil {
		return withFile(out, err)
	}
	if err := topologyFormats[format](p, file); err != nil {
		file.Abort()
		return withFile(out, err)
	}
	if err := file.Commit(); err != nil {
		return withFile(out, err)
	}
	text := a.printer()
	if v.Cutoffs != nil {
		v.Cutoffs.Print(&text.Printer, a.verbose)
	}
	if v.Suggestions != nil {
		v.PrintSuggestions(&text.Printer)
	}
	return text.Err
}
