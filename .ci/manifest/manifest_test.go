// Package manifest runs what we give to users for their job engines: the GitHub action and
// every example, each also as a second job that finds the files of the first. It checks the
// licence notices of releases and our own workflow too. It is a module of its own, so that
// meshsim does not depend on Kubernetes.
package manifest

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	batch "k8s.io/api/batch/v1"
	"sigs.k8s.io/yaml"
)

// expectSweep checks that a merged sweep has all 16 runs, and only those of the scenario.
func expectSweep(t *testing.T, folder, scenario string) {
	t.Helper()
	verdict := ",passed,"
	if scenario == failing {
		verdict = ",failed,"
	}
	if runs := contents(t, folder+"/runs.csv"); strings.Count(runs, verdict) != 16 || strings.Count(runs, "\n") != 17 {
		t.Errorf("want 16 runs with %q:\n%s", verdict, runs)
	}
}

// sweepTwice runs the tasks and the merge of a sweep that fails, and then those of one that
// passes, in the same folder.
func sweepTwice(t *testing.T, tasks int, indexVariable, task, merge, results string) {
	t.Helper()
	path := pathWith(filepath.Dir(meshsim))
	for _, scenario := range []string{failing, passing} {
		write(t, "my.toml", scenario+seeds)
		for i := range tasks {
			succeed(t, task, path, fmt.Sprint(indexVariable, "=", i))
		}
		if out, status := shell(t, "", merge, path); (status == 0) != (scenario == passing) {
			t.Fatalf("merge: exit status %d:\n%s", status, out)
		}
		expectSweep(t, results, scenario)
	}
}

var mergeCommand = regexp.MustCompile(`meshsim sweep merge [^"\n]*`)

func TestKubernetes(t *testing.T) {
	text := contents(t, root+"/examples/sweep-job.yaml")
	var job batch.Job
	if yaml.UnmarshalStrict([]byte(strings.Replace(text, "parallelism", "paralelism", 1)), new(batch.Job)) == nil {
		t.Error("a misspelt field was not noticed")
	}
	must(t, yaml.UnmarshalStrict([]byte(text), &job))
	if mode := job.Spec.CompletionMode; mode == nil || *mode != batch.IndexedCompletion {
		t.Error("the job is not indexed: its pods would not know their shards")
	}
	pod := job.Spec.Template.Spec.Containers[0]
	expect(t, "command", pod.Args[0], fmt.Sprintf("--workers %d ", pod.Resources.Requests.Cpu().Value()))

	project(t)
	mount := strings.NewReplacer(pod.VolumeMounts[0].MountPath+"/", "./")
	t.Setenv("SCRIPT", mount.Replace(pod.Args[0]))
	task := strings.Join(pod.Command, " ") + ` "$SCRIPT"`
	sweepTwice(t, int(*job.Spec.Completions), "JOB_COMPLETION_INDEX", task, mount.Replace(mergeCommand.FindString(text)), "all")
}

func TestSlurm(t *testing.T) {
	text := contents(t, root+"/examples/sweep.sbatch")
	expect(t, "script", text, "#SBATCH --array=0-7\n")
	project(t)
	write(t, "sweep.sbatch", text)
	t.Setenv("SLURM_ARRAY_TASK_COUNT", "8")
	sweepTwice(t, 8, "SLURM_ARRAY_TASK_ID", "./sweep.sbatch my.toml results", mergeCommand.FindString(text), "results/all")
}
