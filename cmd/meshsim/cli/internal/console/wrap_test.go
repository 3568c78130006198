package console

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func printed(width int, print func(*Printer)) string {
	var out strings.Builder
	print(&Printer{W: &out, Colour: true, Layout: Layout{Width: width, Hang: 2, Phrases: Phrases("meshsim (?:run|go)")}})
	return strings.TrimSuffix(out.String(), "\n")
}

func fitted(width int, text string) string {
	return printed(width, func(p *Printer) { p.Lines("", text) })
}

func TestWrap(t *testing.T) {
	for text, want := range map[string]string{
		"exactly twenty wide. next":          "exactly twenty wide.\n  next",
		"  key  one two three four":          "  key  one two three\n         four",
		"東京 大阪 京都 札幌 福岡":                     "東京 大阪 京都 札幌\n  福岡",
		"delivered about 99.5 %":             "delivered about\n  99.5 %",
		"a name that contains ::error::x":    "a name that contains\n  \\x3a:error::x",
		"n0's route and then n1's route":     "n0's route and then\n  n1's route",
		"use meshsim run a; it is very fast": "use meshsim run a;\n  it is very fast",
	} {
		assert.Equal(t, want, fitted(20, text))
		assert.Equal(t, text, fitted(0, text))
	}
	row := printed(32, func(p *Printer) { p.Row("passed", "all routes recover soon") })
	assert.Equal(t, "  \x1b[32mpassed\x1b[0m      all routes recover\n                soon", row)
}

func TestCommandsStayWhole(t *testing.T) {
	for _, command := range []string{
		`meshsim run 'my; own  file.toml' --seed 3`,
		`--set 'name="it'\''s a; b"' --set link.loss=1%`,
		`{"text":"two words"}`,
		`GOBIN='/a b' meshsim go install example.com/x@v1`,
		"`meshsim go run . …`",
	} {
		for width := 1; width < 80; width++ {
			assert.Contains(t, fitted(width, "  to see why it's failing: "+command), command)
		}
	}
}

func TestTablesKeepEveryValue(t *testing.T) {
	const table = `
  a   b    sent   mean (CI)
  x   1   1,000   5 (4 to 6)
  x   2       7   8 (7 to 9)`
	assert.Equal(t, table, fitted(28, table))
	assert.Equal(t, `
  a  b   sent
  x  1  1,000
  x  2      7

  a  b  mean (CI)
  x  1  5 (4 to 6)
  x  2  8 (7 to 9)`, fitted(24, table))
	assert.Equal(t, "  name: abcdefgh\n    n: 123456789", fitted(16, "  name       n\n  abcdefgh   123456789"))
}

func TestClip(t *testing.T) {
	assert.Equal(t, "cafe\u0301", Clip("cafe\u0301", 4))
	assert.Equal(t, "abc…", Clip("abcde", 4))
	assert.Equal(t, "東…", Clip("東京都", 4))
}

func TestLongLabelsDoNotSplitATable(t *testing.T) {
	assert.Equal(t, `
  metric
    before  after  result
  traffic.availability
    90 %    80 %   worse`, fitted(32, `
  metric                 before   after   result
  traffic.availability   90 %     80 %    worse`))
}
