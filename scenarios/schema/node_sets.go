package schema

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/sim"
)

// The node sets, which may appear in any list of node ids. If a node has such a name, the
// name means that node.
const (
	Honest      = "honest"      // all nodes that are not adversaries
	Adversaries = "adversaries" // the nodes of all [[adversary]] entries, with the further ids of sybils
)

// RandomNodes is the entry { random = N, among = "honest" } of a NodeList or NodeSet: N
// nodes in addition to those that the list names, drawn once per run. In place of N, it may
// give a percentage: { random = "20%" }.
type RandomNodes struct {
	N        int64  // 0 if the entry gives a percentage
	Among    string // Honest or Adversaries; "" for all nodes
	Fraction Ratio  // used if N is 0
}

// Count returns how many members of a population the entry selects. A percentage is rounded
// to the nearest number, halves up, but only 0% selects none.
func (r RandomNodes) Count(population int) int64 {
	if r.N > 0 || r.Fraction == 0 {
		return r.N
	}
	return max(1, int64(sim.ScaleHalfUp(uint64(population), uint64(r.Fraction), uint64(sim.One))))
}

// String returns the entry as it appears in a list, and in TOML.
func (r RandomNodes) String() string {
	amount := strconv.FormatInt(r.N, 10)
	if r.N == 0 {
		amount = Quote(FormatRatio(r.Fraction))
	}
	if r.Among == "" {
		return "{ random = " + amount + " }"
	}
	return fmt.Sprintf("{ random = %s, among = %q }", amount, r.Among)
}

// FindRandom returns the first RandomNodes entry of a list and its index, or −1.
func FindRandom(list []string) (RandomNodes, int) {
	for i, entry := range list {
		if !strings.HasPrefix(entry, "{ random = ") {
			continue
		}
		table, _ := ParseTOMLValue(entry).(map[string]any)
		if random, err := parseRandomNodes(table); err == nil {
			return random, i
		}
	}
	return RandomNodes{}, -1
}

// HasRandom reports whether a list of nodes has a RandomNodes entry.
func HasRandom(list []string) bool {
	_, i := FindRandom(list)
	return i >= 0
}

// Names returns the set as a list; it is empty for all nodes.
func (s NodeSet) Names() []string {
	if s.Random > 0 {
		return []string{Drawn(s.Random)}
	}
	return s.IDs
}

// parseRandomNodes reads { random = N } or { random = N, among = SET }.
func parseRandomNodes(table map[string]any) (RandomNodes, error) {
	raw, limited := table["among"]
	if _, random := table["random"]; !limited || !random || len(table) != 2 {
		return parseRandomAmount(table)
	}
	among, _ := raw.(string)
	if among != Honest && among != Adversaries {
		return RandomNodes{}, advisef("among is not a node set; allowed: %q or %q", Honest, Adversaries)
	}
	random, err := parseRandomAmount(map[string]any{"random": table["random"]})
	random.Among = among
	return random, err
}

// parseRandomAmount reads { random = N } or { random = "20%" }.
func parseRandomAmount(table map[string]any) (RandomNodes, error) {
	raw, given := table["random"]
	if _, whole := raw.(int64); whole || !given || len(table) != 1 {
		n, err := parseDrawn(table)
		return RandomNodes{N: n}, err
	}
	text, _ := raw.(string)
	fraction, err := parseRatio(text)
	if err != nil || !strings.HasSuffix(text, "%") {
		return RandomNodes{}, errors.New(`random must be a whole number or a percentage from "0%" to "100%"`)
	}
	return RandomNodes{Fraction: fraction}, nil
}

// parseNodeEntries reads a list of names, and selections, of which one may be a table { random = N }.
func parseNodeEntries(list []any) ([]string, error) {
	list = slices.Clone(list)
	found := false
	for i, raw := range list {
		table, ok := raw.(map[string]any)
		if !ok || isWhere(raw) {
			continue
		}
		if found {
			return nil, advisef("has several tables; allowed: one { random = N }")
		}
		random, err := parseRandomNodes(table)
		if err != nil {
			return nil, fmt.Errorf("entry %d %w", i, err)
		}
		list[i], found = random.String(), true
	}
	return stringList(list)
}
