package run

import "meshsim/scenarios/assemble"

// postponeSignatures saves signing each CIP message, if only built-in nodes can see envelopes.
// It must not be called for a world that is handed to the caller.
func (r *execution) postponeSignatures() {
	o := &r.Options
	isWatched := o.OnSent != nil || o.OnOffered != nil || o.Trace != nil
	runsUsersCode := r.userCode.Any() || r.Programs != nil || assemble.HasHosts(r.Scenario)
	rendersMessages := r.Scenario.Session.Enabled // segments contain the signatures, so postponing would only add work
	if !isWatched && !runsUsersCode && !rendersMessages {
		r.world.Keyring().PostponeSignatures()
	}
}
