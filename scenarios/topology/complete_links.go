package topology

import (
	"cmp"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/schema"
)

// noSignal is a path loss that no radio overcomes.
const noSignal = 1000 * schema.DB

// addLinks gives each direction an entry of [[links]] if the network file has settings or a level for it.
func (c *completer) addLinks(network *netfile.Network) {
	levels := network.Levels
	if levels && c.s.Radio == nil {
		c.noteOnLinks("no_radio", 0, "has path losses or levels, which need a radio; add one, as with --set radio.preset=long_fast")
	}
	placed := sitesOf(c.s) != "" || slices.ContainsFunc(network.Nodes, func(n netfile.Node) bool { return n.Place.Kind == netmodel.OnEarth })
	if !levels && c.s.Radio != nil && placed && len(network.Links) > 0 {
		c.noteOnLinks("no_path_losses", 0, "has no path losses, so all radio links have "+schema.Decibels(defaultPathLoss).String()+
			" whatever their length; add a column path_loss or rssi, or use only the sites, with a range")
	}
	var entries *linkEntries
	measured, unmeasured := 0, 0
	for i := range network.Links {
		l := &network.Links[i]
		if (!levels || c.s.Radio == nil) && (l.Own == nil || len(l.Own.Settings) == 0) {
			continue
		}
		if entries == nil {
			entries, c.changed = newLinkEntries(c.s, network), true
		}
		ids := endIDs(network, l.From, l.To)
		entry := entries.of(ids)
		if l.Own != nil {
			Fill(entry, l.Own.Settings)
		}
		switch {
		case !levels || c.s.Radio == nil || entry.PathLoss != nil || entry.Wired:
		case l.Known&netfile.HasPathLoss != 0:
			entry.PathLoss = new(schema.Decibels(l.Level))
		case l.Known&netfile.HasRSSI != 0:
			entry.PathLoss, measured = new(c.pathLoss(ids, l)), cmp.Or(measured, l.Line)
		default: // the default path loss would make it one of the best links
			entry.PathLoss, unmeasured = new(noSignal), cmp.Or(unmeasured, l.Line)
		}
	}
	if measured > 0 {
		c.noteOnLinks("measured_levels", measured, "has measured levels; the path losses assume that they were measured with this scenario's power and gains")
	}
	if unmeasured > 0 {
		c.noteOnLinks("unmeasured_links", unmeasured, "has links without a valid path loss or level; assuming that their ends don't hear each other")
	}
}

func (c *completer) noteOnLinks(mistake string, line int, message string) {
	c.PutForeign(diagnostic.Diagnostic{Mistake: mistake, File: tableName(c.s, c.s.Topology.Kind.(schema.LinkFile).Path), Line: line, Message: message, Warning: true})
}

// pathLoss returns the loss at which a link's frames arrive with its measured level.
func (c *completer) pathLoss(ids [2]string, l *netfile.Link) schema.Decibels {
	var ends [2]Transceiver
	for k, id := range ids {
		n := &schema.Node{}
		if i, known := c.index()[id]; known {
			n = &c.s.Nodes[i]
		}
		ends[k] = Transceiver{true, radio.Level(valueOr(n.Power, schema.Power(c.s.RadioConfig().Power))), radio.Level(valueOr(n.Gain, 0))}
	}
	if l.Mirrored {
		slices.Reverse(ends[:])
	}
	return min(max(0, schema.Decibels(radiated(ends[0], ends[1]))-schema.Decibels(l.Level)), noSignal)
}

// linkEntries finds the entries of [[links]] by direction.
type linkEntries struct {
	s     *schema.Scenario
	index map[[2]string]int
}

func newLinkEntries(s *schema.Scenario, network *netfile.Network) *linkEntries {
	e := &linkEntries{s, map[[2]string]int{}}
	s.Links = withoutRanges(s.Links, network)
	for i, l := range s.Links {
		if len(l.Between) == 2 {
			e.index[[2]string(l.Between)], e.index[[2]string{l.Between[1], l.Between[0]}] = i, i
		} else {
			e.index[[2]string{l.From, l.To}] = i
		}
	}
	return e
}

// find returns the entry that covers a direction, or an empty one.
func (e *linkEntries) find(ids [2]string) *schema.Links {
	if i, known := e.index[ids]; known {
		return &e.s.Links[i]
	}
	return &noEntry
}

// of returns the entry of one direction. It adds one if there is none, and splits one for both directions.
func (e *linkEntries) of(ids [2]string) *schema.Links {
	i, known := e.index[ids]
	if !known {
		i, e.s.Links = len(e.s.Links), append(e.s.Links, schema.Links{})
	} else if back := e.s.Links[i]; back.Between != nil {
		back.From, back.To, back.Between = ids[1], ids[0], nil
		e.index[reversed(ids)], e.s.Links = len(e.s.Links), append(e.s.Links, back)
	}
	entry := &e.s.Links[i]
	entry.From, entry.To, entry.Between = ids[0], ids[1], nil
	return entry
}
