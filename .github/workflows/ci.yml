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
          go-version: "1.27.5" # .ci/speed was measured with it
          cache-dependency-path: go.sum
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE" # it belongs to another user
      - run: bash .ci/run
      - run: bash .ci/run fresh
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failures-of-fresh-seeds
          path: failures/*.fail.toml
          if-no-files-found: ignore
  nightly:
    name: ${{ matrix.steps }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # other seeds every night; what fails is kept, small and self-contained
          - { steps: search, minutes: 90 }
          # all oracles, on meshes like those of users, whose searches skip the self-checks
          - { steps: corpus, minutes: 60 }
          # the starters, the README's scenarios and the healthy examples pass with generated faults
          - { steps: healthy, minutes: 90, module: examples/hosts/ }
          # how many small mistakes fuzz finds that nobody planted for it
          - { steps: mutations, minutes: 90 }
          # the fuzzer finds and shrinks each planted bug
          - { steps: plants, minutes: 30 }
          # the same digests on 386 and under emulation, with FMA and without
          - { steps: architectures, minutes: 90 }
          # all tests at full size, with 300 new examples
          - { steps: properties recipes download, minutes: 150 }
          # the laws and the reference model of verdicts, with 1,000 new examples each; the failover guide's job on 44 nodes
          - { steps: laws reference failover, minutes: 150 }
          # run finds a wrong setting, and its fix, on meshes of 32 to 48 nodes
          - { steps: settings, minutes: 45 }
          # the packages with goroutines; what a run consists of has none
          - { steps: races, minutes: 60 }
          # network files are read as networkx and Graphviz read them
          - { steps: readers, minutes: 30 }
          # generated faults find three mistakes in a raft adapter, and pass the correct one
          - { steps: raft, minutes: 30 }
          # generated faults find the known bugs of real libraries
          - { steps: bugs, minutes: 120, module: examples/hosts/ }
          # serf, etcd, NATS and Yggdrasil run as commands, with their own clients
          - { steps: daemons, minutes: 90, module: examples/hosts/ }
          # the cost of an event doesn't grow with the job
          - { steps: scaling, minutes: 30 }
          # no command's time or memory grows faster than its job
          - { steps: costs, minutes: 30 }
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: ${{ matrix.module }}go.mod
          cache-dependency-path: ${{ matrix.module }}go.sum
      - run: bash .ci/run ${{ matrix.steps }}
      - uses: actions/upload-artifact@v7
        if: failure() && matrix.steps == 'search'
        with:
          name: failures
          path: failures/*.fail.toml
          if-no-files-found: ignore
  hosts: # every night: simulated hosts under stress, and real libraries on them
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        go: ["1.27.0", "1.27.x"] # the first and the latest release of each supported version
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
  newest: # every night: tries the newest dependencies, and names the edits of the overlay that the newest Go doesn't fit
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          check-latest: true
          cache-dependency-path: go.sum
      - run: bash .ci/run dependencies
      - name: Select the newest Go, which may be a release candidate
        if: ${{ !cancelled() }}
        run: go list -m -versions toolchain | awk '{ print "GOTOOLCHAIN=" $NF }' >>"$GITHUB_ENV"
      - run: bash .ci/run overlay
        if: ${{ !cancelled() }}
