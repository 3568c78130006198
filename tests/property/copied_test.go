package property_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// userPolicy floods. Unless FIXED is set, it drops what it should relay. FIXED also selects other correct code.
// The test binary is also the user's command line.
const userPolicy = `package property_test

import (
	"math"
	"os"
	"testing"
	"time"

	"meshsim/clock"
	"meshsim/cmd/meshsim/cli"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

func TestMain(m *testing.M) {
	switch os.Args[0] {
	case "meshsim":
		os.Exit(cli.MainWith(scenarios.Options{}))
	case "mine":
		os.Exit(cli.MainWith(scenarios.Options{NewPolicy: newFlooder}))
	}
	m.Run()
}

func userCode() scenarios.Options {
	switch os.Getenv("FIXED") {
	case "path":
		return scenarios.Options{NewPolicy: newSinglePath}
	case "rule":
		return scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return ownRule{lies: map[sim.NodeID]int{}}, nil }}
	case "decay":
		return scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
			return decayingRule{now: env.Monotonic, scores: map[sim.NodeID]score{}}, nil
		}}
	}
	return scenarios.Options{NewPolicy: newFlooder}
}

// mayForget is false for ownRule, which must therefore pass with every kind of warning.
func mayForget() bool { return os.Getenv("FIXED") != "rule" }

// ownRule blocks a peer for its second lie.
type ownRule struct {
	trust.StateMachine
	lies map[sim.NodeID]int
}

func (r ownRule) Judge(e trust.Evidence) trust.Level {
	if e.Kind != trust.Conflict {
		return r.StateMachine.Judge(e)
	}
	if r.lies[e.Peer]++; r.lies[e.Peer] >= 2 {
		return trust.Blocked
	}
	return min(e.Level, trust.Probing)
}

// decayingRule halves a peer's lies every minute, so two lies block only if they are less than 30 s apart.
type decayingRule struct {
	trust.StateMachine
	now    func() clock.Time
	scores map[sim.NodeID]score
}

type score struct {
	lies float64
	at   clock.Time
}

func (r decayingRule) Judge(e trust.Evidence) trust.Level {
	if e.Kind != trust.Conflict {
		return r.StateMachine.Judge(e)
	}
	old := r.scores[e.Peer]
	lies := 1 + old.lies*math.Exp2(-r.now().Sub(old.at).Minutes())
	r.scores[e.Peer] = score{lies, r.now()}
	if lies > 1.7 {
		return trust.Blocked
	}
	return min(e.Level, trust.Probing)
}

func newSinglePath(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
	routes := mesh.NewLinkState(mesh.RoutingConfig{
		Self: env.Self, Names: env.Names, Neighbours: env.Neighbours, Costs: env.Costs, Chance: env.Hello,
		Hello: time.Second, Dead: 10 * time.Second, Advertise: time.Minute,
	})
	return singlePath{routes, routes.Policy()}, nil
}

type singlePath struct {
	*mesh.LinkState
	mesh.ForwardingPolicy
}

type flooder struct{ relays bool }

func newFlooder(world.NodeEnv) (mesh.ForwardingPolicy, error) { return flooder{os.Getenv("FIXED") != ""}, nil }

func (f flooder) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	for _, n := range v.Neighbours() {
		if v.Usable(e, n) && (f.relays || e.Origin == v.Self()) {
			buf = append(buf, n)
		}
	}
	return buf
}
`

// The README tells users to copy these tests. Each must lead from a faulty policy to a regression test,
// and accept correct code.
func TestCopiedPropertiesLeadToKeptTests(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	module := copyProperties(t)
	shell := func(t *testing.T, status int, line string) string {
		t.Helper()
		cmd := exec.Command("sh", "-c", line)
		cmd.Dir = module
		cmd.Env = append(os.Environ(), "GOWORK=off", "PATH="+module+":"+os.Getenv("PATH"))
		out, _ := cmd.CombinedOutput()
		require.Equal(t, status, cmd.ProcessState.ExitCode(), "%s\n%s", line, out)
		return string(out)
	}
	shell(t, 0, "go test -c -o tests . && ln -s tests meshsim && ln -s tests mine")
	for _, name := range []string{"TestRoutingCorrectness", "TestHopLimits", "TestTrustConvergence"} {
		t.Run(name, func(t *testing.T) {
			test := "tests -rapid.seed=1 -rapid.nofailfile -rapid.shrinktime=1s -test.run=" + name
			log := shell(t, 1, test+" -rapid.checks=100")
			require.Contains(t, log, "cause: it passes with built-in nodes")

			file := "testdata/" + name + "/drawn.fail.toml"
			require.Contains(t, shell(t, 2, "meshsim run "+file), "flooder")
			require.Contains(t, shell(t, 0, "mine replay "+file), "same")
			require.NotContains(t, shell(t, 0, "cat "+file), `"n6"`, "at most six nodes")
			require.Contains(t, shell(t, 0, "! mine shrink "+file), "let that test draw smaller meshes")
			for verb, status := range map[string]int{"run": 4, "explain": 2, "report": 0} {
				require.Contains(t, shell(t, status, "mine "+verb+" -q "+file), "only that test can detect", verb)
			}
			require.Contains(t, shell(t, 2, "mine explain "+file), "with --trust A B")

			shell(t, 0, "mine "+regexp.MustCompile(`go run \. (explain .*)`).FindStringSubmatch(log)[1])
			shell(t, 0, regexp.MustCompile(`meshsim keep .*`).FindString(log))
			onlyKept := test + " -rapid.checks=0"
			why := regexp.MustCompile(`scenario (fails: .*)`).FindStringSubmatch(log)[1]
			require.Contains(t, shell(t, 1, onlyKept), ".kept.toml "+why)
			for _, correct := range []string{"flood", "path"} {
				shell(t, 0, "FIXED="+correct+" "+test+" -rapid.checks=10")
			}
			shell(t, 0, "rm -r testdata && FIXED=rule "+test+" -rapid.checks=10") // the kept test needs a policy
			if name == "TestTrustConvergence" {
				// This seed's first example fails if warnings carry no proof, which is rare.
				shell(t, 0, "FIXED=decay "+test+" -rapid.checks=5 -rapid.seed=89")
			}
		})
	}
}

// copyProperties returns a module outside the repository, with the three properties and userPolicy.
func copyProperties(t *testing.T) string {
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	module := t.TempDir()
	edit := strings.NewReplacer(
		"module meshsim\n", "module mine\nrequire meshsim v0.0.0\nreplace meshsim => \""+root+"\"\n",
		"scenarios.Options{}", "userCode()",
		", 12, 50}", ", 12}",
		"options.NewTrust != nil", "options.NewTrust != nil && mayForget()",
	)
	for _, file := range []string{"../../go.mod", "../../go.sum", "routing_test.go", "hop_limit_test.go", "trust_convergence_test.go"} {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(module, filepath.Base(file)), []byte(edit.Replace(string(text))), 0o666))
	}
	require.NoError(t, os.WriteFile(filepath.Join(module, "policy_test.go"), []byte(userPolicy), 0o666))
	return module
}
