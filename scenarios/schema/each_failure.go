package schema

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"meshsim/verdict/outage"
)

// FailureFault is the name of the first fault that [each_failure] adds to each of its runs.
const FailureFault = outage.FailureFault

// EachFailure is the table [each_failure]. A scenario with it stands for several runs, each with one more failure.
type EachFailure struct {
	At        Duration       `toml:"at" required:"true" min:"0s" max:"8760h" doc:"time at which the links and nodes fail, silently. Expectations refer to it as the fault \"failure\"; its further faults are \"failure+1\" and so on: those of other members of a set, and those that give a link the values of the parallel one that takes over"`
	Until     Duration       `toml:"until" min:"1ns" max:"8760h" needs:"-" doc:"time at which each failure is repaired; default: never. A limit after the fault \"failure\" must then hold after both the failure and the repair"`
	Links     LinkSet        `toml:"links" zero:"kept" needs:"-" doc:"the links that fail one by one, each in both directions; \"a-b#2\" is the second of several parallel links, and [] means none. Default: all, or none if nodes is set without all_but"`
	Nodes     NodeList       `toml:"nodes" zero:"kept" needs:"-" doc:"the nodes that crash one by one; [] means none. Default: all, or none if links is set without all_but"`
	Groups    []FailureGroup `toml:"groups" needs:"-" doc:"further failures of several links and nodes together. A column of the topology file, or else of topology.sites, adds one for each value that its cells list, and a list of members adds one"`
	AtOnce    int64          `toml:"at_once" default:"1" min:"1" max:"2" needs:"-" doc:"2 also tests every pair of the selected links, nodes and groups, up to 50,000 pairs"`
	MayCutOff []string       `toml:"may_cut_off" text:"nodes" needs:"path_checks" doc:"nodes that may lose their path, by id and not by role. While no other node is cut off, outages, reachability and traffic.worst_pair_ratio omit their pairs that have no path. Failure files record each as cut_off:node:NAME in allow_warnings"`
}

// Selection returns the links and nodes that fail one by one. An omitted key means all, unless the other key says what to test.
func (t *EachFailure) Selection() (links LinkSet, nodes NodeList) {
	links, nodes = t.Links, t.Nodes
	if t.Links == nil && onlyOmits(t.Nodes) {
		links = AllBut()
	}
	if t.Nodes == nil && onlyOmits(t.Links) {
		nodes = NodeList{Everyone}
	}
	return links, nodes
}

// Inline returns the table as an inline table of TOML.
func (t *EachFailure) Inline() string {
	var keys []string
	for _, f := range Schemas[reflect.TypeFor[EachFailure]()].Fields {
		if v := reflect.ValueOf(t).Elem().Field(f.Index); !v.IsZero() {
			keys = append(keys, f.Key+" = "+FormatValue(v))
		}
	}
	return "{ " + strings.Join(keys, ", ") + " }"
}

// onlyOmits reports whether a key is omitted, or names exceptions. The "*" of links is AllBut without any.
func onlyOmits(list []string) bool {
	exceptions, _ := Excepted(list)
	return list == nil || len(exceptions) > 0
}

// TestsPairs reports whether every pair of the selected failures gets a run too.
func (t *EachFailure) TestsPairs() bool { return t.AtOnce == 2 }

// Pairs returns the number of pairs that the table adds to a number of selected failures.
func (t *EachFailure) Pairs(selected int) int {
	if !t.TestsPairs() {
		return 0
	}
	return selected * (selected - 1) / 2
}

// FailureGroup is an entry of each_failure.groups. Only one of its fields is set.
type FailureGroup struct {
	Column  string   // of the topology's tables; the links or nodes that share a value fail together
	Members []string // nodes, links and selections
}

func parseFailureGroup(raw any) (g FailureGroup, err error) {
	switch v := raw.(type) {
	case string:
		g.Column = v
	case []any:
		g.Members, err = stringList(v)
	default:
		err = errors.New("is " + typeName(raw))
	}
	return g, err
}

func formatFailureGroup(g FailureGroup) string {
	if g.Members == nil {
		return Quote(g.Column)
	}
	return formatList(g.Members)
}

// WithFailure returns one of the runs of a scenario with [each_failure], which has the given faults too, under names of its own.
// The nodes of may_cut_off go into allow_warnings, so that traces and failure files keep them. The copy shares all else with s.
func (s *Scenario) WithFailure(faults ...Fault) *Scenario {
	one := *s
	failure := slices.Clone(faults)
	for i := range failure {
		failure[i].Name = outage.FailureFaultName(i)
		failure[i].StopsAdversaries = len(s.Adversaries) > 0
	}
	one.Faults = slices.Concat(s.Faults, failure)
	one.AllowWarnings = append(slices.Clip(s.AllowWarnings), s.EachFailure.acceptedCuts()...)
	one.EachFailure = nil
	one.origin.EachFailure = s.EachFailure
	if written := s.origin.WrittenFaults; written != nil { // unlike a generated fault, it must act
		one.origin.WrittenFaults = slices.Concat(written, failure)
	}
	if one.origin.Linted != nil {
		one.origin.Linted = &Linted{}
	}
	return &one
}

// acceptedCuts returns may_cut_off as entries of allow_warnings.
func (t *EachFailure) acceptedCuts() (entries []string) {
	for _, node := range t.MayCutOff {
		entries = append(entries, outage.MayCutOff+node)
	}
	return entries
}

// IsOfFailure reports whether a fault has a name that [each_failure] gives to its faults.
func (f Fault) IsOfFailure() bool { return outage.IsFailureFault(f.Name) }

// The values of Fault.Parallel.
const (
	FailedLink = "failed" // the outage until a parallel link takes over
	BackupLink = "backup" // the values of the link that takes over
	SpareLink  = "spare"  // the failure of links that were not in use
)

// NamesWithPart returns the names of the faults that have a value of Fault.Parallel.
func NamesWithPart(faults []Fault, part string) (names []string) {
	for _, f := range faults {
		if f.Parallel == part {
			names = append(names, f.Name)
		}
	}
	return names
}

// NoChange returns a fault that leaves some links as they are, for expectations to refer to.
func NoChange(links ...string) LinkChange {
	return LinkChange{Links: links, Set: LinkValues{ZeroLatency: new(true)}} // only a permission
}

// WithoutFailure undoes WithFailure, and so returns the scenario that overrides see. It also returns the faults
// that it removed. The copy shares all else with s.
func (s *Scenario) WithoutFailure() (written *Scenario, failure []Fault) {
	table := s.origin.EachFailure
	if table == nil || !slices.ContainsFunc(s.Faults, Fault.IsOfFailure) {
		return s, nil
	}
	written = new(*s)
	written.Faults = nil
	for _, f := range s.Faults {
		if f.IsOfFailure() {
			failure = append(failure, f)
		} else {
			written.Faults = append(written.Faults, f)
		}
	}
	added := table.acceptedCuts()
	isAdded := func(entry string) bool { return slices.Contains(added, entry) }
	written.AllowWarnings = slices.DeleteFunc(slices.Clone(s.AllowWarnings), isAdded)
	written.EachFailure = table
	written.origin.EachFailure = nil
	written.origin.Selection = nil
	return written, failure
}
