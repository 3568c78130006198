package report

import (
	"cmp"
	"fmt"
	"html/template"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// messageGroup is a heading in the list of messages, with the messages whose journeys the page has.
type messageGroup struct {
	Title    string
	Messages []messageLink
	messages []*message
}

type messageLink struct {
	Name, Text string
	Link       template.URL
}

// messageGroups lists the requested messages, the lost ones by cause, and the slowest.
func (r *Run) messageGroups() []messageGroup {
	js := r.messages.journeys
	groups := []messageGroup{{Title: "Requested", messages: js.requested}}
	missing := func(title string, l *listed) {
		title += ": " + human.Plural(l.deliveries, "delivery", "deliveries")
		groups = append(groups, messageGroup{Title: title, messages: l.messages})
	}
	for _, cause := range slices.SortedFunc(maps.Keys(js.lost), func(a, b trace.LossCause) int {
		return cmp.Or(cmp.Compare(js.lost[b].deliveries, js.lost[a].deliveries), cmp.Compare(a, b))
	}) {
		missing("Lost, "+inWords(cause), js.lost[cause])
	}
	missing("Still under way at the end", &js.underWay)
	groups = append(groups, messageGroup{Title: "Slowest", messages: js.slowest})
	groups = slices.DeleteFunc(groups, func(g messageGroup) bool { return len(g.messages) == 0 })
	keys := map[string]*message{}
	for i := range groups {
		for _, m := range groups[i].messages {
			name := js.namer.Name(m.Flow, m.N, js.names[m.Origin])
			key := name
			if keys[name] = cmp.Or(keys[name], m); keys[name] != m { // a request and an answer may share a name
				key = m.ID.String()
			}
			link := "#message=" + strings.NewReplacer("%2F", "/", "&", "%26").Replace(url.PathEscape(key))
			groups[i].Messages = append(groups[i].Messages, messageLink{name, r.messageText(m), template.URL(link)})
		}
	}
	return groups
}

// messageText gives the ends of a message, its time and its outcome.
func (r *Run) messageText(m *message) string {
	to, outcome := "everyone", fmt.Sprintf("reached %d of %d", m.Delivered, m.Expected)
	if m.Destination != sim.Everyone {
		to, outcome = r.mesh.Names[m.Destination], "not delivered"
	}
	if m.Delivered == m.Expected {
		outcome = "took " + lasting(int64(m.Data.latency))
	}
	return fmt.Sprintf("%s from %s to %s, sent at %s, %s", m.Type, r.mesh.Names[m.Origin], to, scale.Moment(time.Duration(m.Sent)), outcome)
}

// journeyView is a journey for the script.
type journeyView struct {
	Names  []string   `json:"names"` // that select it: with and without the sender, and the id
	Title  string     `json:"title"`
	Note   string     `json:"note,omitempty"`
	Origin sim.NodeID `json:"origin"`
	Sent   float64    `json:"sent"` // in seconds, like all times here
	End    float64    `json:"end"`  // when its outcome was certain
	Moves  []moveView `json:"moves"`
	Missed []missView `json:"missed"`
}

type moveView struct {
	Kind   moveKind     `json:"kind"`
	Start  float64      `json:"start"`
	End    float64      `json:"end"`
	Node   sim.NodeID   `json:"node"`
	Peer   sim.NodeID   `json:"peer"`
	Places [][2]float64 `json:"places,omitempty"` // of moving nodes: the node at Start, and the peer or the node at End
	At     string       `json:"at"`
	Text   string       `json:"text"`
}

type missView struct {
	Nodes []sim.NodeID `json:"nodes"`
	Cause string       `json:"cause"` // short, for the map
	Text  string       `json:"text"`
}

// journeyViews returns the journeys of the listed messages. p is nil if the mesh is too large to draw.
func (r *Run) journeyViews(groups []messageGroup, p *picture) (views []journeyView) {
	done := map[*message]bool{}
	for _, g := range groups {
		for i, m := range g.messages {
			if !done[m] {
				done[m], views = true, append(views, r.journeyView(m, g.Messages[i], p))
			}
		}
	}
	return views
}

func (r *Run) journeyView(m *message, link messageLink, p *picture) journeyView {
	v := journeyView{
		Names: []string{delivery.NameAt(m.Flow, m.N, r.mesh.Names[m.Origin]), delivery.Name(m.Flow, m.N), m.ID.String()},
		Title: link.Name + ": " + link.Text, Origin: m.Origin, Sent: time.Duration(m.Sent).Seconds(), Moves: []moveView{}, Missed: r.misses(m),
	}
	switch {
	case m.Data.discarded:
		v.Note = "Its steps were not kept. To see them, pass its name to --envelope."
	case m.Data.omitted > 0:
		v.Note = human.Plural(int64(m.Data.omitted), "step is", "steps are") + " omitted, duplicates first."
	case m.Carried:
		v.Note = "The nodes carried this message in envelopes of their own, so its hops are not shown."
	case m.InSession:
		v.Note = "A session carried this message. The hops of its segments are not shown."
	}
	v.End = v.Sent
	moves := slices.Clone(m.Data.moves)
	slices.SortStableFunc(moves, func(a, b move) int { return cmp.Compare(a.start, b.start) })
	for _, step := range moves {
		start, end := min(time.Duration(step.start), r.reached()), min(time.Duration(step.end), r.reached())
		view := moveView{step.kind, start.Seconds(), end.Seconds(), step.node, step.peer, nil, scale.Moment(start), r.moveText(m, step)}
		if p != nil && p.Map != nil && r.mesh.Field.Moves {
			other := step.node
			if step.kind <= lostOnLink {
				other = step.peer
			}
			from, to := p.Map.At(int(step.node), start), p.Map.At(int(other), end)
			view.Places = [][2]float64{{round(from[0]), round(from[1])}, {round(to[0]), round(to[1])}}
		}
		v.Moves, v.End = append(v.Moves, view), max(v.End, view.End)
	}
	if m.Delivered == m.Expected { // stores may keep their copies for much longer
		v.End = (time.Duration(m.Sent) + m.Data.latency).Seconds()
	}
	return v
}

func (r *Run) moveText(m *message, step move) string {
	node := r.mesh.Names[step.node]
	switch step.kind {
	case hopped:
		return node + " sends it to " + r.mesh.Names[step.peer]
	case duplicated:
		return node + " sends it to " + r.mesh.Names[step.peer] + ", which already has it"
	case lostOnLink:
		return "lost from " + node + " to " + r.mesh.Names[step.peer] + ": " + step.reason.Brief()
	case cancelled:
		return node + " cancels its transmission, having heard another"
	case dropped:
		return "dropped at " + node + ": " + strings.TrimPrefix(step.reason.Brief(), "dropped by ")
	case delivered:
		return node + " receives it after " + lasting(int64(step.start.Sub(m.Sent)))
	}
	if step.end == clock.Never {
		return node + " stores it until the end of the run"
	}
	return node + " stores it for " + lasting(int64(step.end.Sub(step.start)))
}

// misses groups the receivers that a message has not reached by the cause and its place.
func (r *Run) misses(m *message) []missView {
	all := []missView{}
	for receiver := range m.Missing() {
		cause, place := "still under way", ""
		if m.Lost() > 0 {
			cause, place = inWords(m.Cause(receiver)), r.placeOf(m.Miss(receiver))
		}
		i := slices.IndexFunc(all, func(v missView) bool { return v.Text == cause+place })
		if i < 0 {
			i, all = len(all), append(all, missView{Cause: cause, Text: cause + place})
		}
		all[i].Nodes = append(all[i].Nodes, receiver)
	}
	for i := range all {
		all[i].Text = "Missed " + some(r.names(all[i].Nodes), 8) + ": " + all[i].Text
	}
	return all
}

// placeOf says where a delivery_missed event has its cause.
func (r *Run) placeOf(miss *trace.Event) string {
	switch {
	case miss == nil || miss.Node < 0:
		return ""
	case miss.ByReceiver() || miss.Peer < 0 || miss.Layer == trace.Node:
		return ", at " + r.mesh.Names[miss.Node]
	}
	return ", from " + r.mesh.Names[miss.Node] + " to " + r.mesh.Names[miss.Peer]
}
