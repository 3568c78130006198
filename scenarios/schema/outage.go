package schema

import (
	"errors"
	"fmt"

	"meshsim/clock"
)

// NodeOutage is a span in which a node is down. In TOML it is { node = "n3", at = "1s",
// until = "2s" }.
type NodeOutage struct {
	Node      string
	At, Until Duration // virtual time; Until 0: to the end of the fault
}

// LinkOutage is a span in which a link is down; the link is named as in a LinkSet. In
// TOML it is { link = "n3-n7", at = "1s", until = "2s" }.
type LinkOutage struct {
	Link      string
	At, Until Duration // virtual time; Until 0: to the end of the fault
}

// MaxOutages bounds the outages of all faults of a scenario together, so that a scenario
// with all of them written out is still small enough to be read.
const MaxOutages = 100_000

// intermittent is implemented by faults that come and go.
type intermittent interface {
	// given returns the outages that the scenario lists.
	listedOutages() []listedOutage
}

// listedOutage is the span of an outage that the scenario lists.
type listedOutage struct {
	entry     any // as written in the scenario
	at, until Duration
}

func (k Churn) listedOutages() (list []listedOutage) {
	for _, o := range k.Outages {
		list = append(list, listedOutage{o, o.At, o.Until})
	}
	return list
}

func (k Flap) listedOutages() []listedOutage    { return listedLinkOutages(k.Outages) }
func (k Swizzle) listedOutages() []listedOutage { return listedLinkOutages(k.Outages) }

func listedLinkOutages(outages []LinkOutage) (list []listedOutage) {
	for _, o := range outages {
		list = append(list, listedOutage{o, o.At, o.Until})
	}
	return list
}

// CheckSpans refuses outages that lie outside of their fault.
func (f *Fault) CheckSpans(r *Report, path string) {
	k, ok := f.Kind.(intermittent)
	if !ok || r.Touches(path+".at", path+".until", path+".outages") {
		return
	}
	for i, o := range k.listedOutages() {
		place := ElementPath(path+".outages", i)
		switch {
		case o.at < f.At:
			r.Add(place, o.entry, "begins before its fault; allowed: %s or later", FormatDuration(f.At))
		case f.Until != 0 && o.at >= f.Until:
			r.Add(place, o.entry, "begins at or after the end of its fault; allowed: before %s", FormatDuration(f.Until))
		case o.until != 0 && o.until <= o.at:
			r.Add(place, o.entry, "ends before it begins; until must be after at")
		case f.Until != 0 && o.until > f.Until:
			r.Add(place, o.entry, "ends after its fault; allowed: %s or earlier", FormatDuration(f.Until))
		}
	}
}

// Recurrences returns how often the fault begins again until the given time.
func (f *Fault) Recurrences(end Duration) int64 {
	if f.Every == 0 || end < f.At {
		return 0
	}
	return int64((end - f.At) / f.Every)
}

// RecursByItself reports whether a fault of this kind consists of outages.
func RecursByItself(kind FaultKind) bool {
	_, ok := kind.(intermittent)
	return ok
}

// ActsInTrueTime reports whether the adversary begins and ends in true time, and not by
// the clocks of its nodes.
func (a *Adversary) ActsInTrueTime() bool { return a.At != nil || a.Until != 0 }

// Begins returns when the adversary begins, in whichever time it acts.
func (a *Adversary) Begins() Duration {
	if a.At != nil {
		return *a.At
	}
	return a.Start
}

// Ends returns when the adversary ends, in whichever time it acts; 0: never.
func (a *Adversary) Ends() Duration { return a.Until + a.Stop }

// End returns when the fault ends, or clock.Never.
func (f *Fault) End() clock.Time {
	if f.Until == 0 {
		return clock.Never
	}
	return clock.Time(f.Until)
}

// IsEndless reports whether the fault has no end in a run of the given duration. That goes by its first
// occurrence, because the run may end during a later one by chance.
func (f *Fault) IsEndless(duration Duration) bool { return f.Until == 0 || f.Until > duration }

func parseNodeOutage(raw any) (o NodeOutage, err error) {
	o.At, o.Until, err = parseOutage(raw, "node", &o.Node)
	return o, err
}

func parseLinkOutage(raw any) (o LinkOutage, err error) {
	o.At, o.Until, err = parseOutage(raw, "link", &o.Link)
	return o, err
}

// parseOutage reads an outage; key is "node" or "link", and its value is stored in of.
func parseOutage(raw any, key string, of *string) (at, until Duration, err error) {
	table, ok := raw.(map[string]any)
	if !ok {
		return 0, 0, errors.New("is " + typeName(raw))
	}
	duration := fromText(parseDuration)
	err = parseInline(table,
		inlineKey{key, true, parseInto(native[string], of)},
		inlineKey{"at", true, parseInto(duration, &at)}, inlineKey{"until", false, parseInto(duration, &until)})
	if _, given := table["until"]; err == nil && given && until == 0 {
		err = errors.New("ends before it begins")
	}
	return at, until, err
}

func formatNodeOutage(o NodeOutage) string { return formatOutage("node", o.Node, o.At, o.Until) }
func formatLinkOutage(o LinkOutage) string { return formatOutage("link", o.Link, o.At, o.Until) }

func formatOutage(key, of string, at, until Duration) string {
	if until == 0 {
		return fmt.Sprintf("{ %s = %s, at = %s }", key, Quote(of), Quote(FormatDuration(at)))
	}
	return fmt.Sprintf("{ %s = %s, at = %s, until = %s }", key, Quote(of), Quote(FormatDuration(at)), Quote(FormatDuration(until)))
}
