# Runs a sweep as a GitHub workflow, one shard per job. Copy it to .github/workflows and replace
# OWNER with the account that hosts meshsim. Replace COMMIT with the full commit of a release, from
# its heading in CHANGELOG.md. Failed jobs can be rerun individually. Results go to
# the temporary folder because self-hosted runners clear it between jobs, unlike the workspace.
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
      - uses: OWNER/meshsim@COMMIT
        with:
          scenarios: "" # only install meshsim
      - run: | # exit statuses 1 and 4 mean that the shard finished but some runs didn't pass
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
      - uses: OWNER/meshsim@COMMIT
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
