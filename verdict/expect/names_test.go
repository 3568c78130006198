package expect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesIn(t *testing.T) {
	for expression, want := range map[string]string{
		"traffic.lost + traffic . lost < traffic['sent']": "traffic.lost traffic.sent",
		"fault('traffic.lost').active // drops.loss":      "fault().active",
		"last('1s').traffic.in_time('1s') > 0":            "last().traffic.in_time()",
		"let a = honest; all(nodes, route(a[0], #).up)":   "honest nodes route().up",
		"traffic[0].size > 1":                             "traffic[].size",
		"traffic.lost <":                                  "",
	} {
		assert.Equal(t, want, strings.Join(NamesIn(expression), " "), expression)
	}
}
