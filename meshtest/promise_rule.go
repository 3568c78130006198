package meshtest

import (
	"cmp"
	"math"
	"reflect"
	"slices"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest/internal/trustlaws"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// judges are the trust models of a promise's largest mesh.
type judges struct {
	sample *schema.Scenario
	all    []trustlaws.Judge
	custom []trustlaws.Judge // those for which Options.NewTrust returns a model
}

// judgesOf creates the nodes of a mesh, to see what their models get from Configure.
func (p Promise) judgesOf(o scenarios.Options) judges {
	draw := rapid.Custom(func(t *rapid.T) *schema.Scenario { return p.scenario(t, "trust", p.capped(gen.Star(p.Nodes), 0)) })
	j := judges{sample: draw.Example(0)}
	j.sample.Handshake.Auto = "all"
	j.sample.NodeDefaults = schema.NodeDefaults{Params: j.sample.NodeDefaults.Params} // it needs no hosts or programs
	j.sample.Nodes = slices.Clone(j.sample.Nodes)
	for i, n := range j.sample.Nodes {
		j.sample.Nodes[i] = schema.Node{ID: n.ID, Params: n.Params}
	}
	custom := func(env world.NodeEnv) (trust.Model, error) {
		code, err := o.Code().ForRun(env.Names) // so that no two models share the state of a run
		if err != nil || code.NewTrust == nil {
			return nil, err
		}
		return code.NewTrust(env)
	}
	builtIn := func(world.NodeEnv) (trust.Model, error) { return effective.TrustModel(j.sample), nil }
	spy := scenarios.Options{Stop: func() bool { return true }, NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		if env.Trial {
			return nil, nil
		}
		judge := trustlaws.Judge{Env: env, NewModel: builtIn}
		if own := (trustlaws.Judge{Env: env, NewModel: custom}); own.HasModel() {
			judge = own
			j.custom = append(j.custom, own)
		}
		j.all = append(j.all, judge)
		return nil, nil
	}}
	_, _ = (*scenarios.Scenario)(j.sample).Run(withoutPrintedNotes(spy)) // the examples report an error
	return j
}

// ruleRounds hold a custom model to the promise without a network, where a history costs microseconds.
func (p Promise) ruleRounds(t rapid.TB, j judges) []*round {
	t.Helper()
	hasRule := !reflect.ValueOf(p.Rule).IsZero()
	if len(j.custom) == 0 {
		if hasRule {
			t.Fatal("meshtest: Promise.Rule needs a model from Options.NewTrust")
		}
		return nil
	}
	counts := trustlaws.Counts{Truths: p.Truths, Lies: p.Lies, Known: p.Recovery + repairTime}
	if j.sample.Trust.Strikes > 0 {
		counts.Lies = 0
	}
	rounds := []*round{roundOfHistories(t, j.custom, counts.NewCheck)}
	if hasRule {
		rounds = append(rounds, p.Rule.round(t, j.custom...))
	}
	return rounds
}

// proofsConvince reports whether a node has seen enough lies for a proof by the time it blocks a stranger.
// A proof must block a trusted peer at one instant, and a first lie alone blocks nobody else; see T27 and T28.
func (p Promise) proofsConvince(j judges) bool {
	const never = math.MaxInt
	seen, needed := never, 0
	for _, judge := range j.all {
		if judge.LiesToBlock(trust.Trusted, time.Second) == 0 {
			continue // that is a bug, and the meshes show it as a liar whom only its neighbour blocks
		}
		seen = min(seen, max(judge.LiesToBlock(trust.Probing, time.Second), 2))
		needed = max(needed, cmp.Or(judge.LiesToBlock(trust.Trusted, 0), never))
	}
	needed = min(needed, cmp.Or(int(j.sample.Trust.Strikes), never))
	return needed <= seen && !slices.Contains(p.Rule.Except, "a proof blocks")
}
