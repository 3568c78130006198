package graphview

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/trustmark"
	"meshsim/netmodel/graph"
	"meshsim/report/draw"
)

// Cutoffs ranks single failures by what they cut off from all targets.
type Cutoffs struct {
	To          string         `json:"to"` // the last of the targets
	Targets     []string       `json:"targets"`
	Weight      string         `json:"weight,omitempty"` // the column; without one, each node weighs 1
	Failures    []graph.Cutoff `json:"failures"`
	Unreachable []string       `json:"unreachable"` // nodes that have no route even without a failure
}

func weightText(weight float64) string { return fmt.Sprintf("%.13g", weight) }

func (c *Cutoffs) names(conjunction string) string {
	return strings.Join(c.Targets, " "+conjunction+" ")
}

func (c *Cutoffs) unit() string { return cmp.Or(c.Weight, "nodes") }

// Print prints the worst failures; only the first if quiet, and all if verbose.
func (c *Cutoffs) Print(out *console.Printer, verbose bool) {
	p := &printer{Printer: out}
	if len(c.Failures) == 0 {
		p.Line("no node has a route to %s", c.names("or"))
		return
	}
	if worst := c.Failures[0]; p.Quiet {
		p.Line("worst failure: %s %s, %s cut off from %s: %s", worst.Kind, worst.Name, c.unit(), c.names("and"), weightText(worst.Weight))
		return
	}
	row := func(failure string, nodes any, weight string) string {
		if c.Weight == "" {
			return fmt.Sprintf("%s\t%v", failure, nodes)
		}
		return fmt.Sprintf("%s\t%v\t%s", failure, nodes, weight)
	}
	p.Line("\nsingle failures that cut nodes off from %s, worst first (a failed node counts too):", c.names("and"))
	p.ranking(row("failure", "nodes cut off", c.Weight), len(c.Failures), verbose, func(i int) string {
		f := c.Failures[i]
		return row(f.Kind+" "+f.Name, f.Nodes, weightText(f.Weight))
	})
	if n := len(c.Unreachable); n > 0 {
		p.Line("  not counted: %s without any route to %s, such as %s", console.Plural(int64(n), "node"), c.names("or"), c.Unreachable[0])
	}
}

// paint writes on each node and link what its failure cuts off. Worse nodes are larger.
func (c *Cutoffs) paint(p *draw.Picture) {
	var (
		target   = draw.Symbol{Text: c.names("or"), SVG: trustmark.Peer.SVG}
		critical = disc("its failure cuts off others", "#e46c2c", 1)
		harmless = disc("only itself", "#b3cee6", 0.7)
		isolated = disc("no route", "white", 0.7)
	)
	p.Caption = fmt.Sprintf("Numbers: %s cut off from %s if that node or link fails", c.unit(), c.names("and"))
	p.Legend = []draw.Symbol{target, critical, harmless}
	if len(c.Unreachable) > 0 {
		p.Legend = append(p.Legend, isolated)
	}
	nodes, links := map[string]graph.Cutoff{}, map[[2]string]string{}
	for _, f := range c.Failures {
		if f.Between == nil {
			nodes[f.Name] = f
		} else {
			links[[2]string(f.Between)] = weightText(f.Weight)
		}
	}
	for i := range p.Nodes {
		n, symbol := &p.Nodes[i], isolated
		f := nodes[n.ID]
		switch {
		case slices.Contains(c.Targets, n.ID):
			symbol = target
		case f.Nodes == 1:
			symbol = harmless
		case f.Nodes > 1:
			size := 0.7 + 0.7*math.Sqrt(f.Weight/cmp.Or(c.Failures[0].Weight, 1))
			symbol = draw.Symbol{Text: critical.Text, SVG: func(x, y, r float64) string { return critical.SVG(x, y, r*size) }}
		}
		n.Symbols = []draw.Symbol{symbol}
		if f.Nodes > 1 || f.Nodes == 1 && c.Weight != "" {
			n.Note = ": " + weightText(f.Weight)
		}
	}
	for i := range p.Links {
		l := &p.Links[i]
		l.Label, l.Bridge = links[[2]string{p.Nodes[min(l.From, l.To)].ID, p.Nodes[max(l.From, l.To)].ID}]
	}
}

func disc(text, colour string, size float64) draw.Symbol {
	return draw.Symbol{Text: text, SVG: func(x, y, r float64) string {
		return fmt.Sprintf(`<circle cx="%.1f" cy="%.1f" r="%.1f" fill="%s"/>`, x, y, r*size, colour)
	}}
}
