package sweep

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPercentagesArePlacedToScale(t *testing.T) {
	for values, want := range map[string]float64{
		"0% 10% 40%":  0.25,
		"0% 0.1% 40%": 0.5, // the labels would overlap
		"10% 0% 40%":  0.5,
		"0% 10% none": 0.5,
	} {
		x, _ := placeColumns(strings.Fields(values))
		assert.InDelta(t, want, (x[1]-x[0])/(x[2]-x[0]), 1e-9, values)
	}
}
