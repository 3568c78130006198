package trustlaws

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/sim"
)

func (c *Check) report(h history, b *breach) string {
	broken := c.suspects(h, b)
	var names []string
	for _, l := range broken {
		names = append(names, strconv.Quote(string(l)))
	}
	text := fmt.Sprintf("the rule breaks the law %s. History of n%d", strings.Join(names, " or "), c.subjects[h.peer])
	if strings.Contains(c.describe(h), "  + ") {
		text += ", in which the lines marked + shouldn't matter"
	}
	text += fmt.Sprintf(":\n%sNow %s", c.describe(h), b.text)
	text += "."
	if b.view != "" {
		text += fmt.Sprintf("\nDescribe says %q.", b.view)
	}
	switch {
	case slices.Contains(broken, lawVolatile):
		text += "\nIf the model keeps its records in NodeEnv.Store, set TrustRule.Stored."
	case slices.ContainsFunc(broken, func(l law) bool { return slices.Contains(optionalLaws, l) }):
		text += "\nIf that is by design, add the law to TrustRule.Except."
	}
	if slices.Contains(broken, lawClock) {
		text += "\nThe clock law allows periods that divide a week, measured with NodeEnv.Monotonic. " +
			"Try such a period first, because an exception also hides bugs with clock jumps."
	}
	return text
}

// suspects returns the laws that a shrunk history breaks. If the nodes disagree, those are the laws of the differences
// that shrinking has left.
func (c *Check) suspects(h history, b *breach) (broken []law) {
	restarts := h.has(func(s step) bool { return s.act == actRestart })
	switch {
	case !c.isDeterministic(h):
		return []law{lawTwice}
	case restarts && !c.Stored && b.law != lawContract && c.play(h, alone).breach == nil: // the ideal node gets an empty store
		return []law{lawVolatile}
	case b.law != "":
		return []law{b.law}
	}
	add := func(is bool, l law) {
		if is && !slices.Contains(broken, l) {
			broken = append(broken, l)
		}
	}
	add(h.renamed > 0, lawIDs)
	add(h.late+h.old > 0, lawClock)
	add(restarts && c.Stored && c.keeps(lawRestart), lawRestart)
	for _, l := range h.loops {
		for _, s := range l.steps {
			add(s.law != "", s.law)
			add(s.law == "" && s.act == actOverride && c.keeps(lawOverride), lawOverride)
		}
	}
	if c.Ignores != nil {
		attentive := c.with(Rule{Stored: c.Stored, Except: c.Except})
		add(attentive.breachIn(h) == nil, lawIgnores)
	}
	add(broken == nil, lawTwice)
	return broken
}

// isDeterministic reports whether two nodes that see the same steps always agree. The order of a map can look like any other fault.
func (c *Check) isDeterministic(h history) bool {
	const tries = 30
	bare := c.with(Rule{Stored: c.Stored, Except: c.Except})
	findings := map[string]bool{} // a broken law ends a game before the nodes can disagree, so compare the games too
	for range tries {
		switch b := bare.play(h, twins).breach; {
		case b == nil:
			findings[""] = true
		case b.law == "":
			return false
		default:
			findings[b.text] = true
		}
	}
	return len(findings) == 1
}

// describe omits what can't have an effect, and marks with + what only the second node sees.
func (c *Check) describe(h history) string {
	var text strings.Builder
	line := func(on int, mark, format string, args ...any) {
		if on > 0 {
			fmt.Fprintf(&text, "  %s %s\n", mark, fmt.Sprintf(format, args...))
		}
	}
	line(h.renamed, "+", "the peer is n%d instead of n%d", c.subjects[h.peer], c.plainID(h))
	line(h.late, "+", "the clock starts ten years later")
	line(h.old, "+", "the node has been running for ten weeks")
	line(h.anchor, " ", "the peer is an anchor")
	for _, l := range h.loops {
		indent := ""
		if l.rounds > 1 {
			line(1, " ", "%d rounds of:", l.rounds)
			indent = "  "
		}
		for _, s := range l.steps {
			mark := " "
			if s.law != "" {
				mark = "+"
			}
			line(s.times, mark, "%s%s", indent, s.describe(c.othersOf(c.subjects[h.peer], s.first, s.others)))
		}
	}
	return text.String()
}

func (s step) describe(others []sim.NodeID) string {
	text := s.act.name
	if s.times > 1 && s.act != actLiesToEnd {
		text = fmt.Sprint(s.times, " × ", text)
	}
	if s.domain > 0 {
		text += " in the domain " + domains[s.domain]
	}
	if len(others) > 0 {
		text += fmt.Sprint(" about n", others[0])
	}
	if len(others) > 1 {
		text += fmt.Sprintf(" and %d more", len(others)-1)
	}
	switch pause := time.Duration(s.pause) * time.Millisecond; {
	case s.act == actWait:
		text = fmt.Sprint("wait ", pause*time.Duration(s.times))
	case pause > 0 && s.times > 1:
		text += fmt.Sprint(", each after ", pause)
	case pause > 0:
		text += fmt.Sprint(", after ", pause)
	}
	return text
}
