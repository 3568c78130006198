package bugs

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	constant = regexp.MustCompile(`(?m)^\t([A-Z]\w*)$`)
	upper    = regexp.MustCompile(`([a-z])([A-Z])`)
)

func TestEveryConstantHasARow(t *testing.T) {
	text, err := os.ReadFile("bugs.go")
	require.NoError(t, err)
	block, _, _ := strings.Cut(string(text), "\tcount\n")
	var names []string
	for _, m := range constant.FindAllStringSubmatch(block, -1) {
		names = append(names, strings.ToLower(upper.ReplaceAllString(m[1], "${1}_$2")))
	}
	require.Equal(t, names, Names())
	for _, r := range Rows() {
		assert.NotEmpty(t, r.Doc, r.Name)
	}
}

func TestByName(t *testing.T) {
	for i, r := range Rows() {
		k, ok := byName(r.Name)
		assert.True(t, ok)
		assert.Equal(t, Kind(i+1), k)
	}
	k, ok := byName("")
	assert.True(t, ok)
	assert.Equal(t, None, k)
	_, ok = byName("hop_limits")
	assert.False(t, ok)
}

// TestNondeterministicHelpers: successive calls must differ.
func TestNondeterministicHelpers(t *testing.T) {
	assert.NotEqual(t, Counted(7), Counted(7))
	orders := map[string]bool{}
	for range 200 {
		order := MapOrder([]int{1, 2, 3, 4})
		assert.ElementsMatch(t, []int{1, 2, 3, 4}, order)
		orders[fmt.Sprint(order)] = true
	}
	assert.Greater(t, len(orders), 1)
}
