package assemble

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/protocol/datagram"
	"meshsim/internal/protocol/msgtype"
	"meshsim/internal/text/human"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// customNode is what Options put in the place of a built-in node, or of its routing.
type customNode struct {
	whole     mesh.Node // replaces the built-in node; nil: nothing does
	inside    mesh.Node // the built-in node that whole asked for, to wrap it
	routing   bool      // the node has a policy of its own
	listens   bool      // that policy hears duplicates
	protocols bool      // the node has further protocols
	types     []string  // Go types of all that is custom
}

func (c *customNode) note(what usercode.Kind, value any) {
	c.types = append(c.types, fmt.Sprintf("%s %T", what, value))
}

// readCustom tells the world what it must know of custom nodes.
func (b *Builder) readCustom(c *world.Config) {
	c.HashBytes = b.Options.Code().facts().ChangesNodes() || b.hosts != nil
	c.Datagrams = b.datagrams
	c.BuiltInRoutes = func(id sim.NodeID) bool { return !b.isWhole(id) && b.custom[id].whole == nil && !b.custom[id].routing }
	if b.Options.NewNode != nil {
		c.Wrapped = func(id sim.NodeID) mesh.Node { return b.custom[id].inside }
		c.OwnNode = func(id sim.NodeID) bool { return b.custom[id].whole != nil }
	}
	if b.Options.NewPolicy != nil {
		c.OwnRoutes = func(id sim.NodeID) bool { return b.custom[id].routing }
		c.LoopFree = false // only distance_vector promises it
	}
}

// newDatagramLog returns nil unless code in the run can use sockets.
func newDatagramLog(s *schema.Scenario) *datagram.Log {
	var types []string
	if HasHosts(s) {
		types = append(types, datagram.OfHost)
	}
	if HasPrograms(s) {
		types = append(types, datagram.OfProgram)
	}
	if types == nil {
		return nil
	}
	return datagram.NewLog(types...)
}

// node creates a node: the user's own, if Options.NewNode returns one, or the built-in one.
func (b *Builder) node(env world.NodeEnv) (mesh.Node, error) {
	env.Params, env.Radio = b.paramsOf(env.Self), b.radioOf(env)
	if node := b.programNode(env); node != nil {
		return node, nil
	}
	own := &b.custom[env.Self]
	*own = customNode{}
	env.BuiltIn = func() (node mesh.Node, err error) {
		node, err = b.router(env)
		own.inside = node
		return node, err
	}
	if b.Options.NewNode != nil {
		node, err := b.Options.NewNode(b.userEnv(env))
		if node != nil && own.inside == nil && b.isHost(env.Self) {
			return nil, errors.New("its host program needs the built-in node, but Options.NewNode replaces that; wrap NodeEnv.BuiltIn instead")
		}
		if node != nil || err != nil {
			own.whole = node
			own.note(usercode.Node, node)
			return node, err
		}
	}
	own.inside = nil
	return b.router(env)
}

// customRouting returns the policy that Options.NewPolicy gives a node, as the only routing
// protocol if it is one; nil if the node keeps that of the scenario.
func (b *Builder) customRouting(env world.NodeEnv) (mesh.ForwardingPolicy, []mesh.Protocol, error) {
	if b.Options.NewPolicy == nil {
		return nil, nil, nil
	}
	policy, err := b.Options.NewPolicy(b.userEnv(env))
	if policy == nil {
		return nil, nil, err
	}
	b.custom[env.Self].routing = true
	_, b.custom[env.Self].listens = policy.(mesh.ListeningPolicy)
	b.custom[env.Self].note(usercode.Policy, policy)
	if protocol, speaks := policy.(mesh.Protocol); speaks {
		return policy, []mesh.Protocol{protocol}, err
	}
	return policy, nil, err
}

// customProtocols returns the further protocols that Options.NewProtocols gives a node.
func (b *Builder) customProtocols(env world.NodeEnv) ([]mesh.Protocol, error) {
	if b.Options.NewProtocols == nil {
		return nil, nil
	}
	all, err := b.Options.NewProtocols(b.userEnv(env))
	b.custom[env.Self].protocols = len(all) > 0
	for _, p := range all {
		b.custom[env.Self].note(usercode.Protocol, p)
	}
	return all, err
}

// Notes says what the scenario asks in vain of custom nodes that replace the built-in ones
// altogether. It is known once the world is built.
func (b *Builder) Notes() (notes []diagnostic.Diagnostic) {
	var gaps []string
	nodes := map[string][]string{}
	for id := range b.custom {
		own := &b.custom[id]
		if own.whole == nil || own.inside != nil {
			continue // built-in, or around the built-in node
		}
		missing := strings.Join(b.missing(sim.NodeID(id), own.whole), ", ")
		if missing != "" && nodes[missing] == nil {
			gaps = append(gaps, missing)
		}
		nodes[missing] = append(nodes[missing], b.Mesh.Nodes[id].ID)
	}
	for _, missing := range gaps {
		text := fmt.Sprintf(
			"the scenario uses features that custom nodes don't implement: %s (%s); to keep them, wrap NodeEnv.BuiltIn, or replace only the routing with Options.NewPolicy",
			missing, human.List(nodes[missing], 5),
		)
		notes = append(notes, diagnostic.Diagnostic{Mistake: "missing_features:" + missing, Message: text})
	}
	if b.Options.NewTrust != nil && b.Scenario.Trust.Model == "beta" {
		notes = append(notes, diagnostic.Diagnostic{Mistake: "replaced_model", Message: `the model from NewTrust replaces trust.model = "beta"`})
	}
	if b.hasZeroBeta {
		notes = append(notes, diagnostic.Diagnostic{Mistake: "zero_beta",
			Message: "NewTrust returns a trust.Beta whose Threshold is zero, so no lie costs a peer its trust; set all its fields"})
	}
	if b.hosts == nil {
		return append(notes, b.unreadParams()...)
	}
	if change := RuntimeChange(RecordedCode(b.Scenario), b.Code()); change != "" {
		notes = append(notes, diagnostic.Diagnostic{Mistake: "changed_runtime", Message: change})
	}
	return notes
}

// missing lists what the scenario asks of a node and the custom node does not do.
func (b *Builder) missing(id sim.NodeID, node mesh.Node) (all []string) {
	speaker, _ := mesh.As[mesh.Speaker](node)
	speaks := func(typ string) bool { return speaker != nil && speaker.Speaks(typ) }
	for _, p := range protocols {
		switch {
		case !p.wanted(b) || speaks(msgtype.Of(p.name)[0]):
		case p.name == msgtype.RTT: // first, because the other protocols use sessions
			all = slices.Insert(all, 0, p.feature)
		default:
			all = append(all, p.feature)
		}
	}
	if len(b.requests) > 0 && !speaks(b.requests[0]) {
		all = append(all, "replies to requests")
	}
	if b.behaviour[id] != nil {
		all = append(all, "adversary behaviour")
	}
	if b.Programs.Of(id) != nil {
		all = append(all, "requests to the node's program")
	}
	return all
}
