package assemble

import (
	"time"

	"meshsim/mesh"
	"meshsim/mesh/adaptive"
	"meshsim/mesh/dtn"
	"meshsim/mesh/routing"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/world"
)

// gossipFanout is the default fanout of the strategy gossip.
const gossipFanout = 3

// router creates the built-in node, wrapped in its adversary behaviour, if any.
func (b *Builder) router(env world.NodeEnv) (mesh.Node, error) {
	r := &b.Scenario.Routing
	known := env.Neighbours
	if env.Contacts != nil { // the router adds those that it meets
		known = nil
	}
	registry, err := mesh.NewPeerRegistry(env.Self, b.peers, mesh.RegistryStart(b.Scenario.Registry.Start), known)
	if err != nil {
		return nil, err
	}
	policy, running, err := b.customRouting(env)
	if err != nil {
		return nil, err
	}
	if policy == nil {
		policy, running = b.routing(env)
	}
	parts := nodeParts{NodeEnv: env, registry: registry}
	if parts.model, parts.blankModel, err = b.trustModels(env); err != nil {
		return nil, err
	}
	running = b.appendProtocols(running, &parts)
	if len(b.requests) > 0 {
		running = append(running, mesh.NewApplication(b.agent, b.requests...))
	}
	if h := b.Programs.Of(env.Self); h != nil {
		running = append(running, h.Protocol())
	}
	if b.isHost(env.Self) {
		running = append(running, b.hostOf(env))
	}
	further, err := b.customProtocols(env)
	if err != nil {
		return nil, err
	}
	running = append(running, further...)
	carrier, carries := policy.(*dtn.Carrier)
	node, err := mesh.NewRouter(mesh.Config{
		Gate: parts.gate, Carries: carries, Radio: env.Radio, HopLimit: b.hopLimit, Contacts: env.Contacts, Datagrams: b.datagrams,
		Self: env.Self, Neighbours: env.Neighbours, Registry: registry, Policy: policy, Protocols: running, Author: env.Author,
		MaxHops: int(effective.MaxHops(b.Scenario)), SeenMax: int(r.SeenMax), Memory: env.Memory, Identity: env.Identity, Keyring: env.Keyring,
		Codec: b.wire, Ranking: b.ranking, SharedUplink: b.Mesh.Nodes[env.Self].Uplink.Bandwidth > 0,
		CustomPolicy: b.custom[env.Self].routing && !carries, CustomProtocols: len(further),
		OnIgnoredBlock: func() { b.IgnoredBlock = true },
	})
	if err != nil {
		return nil, err
	}
	wrapped, err := b.adversary(node, env)
	if err != nil {
		return nil, err
	}
	if learner, ok := policy.(*adaptive.Routing); ok {
		wrapped = learner.Wrap(wrapped, node)
	}
	if carries {
		wrapped = carrier.Wrap(wrapped, node)
	}
	return b.rateLimited(wrapped), nil
}

// routing returns the forwarding policy of a node, and its routing protocol, if any.
func (b *Builder) routing(env world.NodeEnv) (mesh.ForwardingPolicy, []mesh.Protocol) {
	r := &b.Scenario.Routing
	if r.Stores() {
		carrier := b.carrier(env)
		return carrier, []mesh.Protocol{carrier}
	}
	flood := mesh.Flood{Fanout: int(r.Fanout), Chance: env.Gossip}
	single := func(p *mesh.SinglePath, protocols ...mesh.Protocol) (mesh.ForwardingPolicy, []mesh.Protocol) {
		p.Flood = flood
		return p, protocols
	}
	switch effective.Strategy(b.Scenario).Name {
	case "direct":
		return single(mesh.Direct())
	case "flood":
		return b.flooding(env, flood), nil
	case "managed_flood":
		node := b.managedFlood(env)
		return node, []mesh.Protocol{node}
	case "gossip":
		if flood.Fanout == 0 {
			flood.Fanout = gossipFanout
		}
		return b.flooding(env, flood), nil
	case "shortest_path":
		if b.shortest == nil || flood.Fanout > 0 { // otherwise it is the same for all nodes
			b.shortest = mesh.ShortestPath(env.Oracle)
		}
		return single(b.shortest)
	case "static":
		return single(mesh.Static(b.next[env.Self]))
	case "link_state":
		config := b.routingConfig(env)
		config.MTUs = b.mtus(env)
		protocol := routing.NewLinkState(config)
		return single(protocol.Policy(), protocol)
	case "distance_vector":
		protocol := routing.NewDistanceVector(b.routingConfig(env), env.Stable)
		return single(protocol.Policy(), protocol)
	case "adaptive":
		learner := adaptive.New(adaptive.Config{
			Identity: env.Identity, Names: env.Names, Neighbours: env.Neighbours, Timeout: r.AckWait(),
			Broadcasts: flood, Random: env.Adaptive, Ranking: b.ranking.Of(env.Self),
		})
		return learner, []mesh.Protocol{learner}
	}
	panic("scenarios: strategy " + r.Strategy + " passed validation")
}

func (b *Builder) routingConfig(env world.NodeEnv) routing.Config {
	r := &b.Scenario.Routing
	return routing.Config{
		Self: env.Self, Names: env.Names, Neighbours: env.Neighbours, Costs: env.Costs, Chance: env.Hello,
		Hello: time.Duration(r.Hello), Advertise: effective.AdvertiseInterval(b.Scenario),
		Dead: effective.DeadInterval(b.Scenario), Periodic: r.Periodic,
	}
}
