package rerun

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// linksFrom gives the links of b the values of a, and changes them by faults at a time. It
// does nothing if faults can't make the difference, such as another queue policy.
func linksFrom(b, a *schema.Scenario, at time.Duration) {
	old := a.Clone()
	old.Duration = b.Duration // moving nodes have more links in a longer run
	changes := linkChanges(old, b)
	if len(changes) == 0 {
		return
	}
	b.Link, b.Links = old.Link, old.Links
	running := inEffect(b.Faults, at, changes)
	add := func(change schema.LinkChange, until time.Duration) {
		name := fmt.Sprintf("changed links %d", len(b.Faults)+1)
		b.Faults = append(b.Faults, schema.Fault{Name: name, At: at, Until: until, Kind: change})
	}
	for _, change := range changes {
		add(change, 0)
	}
	for _, f := range running { // the fault that began last wins, so these begin again
		add(f.Kind.(schema.LinkChange), f.Until)
	}
}

// linkChanges turns the links of a into those of b. It compares them with their final
// values, wherever those come from. It returns nil if that is not possible.
func linkChanges(a, b *schema.Scenario) []schema.LinkChange {
	before, err := topology.New(a)
	after, err2 := topology.New(b)
	if err != nil || err2 != nil || !slices.Equal(before.IDs(), after.IDs()) || len(before.Links) != len(after.Links) {
		return nil
	}
	var all []schema.LinkChange
	for i, old := range before.Links {
		now := after.Links[i]
		if old.From != now.From || old.To != now.To || old.QueuePolicy != now.QueuePolicy {
			return nil
		}
		set := changedValues(&old.Link, &now.Link)
		if set == (schema.LinkValues{}) {
			continue
		}
		k := slices.IndexFunc(all, func(c schema.LinkChange) bool { return reflect.DeepEqual(c.Set, set) })
		if k < 0 {
			k, all = len(all), append(all, schema.LinkChange{Set: set})
		}
		all[k].Links = append(all[k].Links, before.LinkName(&old))
	}
	return all
}

// changedValues returns the values of b that are not those of a.
func changedValues(a, b *schema.Link) (set schema.LinkValues) {
	to := reflect.ValueOf(&set).Elem()
	for i := range to.NumField() {
		name := to.Type().Field(i).Name
		before, after := reflect.ValueOf(a).Elem().FieldByName(name), reflect.ValueOf(b).Elem().FieldByName(name)
		if !reflect.DeepEqual(before.Interface(), after.Interface()) {
			to.Field(i).Set(after.Addr())
		}
	}
	if set.Latency != nil && b.ZeroLatency { // a fault needs the permission of its own
		set.ZeroLatency = &b.ZeroLatency
	}
	return set
}

// inEffect returns the faults that set one of the changing values at a time, each with the
// beginning and end of that occurrence, in the order in which they began.
func inEffect(faults []schema.Fault, at time.Duration, changes []schema.LinkChange) []schema.Fault {
	var all []schema.Fault
	for _, f := range faults {
		own, ofLinks := f.Kind.(schema.LinkChange)
		if !ofLinks || f.At > at || !slices.ContainsFunc(changes, func(c schema.LinkChange) bool { return shareKey(c.Set, own.Set) }) {
			continue
		}
		if f.Every > 0 {
			later := (at - f.At) / f.Every * f.Every
			f.At, f.Until = f.At+later, f.Until+later
		}
		if at < ending(f.Until) {
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b schema.Fault) int { return cmp.Compare(a.At, b.At) })
	return all
}

// shareKey reports whether both have a value for some key.
func shareKey(a, b schema.LinkValues) bool {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	for i := range x.NumField() {
		if !x.Field(i).IsNil() && !y.Field(i).IsNil() {
			return true
		}
	}
	return false
}
