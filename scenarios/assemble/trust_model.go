package assemble

import (
	"fmt"
	"reflect"

	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// trustModels returns the model of a node, which is that of Options.NewTrust or else the scenario's, and a
// source of blank ones on which it tries proofs.
func (b *Builder) trustModels(env world.NodeEnv) (trust.Model, func() trust.Model, error) {
	if b.Options.NewTrust == nil {
		return b.scenarioModel(), b.scenarioModel, nil
	}
	return b.customModels(env)
}

func (b *Builder) customModels(env world.NodeEnv) (own trust.Model, blank func() trust.Model, err error) {
	var probe trust.Model
	if effective.Proofs(b.Scenario) { // so that a mistake shows even in runs without a proof
		if probe, err = b.trialModel(env); err != nil {
			return nil, nil, err
		}
	}
	own, err = b.Options.NewTrust(b.userEnv(env))
	switch {
	case err != nil:
		return nil, nil, err
	case own == nil:
		return b.scenarioModel(), b.scenarioModel, nil
	case sameInstance(own, probe):
		return nil, nil, fmt.Errorf(`NewTrust returned the same %T twice, but trust.warnings = "proof" tries each proof on a blank model; return a new one if NodeEnv.Trial is set`, own)
	}
	b.custom[env.Self].note(usercode.TrustModel, own)
	if beta, ok := own.(*trust.Beta); ok && beta.Threshold == 0 {
		b.hasZeroBeta = true
	}
	return own, func() trust.Model {
		model, err := b.trialModel(env)
		if err != nil {
			panic(err) // a step can't return an error; the run reports this as a crash of the node
		}
		return model
	}, nil
}

func (b *Builder) scenarioModel() trust.Model { return effective.TrustModel(b.Scenario) }

// trialModel returns a new model on which a node with a custom model tries a proof.
func (b *Builder) trialModel(env world.NodeEnv) (trust.Model, error) {
	env.Trial, env.Store = true, new(mesh.Store) // or the proof's lies would join the node's own records
	model, err := b.Options.NewTrust(b.userEnv(env))
	switch {
	case err != nil:
		return nil, fmt.Errorf("creating a trust model to try a proof: %w", err)
	case model == nil:
		return b.scenarioModel(), nil
	}
	return model, nil
}

// sameInstance reports whether two models are one object that can hold records.
func sameInstance(a, b trust.Model) bool {
	t := reflect.TypeOf(a)
	return t.Kind() == reflect.Pointer && t.Elem().Size() > 0 && a == b
}
