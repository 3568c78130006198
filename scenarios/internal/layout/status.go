package layout

import (
	"slices"
	"strings"
	"unicode"
)

// The statuses that need no guess, in lower case and without marks. An empty status counts as up.
var (
	upStatuses  = []string{"", "up", "active", "connected", "online", "enabled", "true", "on", "yes"}
	offStatuses = []string{
		"inactive", "disabled", "disconnected", "false", "off", "no", "deactivated", "decommissioned", "switchedoff",
		"shutdown", "admindown", "administrativelydown", "errdisabled", "notconnect", "notconnected",
	}
)

// MeansUp reports whether a status confirms that a link or contact works.
func MeansUp(status string) bool {
	return slices.Contains(upStatuses, strings.ToLower(strings.TrimSpace(status)))
}

// MeansOff reports whether a status says that a link or contact is switched off.
func MeansOff(status string) bool {
	dropMarks := func(r rune) rune {
		if unicode.IsSpace(r) || r == '-' || r == '_' {
			return -1
		}
		return unicode.ToLower(r)
	}
	return slices.Contains(offStatuses, strings.Map(dropMarks, status))
}

// StatusMistake is the mistake of a status that is off or unknown. Stored names accept both with this word.
const StatusMistake = "unknown_value"

// StatusWarning returns the guess and the message for a status that doesn't mean up.
func StatusWarning(status string) (guess, message string) {
	if MeansOff(status) {
		return "switched_off", "means that the link is switched off, so this entry adds no working link"
	}
	return status, "is neither up nor down; assuming that the link works"
}
