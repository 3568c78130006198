package cli

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// asyncioScenario writes s.toml, in which n0 runs a line of Python and then sleeps.
func asyncioScenario(t *testing.T, line string) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	scenario(t, "s.toml", `version = 5
duration = "5s"
topology = { kind = "line", nodes = 2 }
node = [{ id = "n0", mode = "app", exec = ["python3", "meshaio.py", "p.py"] }]
`)
	require.Zero(t, meshsim("external", "new", ".", "--example", "datagrams").status)
	write(t, "p.py", `import asyncio
async def bad() -> float:
    return 1 / 0
async def main() -> None:
    loop = asyncio.get_running_loop()
    `+line+`
    await asyncio.sleep(60)
asyncio.run(main())
`)
}

func TestUnhandledPythonExceptions(t *testing.T) {
	testsize.FullOnly(t)
	const callback, task = "loop.call_later(1, lambda: 1 / 0)", "task = loop.create_task(bad())"
	for _, tt := range []struct {
		name, line string
		flags      []string
		fails      bool
	}{
		{"callback", callback, nil, true},
		{"referenced task", task, nil, true},
		{"gathered task", "tasks = asyncio.gather(bad())", nil, true},
		{"before a crash", task, []string{"--set", `fault=[{kind="crash",nodes="n0",at="2s"}]`}, true},
		{"handled later", task + "; await asyncio.sleep(2); task.exception()", nil, false},
		{"custom handler", callback + "; loop.set_exception_handler(print)", nil, false},
		{"tolerated", callback + "; " + task, []string{
			"--set", `node[0].exec=["python3","meshaio.py","--tolerate-exceptions","p.py"]`,
			"--set", `expect=[{at_end="program('n0').exceptions == 2"}]`,
		}, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			asyncioScenario(t, tt.line)
			o := meshsim(append([]string{"run", "s.toml", "--no-rerun", "--trace", "s.jsonl"}, tt.flags...)...)
			if !tt.fails {
				assert.Zero(t, o.status, o.stdout+o.stderr)
				return
			}
			assert.Equal(t, 1, o.status)
			assert.Regexp(t, `(?s)File "p.py", line.*ZeroDivisionError`, o.stdout)
			assert.Contains(t, meshsim("replay", "s.jsonl").stdout, "same")
			assert.Contains(t, meshsim("logs", "s.jsonl").stdout, "ERROR ZeroDivisionError")
		})
	}
}

func TestLogsShowWhatProgramsPrint(t *testing.T) {
	testsize.FullOnly(t)
	asyncioScenario(t, `for i in 1, 2, 3: loop.call_later(i, print, "tick", i)`)
	assert.Regexp(t, `^ +1s  n0 +PRINT tick 1\n +2s  n0 +PRINT tick 2\n +3s  n0 +PRINT tick 3\n$`, meshsim("logs", "s.toml").stdout)
}
