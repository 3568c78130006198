package repo_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// Otherwise Go's test cache would answer for a new RAPID_SEED. The searches of meshtest and gen prevent that themselves.
func TestPackagesThatCallRapidUseTestsize(t *testing.T) {
	testsize.FullOnly(t)
	callsRapid := regexp.MustCompile(`\brapid\.(Make)?Check\(`)
	callsTestsize := regexp.MustCompile(`\btestsize\.(Main|Run)\(m,`)
	searches := map[string]bool{}
	sized := map[string]bool{}
	for _, s := range readModule(t) {
		if s.isTest() && callsRapid.Match(s.text) {
			searches[s.dir()] = true
		}
		if s.isTest() && callsTestsize.Match(s.text) {
			sized[s.dir()] = true
		}
	}
	assert.NotEmpty(t, searches)
	for dir := range searches {
		assert.True(t, sized[dir], "%s needs a TestMain that calls testsize.Main", dir)
	}
}
