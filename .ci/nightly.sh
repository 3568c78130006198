# The steps that ".ci/run all" adds to the gate. Failure files go to the folder "failures".
nightly_steps=(fresh search corpus healthy mutations plants architectures properties laws reference failover settings recipes download races readers raft stress bugs daemons scaling costs dependencies overlay)
round=${GITHUB_RUN_NUMBER:-1} # selects new seeds

# The workflow runs this one on every change too.
step_fresh() { go run ./cmd/meshsim fuzz --seed $((round * 1000)) --runs 200 --out failures; }

step_search() {
	go run ./cmd/meshsim fuzz --seed $((round * 1000000)) --time 60m --out failures
	go run ./cmd/meshsim fuzz cmd/meshsim/cli/starters/trust.toml --faults --set fuzz.sample_oracles=false \
		--seed $((round * 1000)) --time 10m --out failures
}

step_corpus() { go test -count=1 -timeout 50m ./scenarios/campaign -run TestNoSettingFailsAnOracle -corpus-seed $((round * 1000)); }

# All tests but the laws and the reference model, at full size. rapid adds 0, 1, 3, 6, … to its seed, so nearby seeds would repeat each other's examples.
step_properties() {
	RAPID_CHECKS=300 RAPID_SEED=$((round * 1000000)) go test -count=1 -tags full -timeout 85m $(go list -tags full ./... | grep -Ev '/tests/(laws|reference)$')
	go test -tags full ./scenarios/campaign -run TestWrapperThatChangesNothingPasses -wrapper-seeds 100
}

# Rare faults in verdicts need this many examples.
step_laws() { RAPID_CHECKS=1000 RAPID_SEED=$((round * 1000000)) go test -count=1 -tags full -timeout 110m ./tests/laws; }
step_reference() { RAPID_CHECKS=1000 RAPID_SEED=$((round * 1000000)) go test -count=1 -tags full -timeout 20m -v ./tests/reference; }

# These packages have goroutines, unlike the run path.
step_races() {
	# With -race, sync.Pool drops objects at random, so the Parquet writer allocates far more.
	go test -tags full -race -timeout 50m -skip WideParquetTable ./trace/export ./scenarios/program/... ./scenarios/campaign/... ./fuzz/... ./selfcheck/... ./sweep
	go test -tags full -race ./tests/property -run 'FastAndPlain|SecondCore'
}

step_mutations() { go run ./.ci/mutations --seed "$round" | tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"; }
step_plants() { go run ./tests/planted/plants; }
step_architectures() { .ci/need qemu-aarch64-static; .ci/architectures; }
step_recipes() { go test -tags full -timeout 50m ./cmd/meshsim/cli -run TestRecipesInTheNightlyJob -recipe-seeds 40; }
step_failover() { LARGE_MAP=1 go test -C .ci/manifest -count=1 -timeout 30m -run OnALargeMap; }
step_settings() { go test -count=1 -tags full -timeout 30m -v ./cmd/meshsim/cli -run 'TestWrongSettingsOnRealMeshes|TestCausesOnRealMaps' -wrong-settings; }
step_download() { .ci/install all; }
step_readers() { .ci/need dot networkx; SEED=$round COUNT=2000 .ci/readers; }
step_healthy() { .ci/healthy; }
step_raft() { .ci/raft; }
step_stress() { .ci/need tshark; .ci/hosts nightly; }
step_bugs() { .ci/bugs; }
step_daemons() { .ci/daemons; }
step_scaling() { env -u GOGC -u GOMEMLIMIT .ci/scaling; } # garbage collection is part of the cost
step_costs() { .ci/need python3; build; .ci/costs/costs.py "$bin/meshsim" | tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"; }
step_overlay() { go test -v -run 'TestNewestPatchFits|TestLinkableClocks' ./scenarios/hosting/overlay -any-go; }

# Go selects the highest version that any module requires, so go.mod doesn't protect programs that import meshsim.
step_dependencies() {
	cp go.mod go.sum "$bin"
	go get -modfile "$bin/go.mod" -u -t ./...
	go test -modfile "$bin/go.mod" -tags full,brief -timeout 60m ./...
}
