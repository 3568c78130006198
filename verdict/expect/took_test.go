package expect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTookIsTheLongestWait(t *testing.T) {
	const twice = "1s begin split, down a>b\n 2s end split\n 4s up a>b\n 5s begin split, down a>b\n 6s end split\n"
	for _, form := range []string{Within, Settles} {
		for ending, want := range map[string]int64{"7s up a>b\n 9s over": 2e9, "9s over": 3e9, "20s over": 0} {
			set, problems := Compile([]Spec{{Form: form, Expr: "route('a', 'b').up", After: "split", Limit: 5 * time.Second}}, abc)
			require.Empty(t, problems)
			play(t, set, newScripted(), twice+ending)
			assert.Equal(t, want, set.Results()[0].TookNS, "%s: %s", form, ending)
			assert.Equal(t, ending == "9s over", set.Results()[0].TookAtLeast, "%s: %s", form, ending)
		}
	}
}
