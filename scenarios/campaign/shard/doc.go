// Package shard splits a campaign between machines that know nothing of each other.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// With --shard auto, the command reads the shard's index from the environment of Slurm, Kubernetes,
// GitLab, CircleCI or Buildkite. The examples in the repository's examples folder were tested as follows:
//
//	sweep.sbatch        on Slurm 22.05, with 8 tasks, one killed and requeued
//	sweep-job.yaml      manifest validated and command run locally, not on a cluster
//	sweep-workflow.yml  steps run locally, not on GitHub
package shard
