package expect

import (
	"strings"
	"testing"

	"github.com/expr-lang/expr/builtin"
	"github.com/stretchr/testify/assert"
)

func TestListedFunctionsExist(t *testing.T) {
	for _, row := range functions {
		assert.Subset(t, builtin.Names, strings.Fields(row[0]))
	}
}

func TestLanguageIsComplete(t *testing.T) {
	for _, s := range append(Language(), MetricSections()...) {
		assert.True(t, s.Text != "" || len(s.Rows) > 0, s.Title)
		for _, row := range s.Rows {
			assert.NotContains(t, row[1], "`")
			assert.NotContains(t, row[1], "\n")
			assert.True(t, row[1] != "" && row[1] != ": " || row[0] == "true, false", row[0])
		}
	}
}
