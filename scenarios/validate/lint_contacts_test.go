package validate_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const apartMean = " have no path at any time when they send, and nodes don't store messages until the next contact; for example, "

// A pair whose links are never up together is told, and just short of it not.
func TestLintOfContactPlans(t *testing.T) {
	t.Parallel()
	const plan = "source,target,start,end\na,b,1s,5s\nb,c,5s,9s\n"
	ask := func(keys, traffic string) string {
		return scenariotest.ContactsTopology + keys + "[[traffic]]\nfrom = \"a\"\nto = \"c\"\narrivals = \"periodic\"\nrate = \"1/s\"\n" + traffic
	}
	told := func(line int, pairs, example, why string) string {
		return fmt.Sprintf("x.toml:%d: warning: traffic[0].to: %s%s%s; to store them, try routing.strategy = \"epidemic\"%s", line, pairs, apartMean, example, why)
	}
	const one = "1 of the 1 ordered pairs (100 %)"
	for _, c := range []struct{ name, text, plan, want string }{
		{"one after the other", ask("", ""), plan, told(8, one, "a → c", wayMeant)},
		{"together for a nanosecond", ask("", ""), strings.Replace(plan, "b,c,5s", "b,c,4.999999999s", 1), ""},
		{"together, but before it sends", ask("", "start = \"5s\"\n"), strings.Replace(plan, "b,c,5s", "b,c,4s", 1), told(8, one, "a → c", wayMeant)},
		{"together, but after it sends", ask("", "count = 3\n"), strings.Replace(plan, "b,c,5s", "b,c,3s", 1), told(8, one, "a → c", wayMeant)},
		{"together when the last is sent", ask("", "count = 4\n"), strings.Replace(plan, "b,c,5s", "b,c,3s", 1), ""},
		{"a link outside of the plan", ask("", "") + "[[links]]\nbetween = [\"b\", \"c\"]\n", strings.Replace(plan, "b,c,5s,9s", "c,d,1s,2s", 1), "x.toml:12: warning: links[0].between[0] = \"b->c\": is not a link of the topology; link added\nx.toml:12: warning: links[0].between[1] = \"c->b\": is not a link of the topology; link added"},
		{"meant", ask("", "") + "[[expect]]\nat_end = \"drops.no_route > 0\"\n", plan, ""},
		{"flood, on its way meanwhile", ask("[link]\nlatency = \"100ms\"\n[routing]\nstrategy = \"flood\"\n", ""), plan, ""},
		{"flood, too far apart", ask("[link]\nlatency = \"1ms\"\n[routing]\nstrategy = \"flood\"\n", ""), strings.Replace(plan, "b,c,5s", "b,c,6s", 1), told(12, one, "a → c", wayMeant)},
		{"direct", ask("[routing]\nstrategy = \"direct\"\n", "start = \"5s\"\n"), "source,target,start,end\na,c,1s,5s\na,b,1s,9s\nb,c,1s,9s\n", told(10, one, "a → c", wayMeant)},
		{"after the end", ask("", ""), "source,target,start,end\na,b,1s,5s\nb,c,1s,2s\nc,a,10s,11s\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenariotest.Parse(c.text, "plan", c.plan)
			require.NoError(t, err)
			assert.Equal(t, c.want, scenariotest.Warnings(s))
		})
	}
}

// A long plan is looked at in fewer spans, of which none is longer for the work of
// one; then fewer pairs are told, and that is said.
func TestLintOfALongContactPlan(t *testing.T) {
	testsize.FullOnly(t)
	var plan strings.Builder
	plan.WriteString("source,target,start,end\nx,y,0s,100s\ny,z,2000s,2100s\n")
	for i := range 20_000 { // the ends of a star never meet
		fmt.Fprintf(&plan, "hub,n%d,%dms,%dms\n", i%300, 100*i, 100*i+100)
	}
	s, err := scenariotest.Parse(scenariotest.ContactsTopology+"[[traffic]]\nrate = \"0.001/s\"\n[[traffic]]\nfrom = \"x\"\nto = \"z\"\nrate = \"0.1/s\"\n", "plan", plan.String())
	require.NoError(t, err)
	s.Duration = 2200 * time.Second
	assert.Contains(t, scenariotest.Warnings(s), `traffic[1].to: 1 of the 1 ordered pairs (100 %)`+apartMean+"x → z; there may be more, because the plan's 20002 intervals were merged into 45 for this check; ")
}
