#!/bin/bash
# Runs a sweep as a Slurm array, one shard per task. A killed task resumes when it is
# requeued or resubmitted.
#
#   job=$(sbatch --parsable sweep.sbatch my.toml results)
#   sbatch --dependency=afterok:"$job" --wrap "meshsim sweep merge results/part-* --out results/all"
#
#SBATCH --job-name=sweep
#SBATCH --array=0-7
#SBATCH --cpus-per-task=1
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --output=sweep-%A_%a.log

shards=8 # must match --array; a task resubmitted alone sees a task count of 1
scenario=$1 results=$2

meshsim sweep "$scenario" --shard auto --shards "$shards" --workers "${SLURM_CPUS_PER_TASK:-1}" \
	--out "$results/part-$SLURM_ARRAY_TASK_ID"
status=$?
case $status in
0 | 1 | 4) exit 0 ;; # the shard finished; the merge step reports the verdict
*) exit "$status" ;;
esac
