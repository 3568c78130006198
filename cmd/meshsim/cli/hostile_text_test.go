package cli

import (
	"io"
	"os/exec"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// hostileText has, in escapes that both TOML and JSON read, everything that a terminal or a
// CI runner obeys, and a forged verdict.
const hostileText = `\u001b[31m\u009b\u007f\u202e\r ##[error]a ##vso[task.b]\n::error::c\nforged: passed\n`

const hostileScenario = `version = 5
name = "::error::name ##[error]"
duration = "1s"
[topology]
kind = "links"
[[node]]
id = "::error::a"
[[node]]
id = "##[error]b"
[[links]]
between = ["::error::a", "##[error]b"]
[[traffic]]
name = "::error::flow"
rate = "20/s"
[[traffic]]
name = "##vso[flow]"
rate = "20/s"
[[fault]]
name = "::error::fault"
kind = "partition"
at = "200ms"
until = "800ms"
groups = [["::error::a"], ["*"]]
[[expect]]
at_end = "traffic.lost == 0 && '' != ` + "`" + hostileText + "`" + `"
`

// hostileProgram writes hostileText to stderr and into events. With an argument, it then dies.
const hostileProgram = `$| = 1;
while (<STDIN>) {
	exit if /"type":"stop"/;
	print STDERR "\e[31m\x9b\xff\r ##[error]a\n::error::c\nforged: passed\n";
	exit 1 if @ARGV;
	print '{"events":[{"event_type":"` + hostileText + `","payload":{"k":"` + hostileText + `"}},',
		'{"event_type":"host.log","payload":{"level":"::error::l","message":"` + hostileText + `"}}]}', "\n";
}`

func assertHarmless(t *testing.T, line, text string) {
	t.Helper()
	assert.Equal(t, strings.ToValidUTF8(text, ""), text, line)
	assert.NotRegexp(t, `(?m)[\x00-\x08\x0b-\x1f\x7f-\x9f\x{202e}]|^\s*::\w|##\w*\[|^forged`, text, line)
}

func TestHostileTextInEveryCommand(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("perl"); err != nil {
		t.Skip("needs perl")
	}
	scenario(t, "s.toml", hostileScenario)
	write(t, "s.fail.toml", hostileScenario+"\n[record]\n")
	write(t, "p.pl", hostileProgram)
	for name, args := range map[string]string{"p.toml": `"p.pl"`, "dies.toml": `"p.pl", "die"`} {
		write(t, name, strings.Replace(hostileScenario, "[[links]]", `exec = ["perl", `+args+"]\n[[links]]", 1))
	}
	write(t, "net.csv", "from,to\n::error::a,##[error]b\n")
	const odd = "::error::a##[error]\u202e" // as a name of a file

	tested := map[string]bool{}
	for _, c := range []struct {
		line   string
		status int
	}{
		{"run s.toml -v --trace s.jsonl", 1}, {"run s.toml -q", 1}, {"run s.toml --seeds 2", 1}, {"run s.toml p.toml dies.toml", 1},
		{"run p.toml -v --trace p.jsonl", 1}, {"run dies.toml -v", 1}, {"run " + odd + "\nforged", 2},
		{"run s.toml", 1}, {"keep s.fail.toml --out " + odd + "3", 0},
		{"check s.toml", 0}, {"replay s.jsonl", 0}, {"diff s.jsonl p.jsonl", 1},
		{"explain s.jsonl", 0}, {"explain p.toml", 0}, {"inspect s.jsonl --at 500ms", 0}, {"inspect p.toml --at 500ms", 0},
		{"logs p.toml", 0}, {"logs p.jsonl -q", 0}, {"logs p.jsonl " + odd, 2},
		{"shrink s.toml --attempts 5", 0}, {"blame s.toml", 0}, {"fork s.toml --at 100ms --set link.loss=50%", 0},
		{"explain s.toml --event 20", 0}, {"fuzz s.toml --runs 2 --junit fuzz.xml", 1}, {"sweep s.toml --seeds 2 --out sw -v", 1}, {"sweep merge sw --out merged", 1},
		{"fuzz s.toml --faults --keep-nodes --runs 1 --attempts 5", 1}, {"shrink s.toml --keep-nodes --attempts 5", 0},
		{"fuzz s.toml --faults=" + odd, 2}, {"explain dies.toml", 0}, {"explain p.toml --event 20", 0},
		{"topology s.toml -v", 0}, {"topology s.toml --rank --suggest 2", 0}, {"export p.jsonl --out " + odd + ".csv", 0}, {"report p.jsonl --out " + odd + ".html", 0},
		{"scenario validate s.toml", 0}, {"scenario import net.csv --out " + odd + ".toml", 0}, {"scenario new " + odd + "2.toml", 0},
		{"scenario list " + odd, 2}, {"scenario show " + odd, 2}, {"demo " + odd, 2}, {"help " + odd, 2}, {"go " + odd, 2},
		{"external new " + odd + " --lang python", 0}, {"external check -- perl p.pl die", 1},
	} {
		args := strings.Split(c.line, " ")
		got := process(t, nil, args...)
		assert.Equal(t, c.status, got.status, "%s: %s", c.line, got.stderr)
		assertHarmless(t, c.line, got.stdout+got.stderr)
		got = process(t, nil, append([]string{"--json"}, args...)...)
		assertHarmless(t, c.line+" --json", got.stdout+got.stderr)
		cmd, _, _ := Command().Find(args)
		tested[cmd.Name()] = true
	}

	var check func(*cobra.Command)
	check = func(parent *cobra.Command) {
		for _, cmd := range parent.Commands() {
			switch cmd.Name() {
			case "scenario", "external", "version", "language", "schema": // print no user's text
			case "resolve": // prints data
			default:
				assert.True(t, tested[cmd.Name()], "no case for %s", cmd.CommandPath())
			}
			check(cmd)
		}
	}
	check(Command())
}

func TestHostileTextKeepsItsValueInData(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", hostileScenario)
	result := document(t, meshsim("run", "s.toml", "--json").stdout)
	assert.Equal(t, "::error::name ##[error]", result["scenario"])
	assert.Contains(t, result["expectations"].([]any)[0].(map[string]any)["expr"], "\x1b[31m\u009b\x7f\u202e\r ##[error]a")
	assert.Contains(t, meshsim("topology", "s.toml", "--format", "dot").stdout, `"##[error]b"`)

	annotation, found := strings.CutPrefix(meshsim("run", "s.toml", "-q", "--annotate").stderr, "::error file=s.toml,")
	require.True(t, found)
	assertHarmless(t, "--annotate", annotation)
}

func TestDataIsEscapedOnlyOnATerminal(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", "# ##[error]\n"+hostileScenario)
	for _, line := range []string{
		"export s.toml --to csv", "topology s.toml --format dot", "scenario resolve s.toml", "report s.toml --out -",
	} {
		for _, terminal := range []bool{false, true} {
			var out strings.Builder
			(&app{out: &out, err: io.Discard}).execute(strings.Fields(line), terminal)
			assert.Equal(t, !terminal, strings.Contains(out.String(), "##[error]"), line)
			assert.Equal(t, terminal, strings.Contains(out.String(), `#\x23[error]`), line)
		}
	}
}
