package sweep

import (
	"regexp"
	"slices"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// This file lets a stored run outlive an edit of allow_warnings.

// onlyWarns matches the families whose entries in allow_warnings can accept a warning, or an input that would be refused,
// but change no verdict or metric. Any other entry is part of a point's ID, so a new family is safe without being listed.
var onlyWarns = regexp.MustCompile(`^(?:before_fault|blocked_relay|changed_run|evicted_claims|exec|failover|file|full_link|hop_limit|` +
	`ignored_block|local_state|lockstep|no_trust|optimistic_routes|own_messages|restarts|router_contacts|scenario|stray_control|` +
	`unchecked_payloads|undelivered|unforeseen_trust|unread_default_params|unread_params)(?::|$)`)

// mayExcuseIdle matches the names of lints that may also accept a fault or adversary that never acts, or an instant reroute.
var mayExcuseIdle = regexp.MustCompile(`^scenario:(?:fault|adversary)`)

// mayAcceptLoad matches the names that may accept part of a load. A run leaves that part out before it decides to warn.
var mayAcceptLoad = regexp.MustCompile(`^scenario:(?:topology\.path|traffic.*\.(?:interval|rate|file)|` +
	`.*\.(?:bandwidth|uplink|downlink|heartbeat|(?:hello|advertise|announce)_interval))(?::overloaded|:busy_channel)?$`)

// splitAllowed separates the entries of allow_warnings that may decide a run's result from those that only accept warnings.
func splitAllowed(s *schema.Scenario) (deciding, accepting []string) {
	for _, entry := range s.AllowWarnings {
		if onlyWarns.MatchString(entry) && !mayExcuseIdle.MatchString(entry) && !mayAcceptLoad.MatchString(entry) {
			accepting = append(accepting, entry)
		} else {
			deciding = append(deciding, entry)
		}
	}
	return deciding, accepting
}

// separateAllowed gives points their own IDs if they differ only in the warnings that they accept. They would share their runs otherwise.
func (p *Plan) separateAllowed() {
	first := map[string][]string{}
	for i := range p.Points {
		point := &p.Points[i]
		if allowed, seen := first[point.ID]; !seen {
			first[point.ID] = point.allowed
		} else if !slices.Equal(allowed, point.allowed) {
			for _, entry := range point.allowed {
				point.ID += " " + schema.Quote(entry)
			}
			point.ID += " allowed"
		}
	}
}

// rejudge judges the warnings of the stored runs by the current allow_warnings, and forgets the runs for which it can't.
// It returns the keys of the runs that it changed.
func (s *Sweep) rejudge(tasks int) (changed []runKey) {
	for task := range tasks {
		key, _ := s.Plan.task(task, s.Shard)
		point, stored := &s.Plan.Points[task%len(s.Plan.Points)], s.runs[key]
		if stored == nil || slices.Equal(stored.allowed, point.allowed) {
			continue
		}
		if s.stopped() || !stored.rejudge(point.scenario.WithSeed(key.seed)) {
			delete(s.runs, key)
			continue
		}
		stored.allowed = point.allowed
		changed = append(changed, key)
	}
	return changed
}

// rejudge gives the run the warnings that it would have in this scenario. It reports false if only a new run can tell.
func (r *Run) rejudge(s *schema.Scenario) bool {
	problems, err := validate.Validate(s)
	if err != nil {
		return false
	}
	all := run.NoticesOf(s, problems)
	for _, w := range r.warnings {
		if w.Source == run.FromScenario || w.Source == run.FromDataFile {
			continue
		}
		wasListed, isListed := warnname.Allows(r.allowed, w.Kind), warnname.Allows(s.AllowWarnings, w.Kind)
		if wasListed && !isListed && w.Kind == "undelivered" { // the run may have excused the losses itself
			return false
		}
		w.Allowed = isListed || w.Allowed && !wasListed
		all = append(all, w)
	}
	r.warnings = withoutPlaces(all)
	return true
}
