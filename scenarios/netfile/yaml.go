package netfile

import (
	"errors"
	"strings"

	"go.yaml.in/yaml/v3"

	"meshsim/scenarios/internal/tojson"
)

// parseYAML reads the shapes of JSON in YAML. The text is written as JSON with each value
// on its line, so that messages have it.
func parseYAML(b *builder, text string) {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(text), &document); err != nil || len(document.Content) == 0 {
		b.stop(1, "syntax: %s", yamlError(err))
		return
	}
	converted, line, problem := tojson.YAML(document.Content[0], 4*len(text)+1<<16, maxDepth)
	if problem != "" {
		b.stop(line, "syntax: %s", problem)
		return
	}
	parseJSON(b, converted)
}

func yamlError(err error) string {
	if err == nil {
		err = errors.New("the document is empty")
	}
	return shorten(strings.ReplaceAll(strings.TrimPrefix(err.Error(), "yaml: "), "\n", "; "))
}
