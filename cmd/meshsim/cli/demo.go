package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/internal/human"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
)

// defaultDemos are a partition that heals, a liar that is found out, and a slow reader
// that slows down the writer.
var defaultDemos = []string{"abilene-partition", "one-liar", "slow-reader"}

func (a *app) demoCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "demo [NAME]",
		Short: "Run a built-in scenario and describe it phase by phase",
		Long: `Run a built-in scenario and describe it phase by phase. A new phase starts whenever a
fault or an adversary starts or stops, or an operator acts. Without NAME, run three
examples: a partition, a liar and a slow reader.`,
		Example: "  meshsim demo\n  meshsim demo slander-relayed",
		Args:    argCount(0, 1), ValidArgsFunction: completeScenarios,
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return a.demos(defaultDemos)
			}
			return a.demo(args[0])
		},
	}
}

func (a *app) demo(name string) error {
	timeline, err := a.timeline(name)
	if err != nil {
		return err
	}
	if a.json {
		return a.printJSON(timeline.Result)
	}
	p := a.printer()
	p.timeline(timeline)
	return p.err
}

// demos describes several scenarios. The exit status is the most serious one; an
// interruption ends the list.
func (a *app) demos(names []string) error {
	results := []*scenarios.Result{}
	p := a.printer()
	for i, name := range names {
		timeline, err := a.timeline(name)
		if err != nil {
			return err
		}
		results = append(results, timeline.Result)
		if !a.json {
			if i > 0 {
				p.line("\n%s\n", strings.Repeat("─", 78))
			}
			p.timeline(timeline)
		}
		if p.err != nil || timeline.Result.Interrupted {
			break
		}
	}
	if a.json {
		return a.printJSON(map[string]any{"stories": results})
	}
	return p.err
}

// timeline runs a scenario and divides the run into phases.
func (a *app) timeline(name string) (*rerun.Timeline, error) {
	s, err := a.load(name)
	if err != nil {
		return nil, err
	}
	o, _, done := a.watch(s.Name)
	defer done()
	timeline, err := rerun.BuildTimeline(s, o)
	if err != nil {
		return nil, err
	}
	a.setStatus(verdictStatus(timeline.Result, false))
	timeline.Result.Metrics.Links.By = nil
	timeline.Result.Reproduce = a.commandLine(&runRequest{name: name}, timeline.Result, "")
	return timeline, nil
}

func (p *printer) timeline(s *rerun.Timeline) {
	p.line("%s", s.Result.Scenario)
	p.line("")
	for _, line := range s.About {
		p.line("  %s", line)
	}
	p.line("")
	p.line("%s: %s.", plural(int64(len(s.Nodes)), "node"), strings.Join(abridged(s.Nodes, 12), ", "))
	for i := range s.Phases {
		p.line("")
		p.phase(&s.Phases[i])
	}
	p.line("")
	p.line("Expectations:")
	p.checks(s.Result)
	p.line("")
	p.verdict(s.Result)
	p.line("For all metrics: %s", s.Result.Reproduce)
}

func (p *printer) phase(phase *rerun.Phase) {
	active := "no faults"
	if all := slices.Concat(phase.Faults, phase.Misdeeds); len(all) > 0 {
		active = strings.Join(all, " and ")
	}
	p.line("From %v to %v: %s.", phase.From, phase.To, active)
	for _, e := range abridged(phase.Events, 6) {
		p.line("  %s", e)
	}
	if len(phase.Peers) > 0 {
		p.line("  Protocol events: %s.", counts(phase.Peers))
	}
	p.trustStats(&phase.Trust)
	p.claimsStats(&phase.Claims)
	p.traffic(phase)
	p.sessionsStats(&phase.Sessions)
}

// traffic describes the messages of applications.
func (p *printer) traffic(phase *rerun.Phase) {
	if phase.Sent == 0 {
		if len(phase.Events) == 0 && len(phase.Peers) == 0 && len(phase.Claims.Turns) == 0 {
			p.line("  No application traffic.")
		}
		return
	}
	switch {
	case phase.Sessions.Offered == phase.Sent:
		p.line("  %s sent through sessions, %s read%s.", plural(phase.Sent, "message"), human.Count(phase.Delivered), percent(phase.Delivered, phase.Expected))
	case phase.Expected == phase.Sent:
		p.line("  %s sent, %s delivered%s.", plural(phase.Sent, "message"), human.Count(phase.Delivered), percent(phase.Delivered, phase.Expected))
	default:
		p.line("  %s sent, including broadcasts; %s of %s expected deliveries made%s.", plural(phase.Sent, "message"), human.Count(phase.Delivered), human.Count(phase.Expected), percent(phase.Delivered, phase.Expected))
	}
	switch {
	case phase.Delivered == 0:
	case phase.Sessions.Offered == phase.Sent:
		p.line("  Latency until read: %v mean, %v max.", short(int64(phase.Latency)), short(int64(phase.Slowest)))
	default:
		p.line("  Mean latency %v, mean path %.2f hops.", short(int64(phase.Latency)), phase.Hops)
	}
	if len(phase.Drops) > 0 {
		p.line("  Packets dropped: %s.", counts(phase.Drops))
	}
}

// counts lists how often each thing occurred, such as: 3 × loss, 1 × no_route.
func counts(all []rerun.Count) string {
	var words []string
	for _, c := range all {
		words = append(words, fmt.Sprintf("%s × %s", human.Count(c.N), c.What))
	}
	return strings.Join(words, ", ")
}

// abridged returns the first few of a long list.
func abridged(all []string, most int) []string {
	if len(all) <= most {
		return all
	}
	return append(all[:most:most], fmt.Sprintf("… and %d more", len(all)-most))
}
