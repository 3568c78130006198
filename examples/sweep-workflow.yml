# Runs a sweep as a GitHub workflow, one shard a job: copy it to .github/workflows, and put
# the owner of this repository for OWNER. Failed jobs can be run again alone. Results go to the
# temporary folder because a self-hosted runner empties it for each job, unlike the workspace.
name: sweep
on: workflow_dispatch
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7]
    steps:
      - uses: actions/checkout@v7
      - uses: OWNER/meshsim@main
        with:
          scenarios: "" # only installs the command
      - run: | # statuses 1 and 4: all runs are done, and not all passed
          status=0
          meshsim sweep my.toml --shard ${{ matrix.shard }} --shards 8 --out "$RUNNER_TEMP/part" || status=$?
          case $status in 0 | 1 | 4) ;; *) exit "$status" ;; esac
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: ${{ runner.temp }}/part
  merge:
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - uses: OWNER/meshsim@main
        with:
          scenarios: ""
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          path: ${{ runner.temp }}/parts
      - run: meshsim sweep merge "$RUNNER_TEMP"/parts/* --out "$RUNNER_TEMP/results"
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: results
          path: ${{ runner.temp }}/results
