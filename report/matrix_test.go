package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMatrixLabelsFit(t *testing.T) {
	const gap = 5 // between a label and its cells
	// The widths are those of DejaVu Sans at 11 px.
	for name, width := range map[string]int{"home-10": 48, "1000000000": 69, "WWW": 32} {
		assert.GreaterOrEqual(t, labelWidth(name), gap+width, name)
	}
}
