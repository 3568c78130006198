name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency: # a group keeps one waiting run, so the nightly one has its own
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}
defaults:
  run:
    shell: bash # unlike the default shell, it sets pipefail
jobs:
  gate:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    container: debian:12 # in which the scripts may install what they need
    timeout-minutes: 45
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.26.8" # .ci/speed was measured with it, and go.mod's is too old for examples/hosts
          cache-dependency-path: go.sum
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE" # it belongs to another user
      - run: bash .ci/run
      - name: fuzz on fresh seeds
        run: go run ./cmd/meshsim fuzz --seed "$((GITHUB_RUN_NUMBER * 1000))" --runs 200 --out failures
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failures-of-fresh-seeds
          path: failures/*.fail.toml
          if-no-files-found: ignore
  fuzz: # every night other seeds; what fails is kept, small and self-contained
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: go run ./cmd/meshsim fuzz --seed "$((GITHUB_RUN_NUMBER * 1000000))" --time 60m --out failures
      - name: the trust starter with generated faults, and all oracles on every run
        run: >-
          go run ./cmd/meshsim fuzz cmd/meshsim/cli/starters/trust.toml --faults --set fuzz.sample_oracles=false
          --seed "$((GITHUB_RUN_NUMBER * 1000))" --time 10m --out failures
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failures
          path: failures/*.fail.toml
          if-no-files-found: ignore
  mutations: # every night: how many small mistakes fuzz finds that nobody planted for it
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: go run ./.ci/mutations --seed "$GITHUB_RUN_NUMBER" | tee -a "$GITHUB_STEP_SUMMARY"
  planted: # every night: the fuzzer finds and shrinks each planted bug
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go run ./scenarios/campaign/plants
  architectures: # every night: the same digests under emulation, with FMA and without
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: sudo apt-get update -q && sudo apt-get install -q -y qemu-user-static
      - run: bash .ci/architectures
  properties: # every night: new examples, three times as many as in the gate
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      RAPID_CHECKS: "300"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      # rapid adds 0, 1, 3, 6, … to its seed, so nearby seeds would repeat each other's examples.
      - run: RAPID_SEED="$((GITHUB_RUN_NUMBER * 1000000))" go test -tags full -timeout 85m ./...
      - run: go test -tags full ./scenarios/campaign -run TestWrapperThatChangesNothingPasses -wrapper-seeds 100
  races: # every night: the packages with goroutines; what a run consists of has none
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: go test -tags full -race -timeout 50m ./trace/export ./scenarios/program/... ./scenarios/campaign/... ./internal/fuzz/...
      - run: go test -tags full -race ./tests/property -run 'FastAndPlain|SecondCore'
  readers: # every night: network files are read as networkx and Graphviz read them
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: sudo apt-get update -q && sudo apt-get install -q -y graphviz python3-networkx
      - run: SEED="$GITHUB_RUN_NUMBER" COUNT=2000 bash .ci/readers
  raft: # every night: generated faults find three mistakes in a raft adapter, and pass the correct one
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: bash .ci/raft
  hosts: # every night: simulated hosts under stress, and real libraries on them
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        go: ["1.26.0", "1.26.x", "1.27.0", "1.27.x"] # the first and the latest release of each supported version
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ matrix.go }}
          check-latest: true
          cache-dependency-path: go.sum
      - run: sudo apt-get update -q && sudo apt-get install -q -y tshark
      - run: bash .ci/hosts nightly
  bugs: # every night: generated faults find the known bugs of real libraries
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/hosts/go.mod
          cache-dependency-path: examples/hosts/go.sum
      - run: bash .ci/bugs
  daemons: # every night: serf, etcd, NATS and Yggdrasil run as commands, with their own clients
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/hosts/go.mod
          cache-dependency-path: examples/hosts/go.sum
      - run: bash .ci/daemons
  scaling: # every night: the cost of an event doesn't grow with the job
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: bash .ci/scaling
  newest-go: # every night: names the edits of the overlay that the newest Go doesn't fit
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          check-latest: true
          cache-dependency-path: go.sum
      - run: go test -v -run TestNewestPatchFits ./internal/hosting/overlay
