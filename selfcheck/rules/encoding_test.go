//go:build full

package rules

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/tidwall/gjson"
)

func TestUnsorted(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"a":{"b":"1","c":[{"d":"2"},{"a":1}]},"b":{"a":"3"},"d":null}`: "",
		`{"b":[{"d":1,"c":2}],"a":3}`:                                    `has the member "c" after "d"`,
		`{"a":1,"a":2}`:                                                  `has the member "a" after "a"`,
	} {
		assert.Equal(t, want, unsorted(gjson.Parse(text)), text)
	}
}
