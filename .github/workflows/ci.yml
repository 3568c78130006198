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
    timeout-minutes: 90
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
      - run: bash .ci/run fresh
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
      - run: bash .ci/run search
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
      - run: bash .ci/run mutations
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
      - run: bash .ci/run plants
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
      - run: bash .ci/run architectures
  properties: # every night: all tests at full size, with 300 new examples
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: go.sum
      - run: bash .ci/run properties recipes download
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
      - run: bash .ci/run races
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
      - run: bash .ci/run readers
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
      - run: bash .ci/run raft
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
      - run: bash .ci/run stress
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
      - run: bash .ci/run bugs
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
      - run: bash .ci/run daemons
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
      - run: bash .ci/run scaling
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
      - run: bash .ci/run overlay
