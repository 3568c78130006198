package recovery

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// In the next three tables, a flow with due: 100 and surviving: 0.5 has 50 possible deliveries, with a deviation of 5.

func TestFlowIsLossy(t *testing.T) {
	for name, test := range map[string]struct {
		flow flow
		want bool
	}{
		"a tenth is lost":              {flow{due: 100, delivered: 90, surviving: 1, unexplained: 10}, false},
		"over a tenth is lost":         {flow{due: 100, delivered: 89, surviving: 1, unexplained: 11}, true},
		"two deviations":               {flow{due: 100, delivered: 40, surviving: 0.5, unexplained: 10}, false},
		"over two deviations":          {flow{due: 100, delivered: 39, surviving: 0.5, unexplained: 11}, true},
		"over a tenth of the possible": {flow{due: 10_000, delivered: 4499, surviving: 0.5, unexplained: 501}, true},
		"a tiny flow delivers once":    {flow{due: 4, delivered: 1, surviving: 0.5, unexplained: 1}, false},
		"a tiny flow delivers nothing": {flow{due: 4, surviving: 0.5, unexplained: 2}, true},
		"crashes explain every loss":   {flow{due: 100}, false},
	} {
		assert.Equal(t, test.want, test.flow.isLossy(), name)
	}
}

func TestFlowFallsShort(t *testing.T) {
	for name, test := range map[string]struct {
		flow flow
		want bool
	}{
		"no end has crashed":   {flow{due: 5, delivered: 4, surviving: 1, unexplained: 1}, true},
		"four deviations":      {flow{due: 100, delivered: 30, surviving: 0.5, unexplained: 20}, false},
		"over four deviations": {flow{due: 100, delivered: 29, surviving: 0.5, unexplained: 21}, true},
	} {
		assert.Equal(t, test.want, test.flow.fallsShort(), name)
	}
}

func TestFlowIsDead(t *testing.T) {
	for name, test := range map[string]struct {
		flow flow
		want bool
	}{
		"half is lost":                {flow{due: 100, delivered: 50, surviving: 1, unexplained: 50}, false},
		"over half is lost":           {flow{due: 100, delivered: 49, surviving: 1, unexplained: 51}, true},
		"half of the possible":        {flow{due: 100, delivered: 25, surviving: 0.5, unexplained: 25}, false},
		"over half of the possible":   {flow{due: 100, delivered: 24, surviving: 0.5, unexplained: 26}, true},
		"four losses may be noise":    {flow{due: 4, surviving: 1, unexplained: 4}, false},
		"five losses are not":         {flow{due: 5, surviving: 1, unexplained: 5}, true},
		"crashes do not reduce noise": {flow{due: 100, delivered: 5, surviving: 0.25, unexplained: 20}, false},
		"conditions check the losses": {flow{due: 100, surviving: 1}, false},
	} {
		assert.Equal(t, test.want, test.flow.isDead(), name)
	}
}
