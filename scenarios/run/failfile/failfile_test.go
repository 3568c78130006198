package failfile

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
)

const (
	usual = "a-1.fail.toml"
	page  = "<title>a – meshsim</title>"
)

func write(t *testing.T, path, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

// inNewFolder changes to a folder that has the scenario files x and y.
func inNewFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "x", "")
	write(t, "y", "")
}

func failureOf(original, description string) Failure {
	s := &schema.Scenario{Name: "a", Record: &schema.Record{Engine: 1, Failure: description, Original: original}}
	return Failure{Scenario: s, Folder: ".", Stem: "a-1", Ending: Ending}
}

func save(t *testing.T, v Failure) string {
	t.Helper()
	path, err := v.Save()
	require.NoError(t, err)
	return path
}

// originals lists the scenario file of each failure file.
func originals(t *testing.T) (all []string) {
	t.Helper()
	paths, err := filepath.Glob("*" + Ending)
	require.NoError(t, err)
	for _, path := range paths {
		all = append(all, read(path).Original)
	}
	return all
}

func TestAnotherFailureGetsAnotherFile(t *testing.T) {
	inNewFolder(t)
	assert.Equal(t, usual, save(t, failureOf("x", "few are lost (at_end: x > 1) at 10s")))
	assert.Equal(t, usual, save(t, failureOf("x", "few are lost (at_end: x > 1) at 12.5s")), "the same failure, later")
	other := save(t, failureOf("x", "invariant hop_limit: n3 took it"))
	assert.Regexp(t, `^a-1-[0-9a-f]{6}\.fail\.toml$`, other)
	assert.Equal(t, other, save(t, failureOf("x", "invariant hop_limit: n4 took it")))
	assert.NotEqual(t, other, save(t, failureOf("x", "invariant blocked: n4 took it")))
}

func TestTheUsersFilesStay(t *testing.T) {
	for _, description := range []string{"late", ""} {
		for _, replacesAny := range []bool{false, true} {
			inNewFolder(t)
			v := failureOf("x", description)
			v.ReplacesAny = replacesAny
			taken := map[string]bool{}
			for range 3 {
				path := save(t, v)
				require.False(t, taken[path], path)
				taken[path] = true
				write(t, path, "name = 'mine'")
			}
		}
	}
}

func TestAFailureIsNotMovedOntoAUsersFile(t *testing.T) {
	aside := asidePath(usual, Ending, *failureOf("x", "late").Scenario.Record)
	for _, mine := range []string{aside, aside[:len(aside)-len(Ending)] + PageEnding} {
		inNewFolder(t)
		save(t, failureOf("x", "late"))
		write(t, "a-1.html", page)
		write(t, mine, "mine")
		assert.NotEqual(t, usual, save(t, failureOf("y", "late")))
		assert.Equal(t, "mine", read(mine).text)
		assert.Equal(t, "x", read(usual).Original)
	}
}

func TestCompanionsMoveWithTheirFailure(t *testing.T) {
	inNewFolder(t)
	save(t, failureOf("x", "late"))
	companions := map[string]string{".html": page, ".recovers.fail.toml": failureOf("", "late").text("", "")}
	others := map[string]string{".min.fail.toml": companions[".recovers.fail.toml"], ".copy.fail.toml": read(usual).text, ".txt": "notes"}
	for _, files := range []map[string]string{companions, others} {
		for ending, text := range files {
			write(t, "a-1"+ending, text)
		}
	}
	save(t, failureOf("y", "late"))
	aside := Saved{usual, "x"}.locate()
	for ending, text := range companions {
		assert.NoFileExists(t, "a-1"+ending)
		assert.Equal(t, text, read(aside[:len(aside)-len(Ending)]+ending).text)
	}
	for ending := range others {
		assert.FileExists(t, "a-1"+ending)
	}
	save(t, failureOf("x", "late"))
	assert.Equal(t, page, read("a-1.html").text, "they return with it")
	assert.NoFileExists(t, aside)
}

func TestACompanionFollowsAFileThatMovesMeanwhile(t *testing.T) {
	inNewFolder(t)
	saved := Saved{save(t, failureOf("x", "late")), "x"}
	path, err := saved.Attach(PageEnding, func(path string) ([]byte, error) {
		save(t, failureOf("y", "late"))
		return []byte(read(path).Original), nil
	})
	require.NoError(t, err)
	assert.Regexp(t, `^a-1-[0-9a-f]{6}\.html$`, path)
	assert.Equal(t, "x", read(path).text)
	assert.NoFileExists(t, "a-1.html")
}

func TestANewVersionLeavesAnotherCommandsFileAlone(t *testing.T) {
	for _, stem := range []string{"a-1", "a-2"} {
		inNewFolder(t)
		var f File
		require.NoError(t, f.Save(failureOf("x", "late")))
		save(t, failureOf("y", "late"))
		next := failureOf("x", "late")
		next.Stem = stem
		next.Scenario.Comment = []string{"smaller"}
		require.NoError(t, f.Save(next))
		assert.ElementsMatch(t, []string{"x", "y"}, originals(t), stem)
		require.NoError(t, f.Discard())
		assert.Equal(t, []string{"y"}, originals(t), stem)
	}
}

func TestAFileKeepsItsNameIfTheCauseChanges(t *testing.T) {
	inNewFolder(t)
	var f File
	for _, cause := range []string{"loss", "no_route"} {
		v := failureOf("x", "late")
		v.Scenario.Record.Cause = cause
		require.NoError(t, f.Save(v))
		assert.Equal(t, usual, f.Path)
	}
}
