package repo_test

import (
	"go/scanner"
	"go/token"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// maxTokens limits the size of the program. Lower it after a deletion, and never raise it.
const maxTokens = 1_724_515

func TestProgramSize(t *testing.T) {
	size := programSize(readModule(t))
	t.Logf("the program has %d of %d tokens", size, maxTokens)
	assert.LessOrEqual(t, size, maxTokens,
		"the program has too many tokens; delete something that exists twice, and don't pack code or drop a check")
}

func TestProgramSizeCountsOnlyCode(t *testing.T) {
	const packed = "package p; func f(a, b int) { g(a, b) }"
	const spread = `package p

// forward has a comment, longer names and more lines.
func forward(first, second int) {
	g(
		first,
		second,
	)
}
`
	for _, c := range []struct {
		path, text string
		want       int
	}{
		{"mesh/a.go", packed, 16},
		{"mesh/a.go", spread, 16},
		{"mesh/a.go", spread + "func h() {}", 22},
		{"meshtest/a.go", packed, 16},
		{"mesh/a_test.go", packed, 0},
		{"tests/a/a.go", packed, 0},
	} {
		sources := map[string]*source{c.path: {path: c.path, text: []byte(c.text)}}
		assert.Equal(t, c.want, programSize(sources), "%s: %s", c.path, c.text)
	}
}

// programSize counts the tokens outside tests. Commas and semicolons are free, because line breaks add them.
func programSize(sources map[string]*source) (tokens int) {
	for _, s := range sources {
		if s.isTest() || strings.HasPrefix(s.path, "tests/") {
			continue
		}
		var lexer scanner.Scanner
		lexer.Init(token.NewFileSet().AddFile(s.path, -1, len(s.text)), s.text, nil, 0)
		for _, t, _ := lexer.Scan(); t != token.EOF; _, t, _ = lexer.Scan() {
			if t != token.COMMA && t != token.SEMICOLON {
				tokens++
			}
		}
	}
	return tokens
}
