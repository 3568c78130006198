package nodeview

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/scenarios/world"
)

// maxListed limits each list of a node. --json has all entries.
const maxListed = 20

// ownState prints what a node stores and reports, and a host's files and sockets.
func (p *printer) ownState(n *world.State) {
	list(p, "numbers", slices.Sorted(maps.Keys(n.Reports)), func(name string) {
		p.Line("    reported %s = %s", name, strconv.FormatFloat(n.Reports[name], 'f', -1, 64))
	})
	list(p, "keys", n.Store, func(e world.StoreEntry) {
		p.Line("    stored %s (%s): %s", e.Key, console.Plural(int64(e.Bytes), "byte"), human.Shorten(e.Value, 200))
	})
	list(p, "messages", n.Messages, func(m world.StoredMessage) {
		p.Line("    carries %s/%d from %s to %s (%.8s), %s, sent at %v",
			m.Flow, m.N, m.Origin, m.Destination, m.ID, console.Plural(m.Bytes, "byte"), time.Duration(m.SentNS))
	})
	list(p, "files", n.Files, func(f world.File) { p.Line("    file %s, %s", f.Name, console.Plural(f.Bytes, "byte")) })
	list(p, "sockets", n.Sockets, func(text string) { p.Line("    socket %s", text) })
}

func list[T any](p *printer, noun string, items []T, line func(T)) {
	for _, item := range items[:min(len(items), maxListed)] {
		line(item)
	}
	if more := len(items) - maxListed; more > 0 {
		p.Line("    … and %d more %s; --json lists all", more, noun)
	}
}
