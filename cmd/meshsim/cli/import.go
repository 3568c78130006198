package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/internal/diagnostic"
	"meshsim/internal/outfile"
	"meshsim/internal/text/shell"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace/export"
)

// mostNetworkFiles bounds the files of one network, such as the tracks of several devices.
const mostNetworkFiles = 1000

func (a *app) scenarioImport() *cobra.Command {
	var out, format string
	cmd := &cobra.Command{
		Use: "import FILE [FILE…]", Short: "Convert a network file to a scenario",
		Long: `Convert a network file, such as CSV, GraphML or DOT, to a complete scenario with
sample traffic and an expectation that passes. Anything that was ignored, added
or assumed is reported on stderr and in a comment at the top of the scenario.

--assume resolves an ambiguity in a table or network file. It takes:
  ` + strings.ReplaceAll(netfile.AssumptionForms(), "; ", "\n  "),
		Example: "  meshsim scenario import Geant2001.graphml --out geant.toml\n  meshsim run geant.toml\n  meshsim scenario import hills.csv --set topology.range=12km",
		Args:    argCount(1, mostNetworkFiles),
		RunE: func(_ *cobra.Command, args []string) error {
			if err := checkScenarioFile(out, args[0]); err != nil {
				return err
			}
			s, err := a.importNetwork(args, format)
			if err != nil {
				return err
			}
			a.importNotes(s)
			if out == "" || out == "-" {
				return a.printTOML(s.TOML())
			}
			if err := outfile.WriteNew(out, s.TOML()); err != nil {
				return err
			}
			switch {
			case a.json:
				return a.printJSON(struct {
					File string `json:"file"`
				}{out})
			case a.quiet:
				return nil
			}
			return a.printWritten(out)
		},
	}
	cmd.Flags().StringVarP(&out, "out", "o", "", "write the scenario to `FILE`, which must not exist yet (default: print it)")
	cmd.Flags().StringVar(&format, "format", "", "`FORMAT` of the file: "+strings.Join(edit.ImportFormats, " ")+" (default: from its extension)")
	return cmd
}

// checkScenarioFile refuses, before any work is done, a name for a new scenario that is taken
// or promises another format. network is what the scenario is made of, or "".
func checkScenarioFile(out, network string) error {
	if out == "" || out == "-" {
		return nil
	}
	end := ending(out)
	_, drawing := topologyFormats[strings.TrimPrefix(end, ".")]
	_, exported := export.ByEnding(out)
	switch {
	case network != "" && network != "-" && (drawing || end == ".gv"):
		return fmt.Errorf("--out %s: a scenario is TOML, such as village.toml; for this format use: meshsim topology %s --out %s",
			out, fileArgument(network), shell.Quote(out))
	case exported, end == ".html", end != ".txt" && netfile.IsNetworkFile("x"+end):
		return fmt.Errorf("%s: a scenario is a TOML file; use a name such as village.toml", out)
	case end != strings.ToLower(filepath.Ext(out)):
		return fmt.Errorf("%s: a scenario can't be compressed; use a name such as village.toml", out)
	}
	return outfile.CheckNew(out)
}

// importNetwork reads the network that some arguments name, and applies the overrides.
func (a *app) importNetwork(names []string, format string) (*schema.Scenario, error) {
	options, err := a.options()
	if err != nil {
		return nil, err
	}
	switch {
	case format == "" && names[0] == "-":
		return nil, fmt.Errorf("import -: --format is missing; allowed: %s", strings.Join(edit.ImportFormats, " "))
	case format == "":
		s, err := edit.ImportFiles(nil, names, options...)
		if err == nil {
			a.summarize(s, topology.SourcesOf(names)...)
		}
		return s, err
	case len(names) > 1:
		return nil, errors.New("--format applies to a single file; give several files their extensions")
	}
	in, shown, err := a.openFile(names[0])
	if err != nil {
		return nil, err
	}
	defer in.Close()
	var data bytes.Buffer
	s, err := edit.ImportReader(io.TeeReader(in, &data), shown, format, options...)
	if err == nil {
		a.summarize(s, topology.Source{Name: shown, Extension: format, Data: data.Bytes()})
	}
	return s, err
}

// summarize prints how the files of a network were understood.
func (a *app) summarize(s *schema.Scenario, imported ...topology.Source) {
	if a.json || a.quiet {
		return
	}
	for _, line := range topology.Summarize(s, imported, a.assume) {
		a.stderrLine("%s", line)
	}
}

// importNotes prints what an import skipped, added and assumed. A likely mistake in a file is a warning, with the name
// that it has in other commands. The import's own remarks have no name, so they are notes.
func (a *app) importNotes(s *schema.Scenario) {
	if a.json || a.quiet {
		return
	}
	for _, note := range s.Origin().Notes {
		if note.Mistake == "" {
			note.Warning = false
			a.stderrLine("note: %s", note)
			continue
		}
		// s has the name of the network file, whose warnings would therefore be named like those of a scenario.
		warning := run.NoticesOf(&schema.Scenario{}, []diagnostic.Diagnostic{note})[0]
		a.stderrLine("%s", tally.Named(warning).Problem())
	}
}
