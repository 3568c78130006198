package rules

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOutline(t *testing.T) {
	t.Parallel()
	of := func(text string) outline { return outline{}.add(new(newjsonReader(text)), topLevel) }
	o := of(`{"a":{"b":"1","c":[{"d":"2"}]},"b":{"a":"3"},"d":null}`)
	assert.Empty(t, o.unsorted())
	for path, index := range map[string]int{"a.b": 1, "b.a": 5, "d": 6} {
		assert.Equal(t, index, o.find(path), path)
	}
	for _, path := range []string{"c", "a.a", "a.c.d", "a.d", "d.d"} {
		assert.Equal(t, -1, o.find(path), path)
	}
	assert.Equal(t, `has the member "c" after "d"`, of(`{"b":[{"d":1,"c":2}],"a":3}`).unsorted())
	assert.Equal(t, `has the member "a" after "a"`, of(`{"a":1,"a":2}`).unsorted())
}
