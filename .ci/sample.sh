# The steps of ".ci/run sample". They try the nightly steps whose result depends on a seed or on threads,
# in at most 15 CPU minutes. Failure files go to the folder "failures".
sample_steps=(sample_search sample_properties sample_races)
sample_seed=${SAMPLE_SEED:-$((SRANDOM % 1000000 + 2))} # the gate's seed is 1

# With one worker, a search's time limit bounds its CPU time on any machine.
step_sample_search() {
	build
	local search=(--seed $((sample_seed * 1000000)) --workers 1 --out failures)
	"$bin/meshsim" fuzz --time 2m "${search[@]}"
	"$bin/meshsim" fuzz cmd/meshsim/cli/starters/trust.toml --faults --runs 1 "${search[@]}"
}

# All properties, including the laws and the reference model, with ten examples each.
step_sample_properties() {
	go list -tags full -f '{{.Dir}}' ./... | xargs -d '\n' go run ./.ci/longtests -properties >"$bin/properties"
	mapfile -t properties <"$bin/properties"
	RAPID_SEED=$((sample_seed * 1000000)) go test -tags full,brief -timeout 30m -run "${properties[@]}"
}

step_sample_races() { go test -count=1 -tags full,brief -race ./tests/property -run 'FastAndPlain|SecondCore'; }
