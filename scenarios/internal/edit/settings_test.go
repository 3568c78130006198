package edit_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

func TestWarningsAreResetToTheDefaultOfTheVersion(t *testing.T) {
	omitsWarnings := func(r edit.Reduction) bool { return r.Omits == "trust.warnings" }
	for version, want := range map[int64]string{3: "first_hand", 4: "proof"} {
		s := &schema.Scenario{Version: version, Trust: schema.Trust{Warnings: "relay"}}
		all := edit.Simpler(s)
		all[slices.IndexFunc(all, omitsWarnings)].Do(s)
		assert.Equal(t, want, s.Trust.Warnings)
		assert.False(t, slices.ContainsFunc(edit.Simpler(s), omitsWarnings))
	}
}
