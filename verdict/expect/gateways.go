package expect

import (
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
)

// reachabilityTo is the function for the share of nodes that reach one of several gateways.
const reachabilityTo = "routing.reachability_to"

var reachabilityToDoc = NameDoc{reachabilityTo + "('a', 'b')", "ratio",
	"fraction of the other running nodes whose route to at least one of the listed nodes, such as gateways, is up; " +
		"without those whose cut `each_failure.may_cut_off` accepts; undefined if no other node is running"}

var (
	onlyGateways = &doubt{"no node but the gateways is running, so there is no route to check", missing}

	// A node may stop or start without changing a route that was read.
	onRoutesAndNodes = &inputs{routes: true, events: []trace.Kind{trace.NodeUp, trace.NodeDown}}
)

// gatewayCall resolves a call of routing.reachability_to.
func (r *resolver) gatewayCall(node *ast.Node, call *ast.CallNode) {
	if dotted(pathOf(call.Callee)) != reachabilityTo {
		return
	}
	var gateways []string
	for _, argument := range call.Arguments {
		id, isLiteral := argument.(*ast.StringNode)
		if !isLiteral {
			break
		}
		if !slices.Contains(r.env.Nodes, id.Value) {
			r.fail(id, "no node '%s'%s", id.Value, r.env.didYouMean("", id.Value, r.env.Nodes))
		}
		gateways = append(gateways, id.Value)
	}
	if len(gateways) == 0 || len(gateways) < len(call.Arguments) {
		r.fail(call, "%s takes the ids of nodes, as in %s", reachabilityTo, reachabilityToDoc.Name)
		return
	}
	path := reachabilityTo + "('" + strings.Join(gateways, "', '") + "')"
	if r.byPath[path] != nil {
		ast.Patch(node, callOf(path))
		return
	}
	n := &name{path: path, unit: ratio, inputs: onRoutesAndNodes, gateways: gateways}
	n.get = func() any {
		value, survey := fractionUp(n.surveyGateways(), onlyGateways)
		n.args, n.brokenRoute = survey.Pair, survey.Why
		return value
	}
	r.add(node, n, new(func() float64))
}

// surveyGateways counts one route for each running node that is no gateway: the best of its routes to the gateways.
func (n *name) surveyGateways() (survey forwarding.Survey) {
	w := n.set.world
	example := n.gateways[max(0, slices.IndexFunc(n.gateways, w.NodeUp))] // a crashed gateway would explain little
	isExcused := n.acceptedLosses()
	for i, node := range n.set.nodes {
		id := node.(string)
		if !w.NodeUp(id) || slices.Contains(n.gateways, id) || isExcused(sim.NodeID(i)) {
			continue
		}
		switch isUp, isKnown := n.reachesGateway(id); {
		case isUp:
			survey.Right++
		case !isKnown:
			survey.Unknown++
		default:
			survey.Wrong++
			if survey.Wrong == 1 {
				survey.Pair = [2]string{id, example}
				survey.Why = fmt.Sprintf("%s has no working route to %s", id, strings.Join(n.gateways, " or "))
			}
		}
	}
	return survey
}

// acceptedLosses returns a test for the nodes that are cut off from all running gateways, as each_failure.may_cut_off allows.
func (n *name) acceptedLosses() func(sim.NodeID) bool {
	var running []sim.NodeID
	for _, id := range n.gateways {
		if n.set.world.NodeUp(id) {
			running = append(running, sim.NodeID(slices.Index(n.set.nodes, any(id))))
		}
	}
	isAccepted := n.set.world.AcceptedCuts()
	return func(node sim.NodeID) bool {
		isNeeded := func(gateway sim.NodeID) bool { return !isAccepted(node, gateway) }
		return running != nil && !slices.ContainsFunc(running, isNeeded)
	}
}

// reachesGateway reads the routes from a node until one is up. A timed fault must hit one of those routes.
func (n *name) reachesGateway(from string) (isUp, isKnown bool) {
	isKnown = true
	for _, gateway := range n.gateways {
		if n.calledWith != nil {
			n.calledWith.add([2]string{from, gateway})
		}
		up, whyUnknown := n.set.world.RouteUp(from, gateway)
		if whyUnknown != "" {
			isKnown = false
		} else if up {
			return true, true
		}
	}
	return false, isKnown
}
