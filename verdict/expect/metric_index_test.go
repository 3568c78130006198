package expect

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// A metric that lost its denominator or bound in a partial index would pass without proof.
func TestPartialIndexEqualsTheWholeOne(t *testing.T) {
	classes, flows := []string{"web"}, []string{"bulk"}
	describe := func(m *metrics, into map[string]string) map[string]string {
		for path, l := range m.byPath {
			into[path] = fmt.Sprint(l.path, l.unit, l.latency, l.hindsight, l.atEnd, l.none,
				l.plus != nil, l.minus != nil, l.sessions != nil, l.bound != nil, l.messages != nil)
		}
		return into
	}
	whole := &metrics{}
	whole.index(allRoots, classes, flows)

	parts := map[string]string{}
	for _, root := range metricRoots {
		part := &metrics{}
		part.index(root, classes, flows)
		assert.Equal(t, []string{root}, part.inGroup[""])
		describe(part, parts)

		part.index(allRoots, classes, flows)
		assert.Equal(t, describe(whole, map[string]string{}), describe(part, map[string]string{}), "after %s", root)
		assert.Len(t, part.optional, len(whole.optional))
	}
	assert.Equal(t, describe(whole, map[string]string{}), parts)
}
