package weakdisk

import (
	"cmp"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// What the commands say about such a failure, briefly and in full.
const (
	Label = "safe on ext4"
	Mark  = Label + `: this failure needs a weaker file system; set disk = "ext4" to look only for others`
)

// seeds is the number of runs that must pass on ext4. One is not enough, since an outcome that ext4 allows may show the same bug.
const seeds = 16

// Needed reports whether a scenario fails after a power failure whose outcome ext4 rules out, and passes on ext4.
// If a run can't be finished, the answer is false.
func Needed(s *schema.Scenario, o scenarios.Options) bool {
	ext4, differs := onExt4(s)
	if !differs || !slices.ContainsFunc(s.Faults, cutsPower) {
		return false
	}
	var weak detector
	o.Trace, o.Sinks, o.Answers, o.OnFailed, o.OnNote = nil, []trace.Sink{&weak}, nil, nil, func(_, _ string) {}
	if r, err := run.Run(s, o); err != nil || r.Verdict != scenarios.Failed || !weak.seen {
		return false
	}
	o.Sinks = nil
	for i := range sim.Seed(seeds) {
		if r, err := run.Run(ext4.WithSeed(s.Seed^i), o); err != nil || r.Interrupted || r.Verdict == scenarios.Failed {
			return false
		}
	}
	return true
}

func cutsPower(f schema.Fault) bool {
	crash, crashes := f.Kind.(schema.NodeCrash)
	_, churns := f.Kind.(schema.Churn)
	return churns || crashes && !crash.Kills()
}

// onExt4 returns the scenario with "ext4" in place of "private", and whether it had such a disk.
func onExt4(s *schema.Scenario) (*schema.Scenario, bool) {
	if !assemble.HasHosts(s) {
		return s, false
	}
	isPrivateByDefault := cmp.Or(s.NodeDefaults.Disk, schema.DefaultDisk) == "private"
	isPrivate := func(n schema.Node) bool { return n.Disk != nil && *n.Disk == "private" }
	if !isPrivateByDefault && !slices.ContainsFunc(s.Nodes, isPrivate) {
		return s, false
	}
	s = s.Clone()
	if isPrivateByDefault {
		s.NodeDefaults.Disk = "ext4"
	}
	for i, n := range s.Nodes {
		if isPrivate(n) {
			s.Nodes[i].Disk = new("ext4")
		}
	}
	return s, true
}

// detector looks for an outcome that ext4 rules out.
type detector struct{ seen bool }

// Emit implements trace.Sink.
func (d *detector) Emit(e *trace.Event) {
	d.seen = d.seen || trace.IsLogLine(e) && trace.LogLineOf(e).Level == trace.WeakDiskLevel
}
