package cli

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/scenarios/campaign/shard"
)

// shardFlags choose a part of a campaign.
type shardFlags struct {
	shard  string
	shards int
}

func (f *shardFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.shard, "shard", "", "run only shard `I/N`, counting from 0. With --shards, give I alone. The value \"auto\" reads I and N from the CI or job scheduler")
	cmd.Flags().IntVar(&f.shards, "shards", 0, "split the runs into `N` shards, for --shard")
}

// engine is a job engine that numbers the tasks of a job in variables.
type engine struct {
	name         string
	index, total string // variables; total "": it has none
	first        int    // index of the first task
	only         string // variable that is set by this engine alone; "": index is enough
}

// jobEngines are those that --shard auto knows. The tasks of a Slurm array may begin
// anywhere; we ask for 0. The matrix of a GitHub workflow sets no variables.
var jobEngines = []engine{
	{name: "Slurm array", index: "SLURM_ARRAY_TASK_ID", total: "SLURM_ARRAY_TASK_COUNT"},
	{name: "Kubernetes Indexed Job", index: "JOB_COMPLETION_INDEX"},
	{name: "GitLab CI", index: "CI_NODE_INDEX", total: "CI_NODE_TOTAL", first: 1, only: "GITLAB_CI"},
	{name: "CircleCI", index: "CIRCLE_NODE_INDEX", total: "CIRCLE_NODE_TOTAL"},
	{name: "Buildkite", index: "BUILDKITE_PARALLEL_JOB", total: "BUILDKITE_PARALLEL_JOB_COUNT"},
}

// chosen returns the shard that the flags choose.
func (f *shardFlags) chosen() (shard.Shard, error) {
	if f.shard == "" && f.shards != 0 {
		return shard.Shard{}, fmt.Errorf("--shards %d: needs --shard to select the shard to run", f.shards)
	}
	s, err := f.parse()
	if err != nil {
		return s, fmt.Errorf("--shard %s: %w", f.shard, err)
	}
	return s, nil
}

func (f *shardFlags) parse() (shard.Shard, error) {
	switch {
	case f.shard == "":
		return shard.Shard{}, nil
	case f.shard == "auto":
		return f.fromEnvironment()
	case f.shards == 0:
		return shard.Parse(f.shard)
	}
	if strings.Contains(f.shard, "/") {
		s, err := shard.Parse(f.shard)
		if err == nil && s.Total != f.shards {
			err = fmt.Errorf("conflicts with --shards %d", f.shards)
		}
		return s, err
	}
	index, err := strconv.Atoi(f.shard)
	if err != nil {
		return shard.Shard{}, errors.New("must be a number, I/N or auto")
	}
	return shard.New(index, f.shards)
}

// fromEnvironment returns the shard that a job engine gave this process. The total of
// --shards wins: a task that is sent again alone may be told that it is the only one.
func (f *shardFlags) fromEnvironment() (shard.Shard, error) {
	for _, e := range jobEngines {
		text := os.Getenv(e.index)
		if text == "" || e.only != "" && os.Getenv(e.only) == "" {
			continue
		}
		index, err := strconv.Atoi(text)
		if err != nil {
			return shard.Shard{}, fmt.Errorf("%s=%s (%s) is not a number", e.index, text, e.name)
		}
		total := f.shards
		if total == 0 {
			if total, err = strconv.Atoi(os.Getenv(e.total)); err != nil {
				return shard.Shard{}, fmt.Errorf("%s=%s (%s) does not give the number of shards; add --shards N", e.index, text, e.name)
			}
		}
		s, err := shard.New(index-e.first, total)
		if err != nil {
			err = fmt.Errorf("%s=%s (%s): %w", e.index, text, e.name, err)
		}
		return s, err
	}
	var known []string
	for _, e := range jobEngines {
		known = append(known, e.index+" ("+e.name+")")
	}
	return shard.Shard{}, errors.New("none of these environment variables is set: " + strings.Join(known, ", "))
}
