package layout

import (
	"slices"
	"strings"
)

// UnknownStatus is the warning about a status that means neither up nor down.
const UnknownStatus = "is neither up nor down; assuming that the link works"

// MeansUp reports whether a status confirms that a link or contact works. An empty status counts as up.
func MeansUp(status string) bool {
	return slices.Contains([]string{"", "up", "active", "connected", "online"}, strings.ToLower(strings.TrimSpace(status)))
}
