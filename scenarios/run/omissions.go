package run

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"meshsim/internal/text/human"
	"meshsim/scenarios/validate"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

// Omissions tells expectations what the metrics of this run may leave out.
func (o *observer) Omissions() []expect.Omission {
	all := o.modelLimits()
	if len(o.run.Mesh.MissingLatencies()) > 0 {
		all = append(all, o.run.missingLatency())
	}
	return all
}

// modelLimits returns the omissions that come from the model. Unlike a missing latency, they have no note.
func (o *observer) modelLimits() []expect.Omission {
	r := o.run
	all := r.hiddenLoops()
	if r.resends != nil {
		all = append(all, expect.Omission{Name: "resent", Affects: countsMessages, Reason: r.describeResends, VoidsFailures: true})
	}
	if r.Mesh.Radio != nil {
		all = append(all, expect.Omission{
			Name: "duty_cycle", Affects: isOneOf("drops.duty_cycle", "traffic.lost_by.duty_cycle"),
			Reason: r.pendingDutyCycle, OnlyAtEnd: true, IsLowerBound: true,
		})
	}
	if r.Mesh.Radio != nil && r.Scenario.Radio.Preset == "wifi" {
		all = append(all, expect.Omission{Name: "busy_channel", Affects: measuresService, Reason: o.unvalidatedWiFi()})
	}
	return all
}

// warnOfOmissions tells readers of the metrics about the limits of the model, unless a vacuous check already does.
func (r *execution) warnOfOmissions(res *Result) {
	for _, o := range r.observer.modelLimits() {
		if o.FollowsOutages || r.expects.IsVacuousOn(o.Affects) {
			continue
		}
		if reason := o.Reason(); reason != "" {
			res.warn(o.Name, reason)
		}
	}
}

func isOneOf(paths ...string) func(string) bool {
	return func(path string) bool { return slices.Contains(paths, path) }
}

// measuresService reports whether a metric depends on which messages arrive, or when.
func measuresService(path string) bool {
	groups := []string{"traffic.latency_ns", "traffic.requests.round_trip_ns", "traffic.in_time", "traffic.lost_by", outage.Metric}
	return metricdef.CountsDeliveries(path) || slices.ContainsFunc(groups, func(group string) bool { return strings.HasPrefix(path, group) })
}

// countsMessages reports whether a metric changes if one message counts as several.
func countsMessages(path string) bool {
	return strings.HasPrefix(path, "traffic.") && !strings.HasPrefix(path, "traffic.hops.")
}

// pendingDutyCycle describes a radio that would reach its duty cycle in a longer run, or returns "".
func (r *execution) pendingDutyCycle() string {
	var m trace.Summary
	r.world.Metrics().FillGroup(&m, "drops")
	use, limit := r.world.Metrics().ChannelUse(), float64(r.Mesh.Radio.DutyCycle)/float64(sim.One)
	if use.Duty <= limit || m.Drops[trace.DutyCycle.String()] > 0 {
		return ""
	}
	return fmt.Sprintf("%s sent for %s of the time, and at that rate would exceed radio.duty_cycle (%s of an hour); "+
		"the run ended before the limit applied, so send less or extend duration",
		r.Mesh.Nodes[use.Busiest].ID, human.Percentage(use.Duty), human.Percentage(limit))
}

const (
	// validatedWiFiLoad is the utilization up to which the preset wifi matches ns-3 despite hidden senders.
	validatedWiFiLoad = 0.18
	// rareCollisions is the collision ratio below which errors in the model of collisions hardly matter.
	rareCollisions = 0.03
)

// unvalidatedWiFi returns a function that describes a load beyond the validated range of the Wi-Fi model, or returns "".
func (o *observer) unvalidatedWiFi() func() string {
	hasHiddenSenders := sync.OnceValue(func() bool { return validate.HasHiddenSenders(o.run.Builder) })
	var m trace.Summary
	return func() string {
		if !hasHiddenSenders() {
			return ""
		}
		o.FillGroup(&m, "radio")
		if m.Radio == nil || m.Radio.Busy.Max <= validatedWiFiLoad || m.Radio.CollisionRatio <= rareCollisions {
			return ""
		}
		return fmt.Sprintf("the mesh has hidden senders, the channel was busy for up to %s of the time, and %s of receptions collided; "+
			"above a load of %s, this Wi-Fi model can deliver much more or less than ns-3, so send less",
			human.Percentage(m.Radio.Busy.Max), human.Percentage(m.Radio.CollisionRatio), human.Percentage(validatedWiFiLoad))
	}
}
