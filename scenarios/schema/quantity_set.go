package schema

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/units"
)

func parseQueueSize(raw any) (QueueSize, error) {
	switch v := raw.(type) {
	case int64:
		if v < 0 || v > maxQueue {
			return QueueSize{}, advisef("is out of range; allowed: 0 … %d packets", int64(maxQueue))
		}
		return QueueSize{QueueCopies, v}, nil
	case string:
		if sameName(v, unlimited) {
			return QueueSize{}, nil
		}
		if packets, err := units.Packets.Parse(v); err == nil {
			return parseQueueSize(packets)
		}
		n, err := parseBytes(v)
		switch {
		case err != nil:
			return QueueSize{}, err
		case n > maxQueue:
			return QueueSize{}, fmt.Errorf("must be at most %s", formatWithUnit(maxQueue, byteUnits))
		}
		return QueueSize{QueueBytes, n}, nil
	}
	return QueueSize{}, errors.New("is " + typeName(raw))
}

func formatQueueSize(q QueueSize) string {
	switch q.Unit {
	case QueueCopies:
		return strconv.FormatInt(q.Max, 10)
	case QueueBytes:
		return Quote(formatWithUnit(q.Max, byteUnits))
	default:
		return Quote(unlimited)
	}
}

// stringList converts a list of ids and selections that is not empty. Ranges are written out.
func stringList(list []any) ([]string, error) {
	if len(list) == 0 {
		return nil, errors.New("is empty")
	}
	out := make([]string, len(list))
	for i, raw := range list {
		s, ok := raw.(string)
		var err error
		if isWhere(raw) {
			s, err = parseWhere(raw.(map[string]any))
		} else if !ok {
			err = errors.New("is " + typeName(raw))
		}
		if err != nil {
			return nil, fmt.Errorf("entry %d %w", i, err)
		}
		out[i] = s
	}
	return expandRanges(out)
}

func parseNodeSet(raw any) (NodeSet, error) {
	if text, _ := raw.(string); text == Everyone {
		return NodeSet{}, nil
	}
	list, err := parseNames(raw)
	if n, ok := DrawnCount(list); ok {
		return NodeSet{Random: n}, err
	}
	return NodeSet{IDs: list}, err
}

func formatNodeSet(s NodeSet) string {
	if s.All() {
		return Quote(Everyone)
	}
	return formatIDs(s.Names())
}

// formatIDs formats a list of nodes or links.
func formatIDs(ids []string) string {
	if but, ok := Excepted(ids); ok && len(but) == 0 {
		return Quote(Everyone)
	} else if ok {
		return "{ all_but = " + formatEntries(but) + " }"
	}
	if len(ids) == 1 {
		return formatEntry(ids[0])
	}
	return formatEntries(ids)
}

const Everyone = "*"

var TargetWords = []string{ToRandom: "random", ToEach: "each", ToAll: Everyone}

func parseTarget(raw any) (Target, error) {
	switch v := raw.(type) {
	case string:
		if i := slices.Index(TargetWords, v); i >= 0 {
			return Target{How: TargetKind(i)}, nil
		}
		ids, err := ExpandRange(v)
		return Target{ToNodes, ids}, err
	case []any:
		ids, err := stringList(v)
		return Target{ToNodes, ids}, err
	case map[string]any:
		but, err := parseNodeTable(v)
		if err == nil && HasRandom(but) {
			err = advisef("can't use { random = N }; write \"random\" to pick a random node for each message")
		}
		return Target{ToNodes, but}, err
	}
	return Target{}, errors.New("is " + typeName(raw))
}

func formatTarget(t Target) string {
	if but, ok := Excepted(t.IDs); ok && len(but) == 0 {
		return Quote(TargetWords[ToRandom])
	}
	if t.How == ToNodes {
		return formatIDs(t.IDs)
	}
	return Quote(TargetWords[t.How])
}

// parseDrawn reads { random = N }.
func parseDrawn(table map[string]any) (int64, error) {
	n, ok := table["random"].(int64)
	if len(table) != 1 || !ok {
		return 0, errors.New("is a table with keys other than random = N")
	}
	if n < 1 {
		return 0, errors.New("random must be at least 1")
	}
	return n, nil
}

func formatLinkSet(s LinkSet) string {
	if _, isInverted := Excepted(s); isInverted {
		return formatIDs(s)
	}
	return formatEntries(s)
}

func parseLinkSet(raw any) (LinkSet, error) {
	table, isTable := raw.(map[string]any)
	if raw == Everyone {
		return AllBut(), nil
	}
	if len(table) == 1 && table["all_but"] != nil {
		links, err := parseLinkSet(table["all_but"])
		if _, isNested := Excepted(links); isNested || IsDrawn(links...) {
			err = errors.New("can omit only named or selected links")
		}
		return AllBut(links...), err
	}
	if table["where"] != nil {
		entry, err := parseWhere(table)
		return LinkSet{entry}, err
	}
	if isTable {
		random, err := parseRandomAmount(table)
		return LinkSet{random.String()}, err
	}
	list, ok := asList(raw)
	if text, isText := raw.(string); isText {
		list, ok = []any{text}, true
	}
	if !ok {
		return nil, errors.New("is " + typeName(raw))
	}
	set := make(LinkSet, len(list))
	for i, entry := range list {
		switch v := entry.(type) {
		case string:
			if !strings.ContainsAny(v, "-–→") {
				return nil, fmt.Errorf("entry %d names no link", i)
			}
			set[i] = v
		case []any:
			ends, err := stringList(v)
			if err != nil || len(ends) != 2 {
				return nil, fmt.Errorf("entry %d is not a pair of ids", i)
			}
			set[i] = ends[0] + "<->" + ends[1]
		case map[string]any:
			where, err := parseWhere(v)
			if err != nil {
				return nil, fmt.Errorf("entry %d %w", i, err)
			}
			set[i] = where
		default:
			return nil, fmt.Errorf("entry %d is %s", i, typeName(entry))
		}
	}
	return set, nil
}
