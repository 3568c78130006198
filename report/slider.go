package report

import (
	"math"
	"strings"
	"time"

	"meshsim/sim"
)

// slider is what the script has to know to show the mesh at any step. It is most of the
// page of a large mesh, so that numbers are single signs where that will do.
type slider struct {
	N     int     `json:"n"`    // steps
	Step  float64 `json:"step"` // seconds
	Nodes int     `json:"nodes"`
	Open  int     `json:"open,omitempty"` // the step of the first failure, at which the page opens

	// Of the picture; absent if there is none.
	Thick float64      `json:"thick,omitempty"`
	At    [][2]float64 `json:"at,omitempty"`    // nodes
	Ends  [][2]int     `json:"ends,omitempty"`  // links
	Carry []string     `json:"carry,omitempty"` // by link, a level for each step
	Lost  []string     `json:"lost,omitempty"`
	Dots  []string     `json:"dots,omitempty"` // by step, copies: link, place

	Wires [][2]int `json:"wires,omitempty"` // in a mesh with radios
	Tips  []string `json:"tips,omitempty"`  // by link, its levels
	Arrow float64  `json:"arrow,omitempty"` // size of the arrowheads on radio links

	Field *fieldSlider `json:"field,omitempty"`
	Held  []string     `json:"held,omitempty"` // by step, the messages in each node's store
	Peak  int32        `json:"peak,omitempty"` // the largest of these counts

	Carried series   `json:"carried"`
	Gone    series   `json:"gone"`
	Way     series   `json:"way"`
	Stored  series   `json:"stored,omitempty"`
	Down    [][4]int `json:"down"`             // link or −1, node or −1, first step, end
	Failed  [][4]int `json:"failed,omitempty"` // the links of Down that a fault cuts
	Faults  []acting `json:"faults"`

	Trust   string `json:"trust,omitempty"`   // changes: step, who judges, who is judged, level
	Anchors string `json:"anchors,omitempty"` // who trusts whom from the start
	Order   []int  `json:"order,omitempty"`   // place of each node in the matrix

	TrustEnds int          `json:"trustEnds,omitempty"` // the first step that Trust doesn't cover; 0 if it is complete
	Stopped   []sim.NodeID `json:"stopped,omitempty"`   // nodes that are down at the end

	Journeys []journeyView `json:"journeys,omitempty"`
}

// acting is a fault with the steps at whose ends it acts.
type acting struct {
	Name   string `json:"name"`
	From   int    `json:"from"`
	Until  int    `json:"until"`
	Groups []int  `json:"groups,omitempty"` // in a field, as in Fault
}

// letters number things in 64 signs, which a page holds in least space.
const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

// coded writes numbers below 64ⁿ in n signs each.
func coded(b *strings.Builder, digits int, numbers ...int) {
	for _, n := range numbers {
		for d := digits - 1; d >= 0; d-- {
			b.WriteByte(letters[n>>(6*d)&63])
		}
	}
}

// level is a value of 0 … 1 in one of 64 levels, 0 only for nothing.
func level(v float64) int { return min(63, int(math.Ceil(63*max(v, 0)))) }

// slider gathers it. Of the picture it takes where nodes are.
func (r *Run) slider(p *picture) *slider {
	s := &slider{N: r.axis.n, Step: float64(r.axis.step) / 1e9, Nodes: len(r.mesh.Names), Way: r.links.underWay, Down: [][4]int{}, Faults: []acting{}}
	if first := r.checkList().First(); first.Failed() {
		s.Open = r.happens(time.Duration(first.At), "").Step
	}
	s.Carried, s.Gone = r.links.carried, r.links.gone
	if r.stores != nil {
		s.Stored = r.stores.total.running()
	}
	if p != nil {
		r.sliderPicture(s, p)
	}
	for _, o := range r.outages.seen {
		if o.b == sim.NoNode {
			s.Down = append(s.Down, [4]int{-1, int(o.a), o.from, o.until})
		} else if i, known := r.links.of[o.pair]; known && r.mesh.Field == nil {
			s.Down = append(s.Down, [4]int{int(i), -1, o.from, o.until})
			if o.failed {
				s.Failed = append(s.Failed, s.Down[len(s.Down)-1])
			}
		}
	}
	for i := range r.Faults {
		f := &r.Faults[i]
		from, until := r.axis.after(f.At), r.axis.after(f.Until)
		if f.Until >= r.mesh.Duration {
			until = r.axis.n + 1
		}
		s.Faults = append(s.Faults, acting{Name: f.Name, From: from, Until: until})
		if r.mesh.Field != nil { // the script applies the groups to the links that are up
			s.Faults[i].Groups = f.Groups
			continue
		}
		for _, link := range r.cut(f) {
			s.Down = append(s.Down, [4]int{link, -1, from, until})
			s.Failed = append(s.Failed, s.Down[len(s.Down)-1])
		}
	}
	if peers := r.sliderPeers(); len(peers) > 0 && (p != nil || r.showsTrust()) {
		r.sliderTrust(s, peers)
	}
	return s
}

// cut lists the links between the groups of a partition.
func (r *Run) cut(f *Fault) []int {
	if f.Groups == nil {
		return nil
	}
	var cut []int
	for i, l := range r.mesh.Links {
		if separates(f.Groups, l[0], l[1]) {
			cut = append(cut, i)
		}
	}
	return cut
}

// separates reports whether two nodes are in different groups of a partition.
func separates(groups []int, a, b int) bool {
	return groups[a] != groups[b] && groups[a] > 0 && groups[b] > 0
}

func (r *Run) sliderPicture(s *slider, p *picture) {
	for _, at := range p.Layout.Nodes {
		s.At = append(s.At, [2]float64{round(at[0]), round(at[1])})
	}
	if p.Ground != nil {
		s.Field = r.fieldSlider(p)
	}
	if p.Stores {
		s.Held, s.Peak = r.stores.coded()
	}
	if p.Air != nil {
		r.sliderRadios(s, p)
	}
	if !r.links.drawn {
		return
	}
	s.Thick, s.Ends = r.thickness(), r.mesh.Links
	var top int64 = 1
	for i := range r.links.all {
		top = max(top, r.links.all[i].carry.max())
	}
	for i := range r.links.all {
		l := &r.links.all[i]
		var carry, lost strings.Builder
		for k := range l.carry {
			coded(&carry, 1, level(math.Sqrt(float64(l.carry[k])/float64(top))))
			coded(&lost, 1, level(float64(l.gone[k])/max(float64(l.offer[k]), 1)))
		}
		s.Carry = append(s.Carry, strings.TrimRight(carry.String(), "A"))
		s.Lost = append(s.Lost, strings.TrimRight(lost.String(), "A"))
	}
	for _, dots := range r.links.dots {
		var b strings.Builder
		for _, d := range dots {
			coded(&b, 2, int(d.link))
			coded(&b, 1, int(d.place*63))
		}
		s.Dots = append(s.Dots, b.String())
	}
}

func (r *Run) sliderRadios(s *slider, p *picture) {
	s.Arrow = min(p.Radius, maxArrow)
	for i, ends := range r.mesh.Links {
		if r.channel.isWire(ends) {
			s.Wires = append(s.Wires, ends)
		}
		if r.links.drawn {
			s.Tips = append(s.Tips, r.levelTip(i))
		}
	}
}
