package netfile

import (
	"errors"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"meshsim/netmodel/netfile/internal/tojson"
)

// maxAliasBytes is what aliases may add to a text. Apart from that, JSON's quotes and brackets may quadruple it.
const maxAliasBytes = 16 << 20

// parseYAML reads the shapes of JSON in YAML. The text is written as JSON with each value
// on its line, so that messages have it.
func parseYAML(b *builder, text string) {
	if line := b.syntax.secondYAMLLine; line > 0 { // An earlier reading has found it.
		b.furtherDocument(line)
	}
	if b.syntax.yamlAsJSON == "" {
		root := b.firstYAMLDocument(text)
		if root == nil {
			return
		}
		converted, line, problem := tojson.YAML(root, 4*len(text)+maxAliasBytes, maxDepth, resolveYAML)
		if problem != "" {
			b.stop(line, "syntax: %s", problem)
			return
		}
		b.syntax.yamlAsJSON = converted
	}
	parseJSON(b, b.syntax.yamlAsJSON)
}

// firstYAMLDocument returns the root of the first document that isn't empty, or nil after an error.
func (b *builder) firstYAMLDocument(text string) (root *yaml.Node) {
	in := yaml.NewDecoder(strings.NewReader(text))
	for {
		var document yaml.Node
		switch err := in.Decode(&document); {
		case err != nil && root == nil:
			b.stop(1, "syntax: %s", yamlError(err))
			return nil
		case errors.Is(err, io.EOF):
			return root
		case err == nil && document.Content[0].ShortTag() == "!!null":
		case root == nil:
			root = document.Content[0]
		default:
			b.syntax.secondYAMLLine = max(1, document.Line)
			b.furtherDocument(b.syntax.secondYAMLLine)
			return root
		}
	}
}

// resolveYAML decodes the booleans and numbers that only YAML spells so, such as True and 1_000. It
// returns nil under other keys, where the same words may be the names of nodes.
func resolveYAML(key string, scalar *yaml.Node) any {
	var directed bool
	if key == "directed" && scalar.Decode(&directed) == nil {
		return directed
	}
	isNumeric := scalar.ShortTag() == "!!int" || scalar.ShortTag() == "!!float"
	if !isNumeric || !strings.ContainsAny(scalar.Value, "_xob") {
		return nil
	}
	var number float64
	for _, of := range []owner{ofNode, ofLink} {
		isQuantity := !slices.Contains(textKeys, meaningOf(of, key).key)
		if isQuantity && scalar.Decode(&number) == nil {
			return number
		}
	}
	return nil
}

var textKeys = []key{unknown, label, direction, descriptive}

func yamlError(err error) string {
	if errors.Is(err, io.EOF) {
		err = errors.New("the document is empty")
	}
	return shorten(strings.ReplaceAll(strings.TrimPrefix(err.Error(), "yaml: "), "\n", "; "))
}
