package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

var codeInPage = regexp.MustCompile("(?ms)^```.*?^```$|`[^`\n]+`")

// commandInPage matches a command line in a code block or in code font, up to a pipe or a comment.
var commandInPage = regexp.MustCompile("(?m)(?:^|^\\$ |`)meshsim ((?:[^`|#;\n\\\\]|\\\\\n)+)")

// TestDocs can't run the commands that take minutes, need a Go module or are quoted in a sentence.
// Their names and flags must still exist.
func TestCommandsInDocsExist(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	checked := 0
	for _, page := range handWrittenPages(t) {
		for _, block := range codeInPage.FindAllString(read(t, page), -1) {
			for _, m := range commandInPage.FindAllStringSubmatch(block, -1) {
				checked++
				assert.Empty(t, unknownWords(m[1]), "%s: meshsim %s", page, m[1])
			}
		}
	}
	assert.Greater(t, checked, 100)
	assert.Equal(t, []string{"rnu"}, unknownWords("rnu a.toml"))
	assert.Equal(t, []string{"--sede"}, unknownWords("go run . run a.toml --sede=2 --json"))
}

// unknownWords returns the command or the long flags of a line that meshsim doesn't have.
func unknownWords(line string) (unknown []string) {
	words := strings.Fields(line)
	if words[0] == "go" {
		if len(words) < 4 || words[1] != "run" {
			return nil // the flags are those of the go command
		}
		words = words[3:]
	}
	root := (&app{}).root()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	cmd, _, err := root.Find(words)
	if err != nil || cmd == root && !strings.HasPrefix(words[0], "-") {
		return words[:1]
	}
	cmd.InitDefaultHelpFlag()
	for _, word := range words {
		flag, _, _ := strings.Cut(word, "=")
		if name, isFlag := strings.CutPrefix(flag, "--"); isFlag && name != "" && cmd.Flag(name) == nil {
			unknown = append(unknown, flag)
		}
	}
	return unknown
}
