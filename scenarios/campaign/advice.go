package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/effective"
	"meshsim/internal/fuzz/recovery"
)

// advise adds to a report how to read its failures.
func (c *Campaign) advise(r *Report) {
	if !recovery.PlanOf(c.Scenario).HasControl() {
		c.suggestRecovery(r, time.Duration(r.Faults.EndNS))
	}
	for i := range r.Signatures {
		f := &r.Signatures[i]
		if hint := c.stageHint(f); hint != "" {
			f.Hints = append(f.Hints, hint)
		}
	}
}

// suggestRecovery names the expectations on service that have failed, or that are due before the faults end.
func (c *Campaign) suggestRecovery(r *Report, faultsEnd time.Duration) {
	var names []string
	for _, x := range c.Scenario.Expects {
		expression := *effective.Expression(&x)
		name := cmp.Or(x.Name, expression)
		failed := slices.ContainsFunc(r.Signatures, func(f Failure) bool { return f.id.Name == name && f.id.Expr == expression })
		isDueEarly := x.By > 0 && x.By <= faultsEnd
		if (failed || isDueEarly) && recovery.NeedsService(expression) {
			names = append(names, strconv.Quote(name))
		}
	}
	if names == nil {
		return
	}
	advice := fmt.Sprintf("generated faults may fail %s even in a healthy mesh; to judge service only after them, "+
		"add --judge recovery or set fuzz.judge", strings.Join(names, ", "))
	r.Faults.Advice = []string{advice}
	for i := range r.Signatures {
		if f := &r.Signatures[i]; recovery.NeedsService(f.id.Expr) {
			f.Hints = append(f.Hints, advice)
		}
	}
}
