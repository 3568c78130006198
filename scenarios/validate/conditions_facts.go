package validate

import (
	"reflect"
	"slices"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// This file has the longer predicates of the table of conditions.

// entryOf returns the entry of a list, such as a [[node]], that has the key.
func entryOf[T any](k *givenKey) *T { return k.entry.Addr().Interface().(*T) }

func hasAction[K schema.ActionKind](s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Actions, func(a schema.Action) bool {
		_, is := a.Kind.(K)
		return is
	})
}

func hasAdversary[K schema.AdversaryKind](s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool {
		_, is := a.Behaviour.(K)
		return is
	})
}

// links describes the links that take a key of [link] or [[links]].
func (k *givenKey) links() topology.LinkUse { return k.Mesh.UseOfLinkKey(k.index, k.field.Key) }

// isUnreplaced also holds for the entries that are the map, since a where may replace those as it does the cells of a file.
func (k *givenKey) isUnreplaced() bool {
	_, listsLinks := k.s.Topology.Kind.(schema.OwnLinks)
	if listsLinks && entryOf[schema.Links](k).Where == nil && !k.overridden[k.path] {
		return true
	}
	use := k.links()
	return use.Taken || !use.Replaced
}

func (k *givenKey) hasWires() bool {
	return k.s.Radio == nil || slices.ContainsFunc(k.s.Links, func(l schema.Links) bool { return l.Wired })
}

func (k *givenKey) mayQueue() bool {
	setsBandwidth := func(f schema.Fault) bool {
		change, _ := f.Kind.(schema.LinkChange)
		return change.Set.Bandwidth != nil
	}
	use := k.links()
	return use.Bandwidth || !use.Taken || slices.ContainsFunc(k.s.Faults, setsBandwidth)
}

func (k *givenKey) hasContacts() bool {
	rejoins := slices.ContainsFunc(k.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Joins > 0 })
	return rejoins || len(k.Mesh.Contacts)+len(k.s.Mobility) > 0
}

func (k *givenKey) isField() bool {
	_, is := k.s.Topology.Kind.(schema.FieldTopology)
	return is
}

func (k *givenKey) hasRandomPositions() bool {
	return len(k.s.Mobility) > 0 || k.someNodeLacks("x") && k.someNodeLacks("lat")
}

// powerMatters is false if the path loss is derived from radio.power, which cancels it in every level.
func (k *givenKey) powerMatters() bool {
	if !k.isField() || k.s.Radio.Loss1m != nil {
		return true
	}
	return slices.ContainsFunc(k.s.Nodes, func(n schema.Node) bool { return n.Power != nil }) ||
		slices.ContainsFunc(k.s.Links, func(l schema.Links) bool { return l.PathLoss != nil })
}

func (k *givenKey) noiseMatters() bool {
	return k.s.Radio.IsLoRa() || k.strategy.Name == "managed_flood" || k.hasOwnSenders()
}

func (k *givenKey) nodeHasRadio() bool {
	has := entryOf[schema.Node](k).Radio
	return has == nil || *has
}

// someNodeLacks reports whether a node of the mesh has no entry with a key of [[node]].
func (k *givenKey) someNodeLacks(key string) bool {
	field := schema.Schemas[reflect.TypeFor[schema.Node]()].ByKey[key]
	lacksKey := func(n schema.Node) bool { return reflect.ValueOf(n).Field(field.Index).IsZero() }
	return len(k.s.Nodes) < len(k.Mesh.Nodes) || slices.ContainsFunc(k.s.Nodes, lacksKey)
}

func (k *givenKey) roleApplies() bool {
	role := entryOf[schema.Node](k).Role
	mutesFlood := role == "mute" && k.strategy.Floods
	return role == "client" || k.strategy.Name == "managed_flood" || mutesFlood
}

// hasPrograms reports whether there are external nodes. They may use any protocol, and built-in nodes answer them.
func (k *givenKey) hasPrograms() bool { return assemble.HasPrograms(k.s) }

// hasOwnSenders reports whether the user's programs or Go code may send messages.
func (k *givenKey) hasOwnSenders() bool {
	return k.hasPrograms() || assemble.HasHosts(k.s) || assemble.Describe(k.s).SendsMessages
}

func (k *givenKey) mayBroadcast() bool {
	s := k.s
	broadcasts := trafficMayBroadcast(s) || s.Registry.Announce > 0
	othersMay := hasAction[schema.Submit](s) || hasAdversary[schema.Flood](s) || k.hasOwnSenders()
	return broadcasts || othersMay
}

func (k *givenKey) hasFanout() bool {
	ignoresFanout := k.strategy.Stores || k.strategy.Name == "managed_flood"
	return !ignoresFanout && (k.strategy.Floods || k.mayBroadcast())
}

// usesDefaultHops is false if all messages belong to traffic entries with their own max_hops.
func (k *givenKey) usesDefaultHops() bool {
	s := k.s
	storesOrAdapts := !k.strategy.SinglePath && !k.strategy.Floods
	routingSends := storesOrAdapts || k.strategy.Learns || k.strategy.Name == "managed_flood"
	peersTalk := k.Meets() || s.Session.Enabled
	nodesSync := s.Registry.Announce > 0 || s.Memory != nil
	othersSend := len(s.Actions)+len(s.Adversaries) > 0 || k.hasOwnSenders()
	lacksOwnLimit := func(t schema.Traffic) bool {
		_, isPlain := t.Kind.(schema.Messages)
		return !isPlain || t.MaxHops == 0
	}
	protocolsSend := routingSends || peersTalk || nodesSync
	trafficNeedsIt := len(s.Traffic) == 0 || slices.ContainsFunc(s.Traffic, lacksOwnLimit)
	return protocolsSend || othersSend || trafficNeedsIt
}

func (k *givenKey) hasStoreLimit() bool {
	isLimited := func(n schema.Node) bool { return n.Store != nil && n.Store.Unit != schema.Unlimited }
	return k.s.StoreSettings().Size.Unit != schema.Unlimited || slices.ContainsFunc(k.s.Nodes, isLimited)
}

func (k *givenKey) hasTrust() bool { return k.Meets() || k.hasPrograms() }

func (k *givenKey) hasClaims() bool { return k.HasClaims() || k.hasPrograms() }

func (k *givenKey) hasIntroductions() bool {
	s := k.s
	othersIntroduce := hasAction[schema.Introduce](s) || hasAdversary[schema.IntroduceLiars](s) || k.hasPrograms()
	return s.Trust.Introductions != "none" || othersIntroduce
}

func (k *givenKey) hasCitations() bool {
	trafficCites := slices.ContainsFunc(k.s.Traffic, func(t schema.Traffic) bool {
		claims, _ := t.Kind.(schema.Claims)
		return claims.Source != ""
	})
	actionCites := slices.ContainsFunc(k.s.Actions, func(a schema.Action) bool {
		claim, _ := a.Kind.(schema.Claim)
		return claim.Source != ""
	})
	return trafficCites || actionCites || k.hasPrograms()
}

func (k *givenKey) mayUseSessions() bool {
	s := k.s
	acts := hasAction[schema.Submit](s) || hasAction[schema.Claim](s) || hasAction[schema.Reconnect](s)
	sends := acts || slices.ContainsFunc(s.Traffic, UsesSessions) || k.hasOwnSenders()
	return !s.Session.Enabled || sends
}

func (k *givenKey) someFlowLacksKey() bool {
	done := k.s.Origin().Completion
	return entryOf[schema.Traffic](k).File == "" || done != nil && done.FlowDefaults[k.path]
}

// isPeriodic also holds for a table of flows, whose rows are periodic.
func (k *givenKey) isPeriodic() bool {
	t := entryOf[schema.Traffic](k)
	return t.Arrivals == "periodic" || t.File != ""
}

// checksPaths reports whether an expectation reads a metric that each_failure.may_cut_off changes.
func (k *givenKey) checksPaths() bool {
	readsReachability := func(x schema.Expect) bool {
		uses := slices.Concat(exprsyntax.UsesIn(*effective.Expression(&x)), exprsyntax.UsesIn(x.While))
		return slices.ContainsFunc(uses, func(use exprsyntax.Use) bool {
			return isReachability(use.Name) || metricdef.PathOf(use.Name) == "routing.reachability_to"
		})
	}
	return effective.ChecksCuts(k.s) || slices.ContainsFunc(k.s.Expects, readsReachability)
}
