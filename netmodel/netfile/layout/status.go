package layout

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// State is what a status says about a link or contact.
type State uint8

// The states. Only those that the user has not decided get a warning.
const (
	Unknown State = iota
	Up
	Down        // it has failed
	Off         // it is switched off
	AssumedDown // the user has decided that it doesn't work
)

// The statuses that need no guess, as statusKey spells them. An empty status counts as up.
var (
	upStatuses = []string{
		"", "up", "active", "connected", "online", "enabled", "true", "on", "yes",
		"ok", "working", "operational", "running", "live", "inservice", "established",
	}
	offStatuses = []string{
		"inactive", "disabled", "disconnected", "false", "off", "no", "deactivated", "decommissioned", "switchedoff",
		"shutdown", "admindown", "administrativelydown", "errdisabled", "notconnect", "notconnected",
	}
	// In these states of ifOperStatus (RFC 2863) no packets pass. Without its number, "testing" may be a working link on trial.
	downStatuses = []string{"down", "notpresent", "lowerlayerdown", "testing(3)"}
)

var (
	numberedStatus = regexp.MustCompile(`^(?:integer:)?((.+)\(\d+\))$`) // as SNMP tools print it
	negativeCode   = regexp.MustCompile(`^-\d+$`)
	wholeStatus    = regexp.MustCompile(`^-?\d+\.0+$`) // as pandas writes a code
)

// statusKey returns a status in lower case, without the spaces and marks between its words.
func statusKey(status string) string {
	status = strings.TrimSpace(status)
	if wholeStatus.MatchString(status) {
		status, _, _ = strings.Cut(status, ".")
	}
	var key strings.Builder
	if negativeCode.MatchString(status) { // -1 is not 1
		return status
	}
	for _, r := range status {
		isMark := unicode.IsSpace(r) || r == '-' || r == '_'
		if !isMark {
			key.WriteRune(unicode.ToLower(r))
		}
	}
	return cmp.Or(key.String(), status) // marks alone, such as "-", are not the empty status
}

// Statuses holds the states that the user has given to statuses.
type Statuses map[string]State

// StatusAssumption reads a word such as planned=down. It returns Unknown for any other word.
// name is the key in Statuses, and differs from the names of all other assumptions.
func StatusAssumption(word string) (name string, state State) {
	status, meaning, found := strings.CutLast(word, "=")
	if !found || strings.TrimSpace(status) == "" {
		return "", Unknown
	}
	return assumptionName(statusKey(status)), map[string]State{"up": Up, "down": AssumedDown}[statusKey(meaning)]
}

func assumptionName(key string) string { return "status=" + key }

// AssumedStatuses returns the statuses that some assumptions decide. The last word on a status counts.
func AssumedStatuses(words []string) Statuses {
	all := Statuses{}
	for _, word := range words {
		if name, state := StatusAssumption(word); state != Unknown {
			all[name] = state
		}
	}
	return all
}

// Of returns the state for a status. It calls use with the name of the assumption that decides it, if any.
// isTimeout recognises the words for a failed measurement.
func (s Statuses) Of(status string, use func(name string), isTimeout func(string) bool) State {
	keys := []string{statusKey(status)}
	if match := numberedStatus.FindStringSubmatch(keys[0]); match != nil {
		keys, status = match, match[2]
	}
	for _, key := range keys {
		if state := s[assumptionName(key)]; state != Unknown {
			use(assumptionName(key))
			return state
		}
	}
	isAmong := func(known []string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return slices.Contains(known, key) })
	}
	typed := strings.TrimSuffix(width.Narrow.String(keys[0]), ".")
	switch {
	case isAmong(upStatuses), slices.Contains(upStatuses, typed):
		return Up
	case isAmong(offStatuses):
		return Off
	case isAmong(downStatuses), isTimeout(status):
		return Down
	}
	return Unknown
}
