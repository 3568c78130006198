package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// weightSource is the column that --weight names.
type weightSource struct {
	column string
	files  []string // that may have it
	assume []string // as the user gave them
}

// fileAndColumn requires a dot or a slash in FILE, because columns such as building:flats contain colons too.
var fileAndColumn = regexp.MustCompile(`^(.*[./][^:]*):(.*)$`)

// weightSource reads --weight [FILE:]COLUMN. It keeps the import from warning that the column is ignored.
func (a *app) weightSource(flag string, args []string) weightSource {
	w := weightSource{flag, args, a.assume}
	if m := fileAndColumn.FindStringSubmatch(flag); m != nil {
		w.column, w.files = m[2], []string{m[1]}
	}
	imported := func(file string) bool {
		weights, _, _ := w.read(file, func(string) bool { return true }) // readWeights reports the problems
		return weights != nil && slices.Contains(args, file)
	}
	if w.column != "" && slices.ContainsFunc(w.files, imported) {
		// Headers match by their words alone, so "_" can replace the signs that would end the name.
		a.assume = append(a.assume, strings.NewReplacer("=", "_", ":", "_").Replace(w.column)+"=comment")
	}
	return w
}

// readWeights returns the weights by node id, from the first file that has them; nil without --weight.
func (a *app) readWeights(w weightSource, mesh *scenarios.Mesh) (map[string]float64, error) {
	if w.column == "" {
		return nil, nil
	}
	for _, file := range w.files {
		weights, problems, err := w.read(file, func(id string) bool {
			_, known := mesh.Lookup(id)
			return known || mesh.Ambiguity(id) != ""
		})
		if err != nil {
			return nil, fmt.Errorf("--weight [FILE:]COLUMN needs a table of nodes: %s: %w", file, err)
		}
		for _, p := range problems {
			if p.Warning {
				a.stderrLine("%s:%d: warning: %s", file, p.Line, p.Message)
			} else {
				err = errors.Join(err, fmt.Errorf("%s:%d: %s", file, p.Line, p.Message))
			}
		}
		if err == nil && len(weights) == 0 {
			continue
		}
		if missing := int64(len(mesh.Nodes) - len(weights)); err == nil && missing > 0 {
			a.stderrLine("%s: warning: no row for %s; assuming a weight of 0", file, human.Plural(missing, "node", "nodes"))
		}
		if err != nil {
			return nil, err
		}
		return weightsByID(weights, mesh, file)
	}
	const message = "--weight: found no table of these nodes with a column %q in %s; FILE:COLUMN names another file"
	return nil, fmt.Errorf(message, w.column, strings.Join(w.files, ", "))
}

// weightsByID replaces the names that a file uses by ids.
func weightsByID(weights map[string]float64, mesh *scenarios.Mesh, file string) (map[string]float64, error) {
	byID := map[string]float64{}
	for _, name := range sortedKeys(weights) {
		n, err := mesh.ResolveNode(name)
		if err != nil {
			return nil, withFile(file, err)
		}
		byID[mesh.Nodes[n].ID] += weights[name]
	}
	return byID, nil
}

func (w weightSource) read(file string, isNode func(string) bool) (map[string]float64, []diagnostic.Diagnostic, error) {
	data, err := topology.ReadLimited(schema.Disk, file, topology.MaxTableBytes)
	if err != nil {
		return nil, nil, err
	}
	var words []string // only those about notation: the others describe the network's columns
	for _, word := range w.assume {
		word = strings.TrimPrefix(strings.TrimPrefix(word, file+":"), filepath.Base(file)+":")
		if strings.HasPrefix(word, "decimal=") || strings.HasPrefix(word, "encoding=") {
			words = append(words, word)
		}
	}
	assume, _, invalid := netfile.ParseAssumptions(words, nil)
	if invalid != "" {
		return nil, nil, errors.New(invalid)
	}
	text, err := topology.TextOf(data, file, words, false)
	if err != nil {
		return nil, nil, err
	}
	weights, problems := netfile.ReadWeights(text, w.column, &assume, isNode)
	return weights, problems, nil
}
