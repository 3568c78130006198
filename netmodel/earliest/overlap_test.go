package earliest

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestContacts(t *testing.T) {
	type contacts = []Contact
	some := contacts{{Start: 0, End: 4}, {Start: 6, End: 9}}
	for name, c := range map[string]struct {
		other, want contacts
		ok          bool
	}{
		"always up":     {nil, some, true},
		"overlapping":   {contacts{{Start: 2, End: 7}, {Start: 8, End: 20}}, contacts{{Start: 2, End: 4}, {Start: 6, End: 7}, {Start: 8, End: 9}}, true},
		"only touching": {contacts{{Start: 4, End: 6}}, nil, false},
	} {
		for _, pair := range [][2]contacts{{some, c.other}, {c.other, some}} {
			got, ok := Overlap(pair[0], pair[1])
			assert.Equal(t, c.want, got, name)
			assert.Equal(t, c.ok, ok, name)
		}
	}
}
