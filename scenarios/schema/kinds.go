package schema

import (
	"reflect"
)

// kindRow describes one kind: its name in scenarios, its meaning, and the zero value of
// the struct whose fields are its keys.
type kindRow struct {
	Name string
	Doc  string
	Zero any
}

// tableOf returns the rows of a family of kinds. The compiler checks that each has the
// methods of the family.
func tableOf[K any](rows []rowOf[K]) []kindRow {
	table := make([]kindRow, len(rows))
	for i, r := range rows {
		table[i] = kindRow{r.Name, r.Doc, r.Zero}
	}
	return table
}

// rowOf is a kindRow of one family.
type rowOf[K any] struct {
	Name string
	Doc  string
	Zero K
}

// Kinds has the tables of all kinds, which are beside the structs. Decoder, encoder,
// checks and the reference page are all driven by them.
var Kinds = map[reflect.Type][]kindRow{
	reflect.TypeFor[TopologyKind]():  topologyKinds,
	reflect.TypeFor[MobilityKind]():  mobilityKinds,
	reflect.TypeFor[FaultKind]():     faultKinds,
	reflect.TypeFor[LatencyKind]():   latencyKinds,
	reflect.TypeFor[SizeKind]():      sizeKinds,
	reflect.TypeFor[TrafficKind]():   trafficKinds,
	reflect.TypeFor[AdversaryKind](): adversaryKinds,
	reflect.TypeFor[ActionKind]():    actionKinds,
}

// KindName returns the name of a kind in scenarios: "ring" for Ring{}. It panics if the
// kind is not in the table.
func KindName(kind any) string {
	name, ok := kindNames[reflect.TypeOf(kind)]
	if !ok {
		panic("scenarios: no kind " + reflect.TypeOf(kind).String())
	}
	return name
}

// kindNames has the names in Kinds by the type of the struct.
var kindNames = func() map[reflect.Type]string {
	names := map[reflect.Type]string{}
	for _, rows := range Kinds {
		for _, row := range rows {
			names[reflect.TypeOf(row.Zero)] = row.Name
		}
	}
	return names
}()

// KindType returns the struct type of a kind by its name, or nil.
func KindType(of reflect.Type, name string) reflect.Type {
	for _, row := range Kinds[of] {
		if sameName(row.Name, name) {
			return reflect.TypeOf(row.Zero)
		}
	}
	return nil
}

// kindsWith lists the kinds that have the key.
func kindsWith(of reflect.Type, key string) []string {
	var names []string
	for _, row := range Kinds[of] {
		if Schemas[reflect.TypeOf(row.Zero)].ByKey[key] != nil {
			names = append(names, row.Name)
		}
	}
	return names
}

// TopologyKind is a kind of graph: Line, Ring, Star, …, OwnLinks, LinkFile or ContactPlan.
type TopologyKind interface{ isTopologyKind() }

// FileKind is implemented by topology kinds that are read from a file, their key path.
type FileKind interface{ File() string }

// AdversaryKind is a kind of misbehaviour, such as Blackhole or Replay.
type AdversaryKind interface {
	isAdversaryKind()
}

// ActionKind is a kind of action by an operator, such as SetPresence.
type ActionKind interface {
	// Others returns the nodes that the action names, besides the one that performs it.
	Others() []namedNode
	isActionKind()
}

// namedNode is a node id and the key that names it.
type namedNode struct{ Key, ID string }

// TrafficKind is a kind of traffic, such as Messages.
type TrafficKind interface {
	isTrafficKind()
}
