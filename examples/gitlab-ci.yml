# Runs the scenarios in scenarios/ on GitLab CI. Copy this into .gitlab-ci.yml. Merge requests
# show each failed expectation at its line. Scheduled pipelines also fuzz each scenario with
# new seeds. Add --faults to the fuzz command to generate faults too.
variables:
  MESHSIM: https://gitlab.example/tools/meshsim.git # URL of the meshsim repository

.meshsim:
  image: golang:1.26
  before_script:
    - rm -rf meshsim-out # a runner may keep files from an earlier job
    - clone=$(mktemp -d)
    - git clone --quiet --depth 1 "$MESHSIM" "$clone"
    - go -C "$clone" install ./cmd/meshsim
    - rm -rf "$clone"
  after_script: # write an HTML report for each failure
    - for file in meshsim-out/*.fail.toml; do if [ -e "$file" ]; then meshsim report "$file" --out "${file%.fail.toml}.html"; fi; done
  artifacts:
    when: always
    paths: [meshsim-out]

scenarios:
  extends: .meshsim
  script:
    - meshsim run scenarios --junit meshsim-out/report.xml --code-quality meshsim-out/quality.json --out meshsim-out
  artifacts:
    reports:
      junit: meshsim-out/report.xml
      codequality: meshsim-out/quality.json

fuzz:
  extends: .meshsim
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - status=0
    - for file in scenarios/*.toml; do meshsim fuzz "$file" --seed "$((CI_PIPELINE_IID * 1000000))" --time 2m --junit "meshsim-out/fuzz-${file##*/}.xml" --out meshsim-out || status=$?; done
    - exit "$status"
  artifacts:
    reports:
      junit: meshsim-out/fuzz-*.xml
