package export

import (
	"fmt"
	"unicode/utf8"

	"meshsim/internal/text/human"
	"meshsim/internal/text/xmlout"
	"meshsim/sim"
)

// Measures of a diagram in pixels.
const (
	rowHeight  = 20
	topMargin  = 78 // caption and names
	timeWidth  = 104
	charWidth  = 6.3 // of text, on average
	leastGap   = 56  // between nodes
	longestID  = 16  // characters
	footMargin = 34
)

// diagram is a space-time diagram with its measures.
type diagram struct {
	*lamport
	x             map[sim.NodeID]float64
	shown         []sim.NodeID // from left to right
	names         []string     // of these
	right         float64      // where the words begin
	width, height float64
}

func (l *lamport) layOut() *diagram {
	d := &diagram{lamport: l, x: map[sim.NodeID]float64{}}
	takesPart := make([]bool, len(l.run.Header.Names))
	for _, s := range l.steps {
		if s.node >= 0 {
			takesPart[s.node] = true
		}
	}
	for _, a := range l.arrows {
		takesPart[a.receiver] = true
	}
	gap := float64(leastGap)
	for i, name := range l.run.Header.Names {
		if takesPart[i] {
			name = human.Shorten(name, longestID)
			d.shown, d.names = append(d.shown, sim.NodeID(i)), append(d.names, name)
			gap = max(gap, textWidth(name)+14)
		}
	}
	d.right = timeWidth
	for _, id := range d.shown {
		d.x[id] = d.right + gap/2
		d.right += gap
	}
	d.width = textWidth(l.caption())*13/12 + 32
	for i := range l.steps {
		d.width = max(d.width, d.right+textWidth(l.line(&l.steps[i]))+24)
	}
	d.height = topMargin + float64(len(l.steps))*rowHeight + footMargin
	return d
}

// textWidth is about as wide as a text is drawn.
func textWidth(s string) float64 { return charWidth * float64(utf8.RuneCountInString(s)) }

func rowY(step int) float64 { return topMargin + (float64(step)+0.5)*rowHeight }

func (d *diagram) begin() {
	fmt.Fprintf(d.w, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\" viewBox=\"0 0 %.0f %.0f\" font-family=\"Liberation Sans, Arial, sans-serif\" font-size=\"12\">\n",
		d.width, d.height, d.width, d.height)
	fmt.Fprint(d.w, `<defs><marker id="tip" viewBox="0 0 8 8" refX="12" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8Z" fill="context-stroke"/></marker></defs>`, "\n")
	fmt.Fprintf(d.w, "<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n<text x=\"16\" y=\"26\" font-size=\"13\" fill=\"#222\">%s</text>\n", xmlout.Escape(d.caption()))
}

// lines draws a line down for each node, and a faint one from each step to its words.
func (d *diagram) lines() {
	bottom := d.height - footMargin
	for i, id := range d.shown {
		x := d.x[id]
		fmt.Fprintf(d.w, "<line x1=\"%.1f\" y1=\"%d\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"#9aa5b1\"/>\n", x, topMargin-6, x, bottom)
		for _, y := range []float64{topMargin - 14, bottom + 18} {
			fmt.Fprintf(d.w, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"middle\" font-weight=\"bold\" fill=\"#222\">%s<title>%s</title></text>\n",
				x, y, xmlout.Escape(d.names[i]), xmlout.Escape(d.run.Header.Names[id]))
		}
	}
	for i, s := range d.steps {
		x, width := d.x[s.node], 1.0
		if s.node < 0 {
			x, width = timeWidth, 3 // it happens to all
		}
		fmt.Fprintf(d.w, "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"#e6e9ed\" stroke-width=\"%.0f\"/>\n", x, rowY(i), d.right+4, rowY(i), width)
	}
}

// messageColours are those of Okabe and Ito that are dark enough for a line.
var messageColours = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9"}

// messages draws the copies: all of an envelope in one colour, those of protocols in grey.
func (d *diagram) messages() {
	for _, a := range d.arrows {
		colour := messageColours[a.id.Hash()%uint64(len(messageColours))]
		if a.control {
			colour = "#8a94a0"
		}
		x1, y1, x2 := d.x[d.steps[a.from].node], rowY(a.from), d.x[a.receiver]
		switch {
		case a.lost:
			x2 = x1 + (x2-x1)*0.45
			y2 := y1 + rowHeight*0.8
			fmt.Fprintf(d.w, "<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\" stroke-width=\"1.4\" fill=\"none\"/>\n", x1, y1, x2, y2, colour)
			fmt.Fprintf(d.w, "<path d=\"M%.1f %.1fl8 8m0 -8l-8 8\" stroke=\"#c81d25\" stroke-width=\"2\" fill=\"none\"/>\n", x2-4, y2-4)
		case a.to < 0: // it arrives later than the diagram ends
			fmt.Fprintf(d.w, "<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\" stroke-dasharray=\"3 4\" opacity=\"0.5\" fill=\"none\"/>\n", x1, y1, x2, d.height-footMargin, colour)
		default:
			fmt.Fprintf(d.w, "<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\" stroke-width=\"1.4\" fill=\"none\" marker-end=\"url(#tip)\"/>\n", x1, y1, x2, rowY(a.to), colour)
		}
	}
}

// texts draws the steps with their times and words.
func (d *diagram) texts() {
	for i := range d.steps {
		s, y := &d.steps[i], rowY(i)
		if s.node >= 0 {
			colour := "#222"
			if s.drops {
				colour = "#c81d25"
			}
			fmt.Fprintf(d.w, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\" fill=\"%s\"/>\n", d.x[s.node], y, colour)
		}
		if i == 0 || s.t != d.steps[i-1].t {
			fmt.Fprintf(d.w, "<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\" font-size=\"11\" fill=\"#667\">%v</text>\n", timeWidth-10, y+4, s.t)
		}
		fmt.Fprintf(d.w, "<text x=\"%.1f\" y=\"%.1f\" fill=\"#222\">%s</text>\n", d.right+10, y+4, xmlout.Escape(d.line(s)))
	}
}
