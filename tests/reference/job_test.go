//go:build full

package reference

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/sim"
)

const (
	ms     = time.Millisecond
	second = time.Second

	duration  = 60 * second
	flowName  = "flow"
	otherFlow = "other"

	maxNodes       = 7
	broadcastNodes = 4 // in every mesh with broadcasts
	trustingNodes  = 5 // in every mesh with trust
)

// flowNames are the traffic entries whose messages the model follows.
var flowNames = []string{flowName, otherFlow}

// A job is a scenario file. Only what the model needs to know has a field of its own.
type job struct {
	keys          []string
	warmup, drain time.Duration
	faults        []fault
	checks        []check
	liars         []sim.NodeID
}

type fault struct {
	name, keys       string
	at, until, every time.Duration
}

// A check is an expectation: a condition, and when it must hold.
type check struct {
	condition
	form, after     string
	from, by, limit time.Duration
}

func (j *job) set(format string, values ...any) {
	j.keys = append(j.keys, fmt.Sprintf(format, values...))
}

func (j job) hasStores() bool { return slices.Contains(j.keys, "routing.strategy = 'epidemic'") }

func (j job) fault(name string) fault {
	return j.faults[slices.IndexFunc(j.faults, func(f fault) bool { return f.name == name })]
}

func (f fault) outlastsRun() bool { return f.until == 0 || f.until > duration }

func (f fault) String() string {
	return fmt.Sprintf("{ name = %q, %s%s%s%s }", f.name, f.keys, timeKey("at", f.at), timeKey("until", f.until), timeKey("every", f.every))
}

func (c check) String() string {
	after := ""
	if c.after != "" {
		after = fmt.Sprintf(", after = %q", c.after)
	}
	return fmt.Sprintf("{ %s = %q%s%s%s%s }", c.form, c.expr, after, timeKey("from", c.from), timeKey("by", c.by), timeKey("limit", c.limit))
}

func timeKey(key string, d time.Duration) string {
	if d == 0 {
		return ""
	}
	return fmt.Sprintf(", %s = %q", key, d)
}

// String returns the job's file.
func (j job) String() string {
	var file strings.Builder
	fmt.Fprintf(&file, "version = 5\nduration = %q\nlink.latency = '5ms'\n", duration)
	fmt.Fprintf(&file, "measure = { warmup = %q, drain = %q }\n%s\n", j.warmup, j.drain, strings.Join(j.keys, "\n"))
	file.WriteString("fault = [\n")
	for _, f := range j.faults {
		fmt.Fprintf(&file, "  %v,\n", f)
	}
	file.WriteString("]\nexpect = [\n")
	for i, c := range j.checks {
		fmt.Fprintf(&file, "  { name = 'check %d', %s,\n", i+1, c.String()[2:])
	}
	return file.String() + "]\n"
}
