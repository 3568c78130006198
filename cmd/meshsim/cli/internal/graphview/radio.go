package graphview

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/report"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Channel describes the radio channel, and who hears whom on it.
type Channel struct {
	Modulation  string   `json:"modulation"`
	Access      string   `json:"access"`
	Power       float64  `json:"power_dbm"` // of the nodes that don't have their own
	Sensitivity float64  `json:"sensitivity_dbm"`
	Range       *float64 `json:"range_m,omitempty"` // in a field, at that power and without shadowing
	Frame       int64    `json:"frame_bytes"`
	AirTime     int64    `json:"frame_air_ns"`

	Radios int         `json:"radios"`
	Wires  [][]string  `json:"wires"` // one entry per direction
	Links  []RadioLink `json:"links"` // one entry per direction

	// HiddenPairs counts the pairs of radios that have a common receiver, although at least one
	// of the two does not hear the other. It is nil if the graph has the links of all times.
	HiddenPairs *int64 `json:"hidden_pairs"`
}

// RadioLink says that To hears From.
type RadioLink struct {
	From   string   `json:"from"`
	To     string   `json:"to"`
	Level  *float64 `json:"level_dbm"` // nil for a moving node, unless a time is given
	Margin *float64 `json:"margin_db"` // above the sensitivity
	OneWay bool     `json:"one_way"`
}

// inDB converts thousandths of a dB.
func inDB[L ~int32](level L) float64 { return float64(level) / 1000 }

// Listen adds the radio channel at v.At, if the scenario has one.
func (v *View) Listen(s *schema.Scenario, mesh *scenarios.Mesh) {
	if mesh.Radio == nil {
		return
	}
	v.Radio = newChannel(s, mesh)
	for i := range mesh.Links {
		l := &mesh.Links[i]
		from, to := mesh.Nodes[l.From].ID, mesh.Nodes[l.To].ID
		if !l.Radio {
			v.Radio.Wires = append(v.Radio.Wires, []string{from, to})
			continue
		}
		_, back := mesh.Find(l.To, l.From)
		link := RadioLink{From: from, To: to, OneWay: !back}
		if v.At != nil || !l.Moving {
			level := mesh.Level(l, clock.Time(v.time()))
			link.Level, link.Margin = new(inDB(level)), new(inDB(level-mesh.Radio.Sensitivity))
		}
		v.Radio.Links = append(v.Radio.Links, link)
	}
	if v.At != nil || len(mesh.Contacts) == 0 {
		v.Radio.HiddenPairs = new(hiddenPairs(len(mesh.Nodes), mesh.Links))
	}
}

// newChannel returns the channel's settings, without its links.
func newChannel(s *schema.Scenario, mesh *scenarios.Mesh) *Channel {
	cfg := mesh.Radio
	c := &Channel{
		Modulation: bitRate(cfg.Bitrate), Access: cmp.Or(s.Radio.Access, "csma"), Power: inDB(cfg.Power), Sensitivity: inDB(cfg.Sensitivity),
		Frame: cfg.Frame, AirTime: int64(cfg.FrameTime(cfg.Frame)), Wires: [][]string{}, Links: []RadioLink{},
	}
	if l := cfg.LoRa; l.SF != 0 {
		c.Modulation = fmt.Sprintf("LoRa SF%d, %g kHz, coding rate 4/%d", l.SF, float64(l.Bandwidth)/1000, l.CodingRate)
	}
	if field, ok := s.Topology.Kind.(schema.FieldTopology); ok {
		micrometres := cmp.Or(int64(field.Range), max(0, cfg.PathLoss.Range(cfg.Power-cfg.Sensitivity)))
		c.Range = new(float64(micrometres) / 1e6)
	}
	for i := range mesh.Nodes {
		if mesh.Nodes[i].Radio {
			c.Radios++
		}
	}
	return c
}

// hiddenPairs implements Channel.HiddenPairs.
func hiddenPairs(nodes int, links []topology.MeshLink) (pairs int64) {
	hearers, heard := make([][]int, nodes), make([][]int, nodes)
	for i := range links {
		if l := &links[i]; l.Radio {
			hearers[l.From], heard[l.To] = append(hearers[l.From], int(l.To)), append(heard[l.To], int(l.From))
		}
	}
	settled := slices.Repeat([]int{-1}, nodes) // settled[b] == a if the pair needs no further look
	for a := range nodes {
		for _, b := range hearers[a] {
			if _, mutual := slices.BinarySearch(heard[a], b); mutual {
				settled[b] = a
			}
		}
		for _, receiver := range hearers[a] {
			for _, b := range heard[receiver] {
				if b > a && settled[b] != a {
					settled[b] = a
					pairs++
				}
			}
		}
	}
	return pairs
}

// channel prints the radio channel and its links.
func (p *printer) channel(c *Channel) {
	p.Row("channel", "%s, %s; a full frame of %d bytes is on the air for %v", c.Modulation, c.Access, c.Frame, console.Short(c.AirTime))
	reach := ""
	if c.Range != nil {
		reach = ", range " + draw.Distance(*c.Range)
	}
	p.Row("radios", "%s; by default, power %g dBm%s; sensitivity %.1f dBm", human.Count(int64(c.Radios)), c.Power, reach, c.Sensitivity)
	p.levels(c)
	var oneWay []string
	for _, l := range c.Links {
		if l.OneWay {
			oneWay = append(oneWay, l.From+"→"+l.To)
		}
	}
	if oneWay != nil {
		p.Row("one way", "%s (sender→receiver)", ShortList(oneWay))
	}
	switch {
	case c.HiddenPairs == nil:
		p.Row("hidden", "pairs change over time; use --at TIME")
	case *c.HiddenPairs == 0:
		p.Row("hidden", "no pairs: radios with a common receiver hear each other")
	default:
		p.Row("hidden", "%s of radios with a common receiver, where at least one can't hear the other", console.Plural(*c.HiddenPairs, "pair"))
	}
	if len(c.Wires) > 0 {
		p.Row("wires", "%s", ShortList(linkNames(c.Wires)))
	}
}

func (p *printer) levels(c *Channel) {
	links := slices.Clone(c.Links)
	if slices.ContainsFunc(links, func(l RadioLink) bool { return l.Level == nil }) {
		p.Row("levels", "change as nodes move; use --at TIME")
		return
	}
	if len(links) == 0 {
		return
	}
	slices.SortStableFunc(links, func(a, b RadioLink) int { return cmp.Compare(*a.Level, *b.Level) })
	weakest, median, strongest := links[0], links[(len(links)-1)/2], links[len(links)-1]
	p.Row("levels", "min %.1f dBm (%s→%s), median %.1f dBm, max %.1f dBm", *weakest.Level, weakest.From, weakest.To, *median.Level, *strongest.Level)
	p.Row("margins", "min %.1f dB, median %.1f dB, max %.1f dB above the sensitivity", *weakest.Margin, *median.Margin, *strongest.Margin)
}

// radioTable prints a line for each direction of a radio link.
func (p *printer) radioTable(t io.Writer, c *Channel, routes func(from, to string) string) {
	fmt.Fprintf(t, "\n  radio link\tlevel (dBm)\tmargin (dB)\troutes (both directions)\t\n")
	for _, l := range c.Links {
		fmt.Fprintf(t, "  %s → %s\t%s\t%s\t%s\t\n", l.From, l.To, cell(l.Level, 1), cell(l.Margin, 1), routes(l.From, l.To))
	}
}

// byEnds indexes the radio links by the ids of their ends. c may be nil.
func (c *Channel) byEnds() map[[2]string]*RadioLink {
	if c == nil {
		return nil
	}
	index := make(map[[2]string]*RadioLink, len(c.Links))
	for i := range c.Links {
		index[[2]string{c.Links[i].From, c.Links[i].To}] = &c.Links[i]
	}
	return index
}

// reportRadio describes the radios for a report; nil if there are none.
func reportRadio(s *schema.Scenario, mesh *scenarios.Mesh, up map[[2]int]bool) *report.Radio {
	if mesh.Radio == nil {
		return nil
	}
	c := newChannel(s, mesh)
	r := &report.Radio{Description: "The channel uses " + c.Modulation + ", with " + c.Access, FullFrame: time.Duration(c.AirTime), Sensitivity: int32(mesh.Radio.Sensitivity), Roles: map[int]string{}}
	if duty := mesh.Radio.DutyCycle; duty < 1e9 { // in billionths
		r.DutyCycle = float64(duty) / 1e9
	}
	for i := range mesh.Nodes {
		if n := &mesh.Nodes[i]; !n.Radio {
			r.Without = append(r.Without, i)
		} else if n.Role != "client" {
			r.Roles[i] = n.Role
		}
	}
	for i := range mesh.Links {
		l := &mesh.Links[i]
		if !l.Radio {
			continue
		}
		link := report.RadioLink{From: int(l.From), To: int(l.To), Down: !up[[2]int{int(l.From), int(l.To)}]}
		if !l.Moving {
			link.Level = cmp.Or(int32(mesh.Level(l, 0)), -1) // as in events, where 0 means no level
		}
		r.Links = append(r.Links, link)
	}
	return r
}
