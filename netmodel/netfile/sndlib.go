package netfile

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
)

// The native format of SNDlib has a header line, and sections with one entry in each line:
//
//	?SNDlib native format; type: network; version: 1.0
//	NODES (
//	  id [( longitude latitude )]
//	)
//	LINKS (
//	  id ( source target ) capacity capacity_cost routing_cost setup_cost ( {module_capacity module_cost} )
//	)
var (
	sndlibHeader  = regexp.MustCompile(`^\s*\?SNDlib native format; *type: *(\w+)`)
	sndlibSection = regexp.MustCompile(`^([A-Z_]+)\s*\((\s*\))?$`)
	sndlibNode    = regexp.MustCompile(`^([^\s()]+)\s*(?:\(\s*([^\s(),]+)[\s,]+([^\s()]+)\s*\))?$`)
	sndlibLink    = regexp.MustCompile(`^([^\s()]+)\s*\(\s*([^\s()]+)\s+([^\s()]+)\s*\)\s*([^\s()]+)(?:\s+[^\s()]+){3}\s*\(([^()]*)\)$`)
	sndlibUnit    = regexp.MustCompile(`^unit\s*=\s*([KMG])BITPERSEC$`)
)

// sndlibReader holds the state of parseSNDlib.
type sndlibReader struct {
	*builder
	unit  string         // of capacities, if the section META gives it
	nodes [][3]attribute // id, longitude and latitude
}

// parseSNDlib reads the nodes and links of a network in SNDlib's native format.
func parseSNDlib(b *builder, text string) {
	if header := sndlibHeader.FindStringSubmatch(withoutComments(text)); header == nil || header[1] != "network" {
		b.stop(1, `is not an SNDlib network; allowed: a file that begins with "?SNDlib native format; type: network"`)
		return
	}
	r := sndlibReader{builder: b}
	section, depth, line := "", 0, 0
	for entry := range strings.Lines(text) {
		line++
		entry, _, _ = strings.Cut(entry, "#")
		if entry = strings.TrimSpace(entry); entry == "" || entry[0] == '?' || b.full {
			continue
		}
		outside := depth == 0
		depth += strings.Count(entry, "(") - strings.Count(entry, ")")
		switch {
		case !outside && entry != ")":
			r.entry(section, entry, line)
		case !outside:
		case sndlibSection.MatchString(entry):
			section = sndlibSection.FindStringSubmatch(entry)[1]
		default:
			b.stop(line, "syntax: expected a section such as NODES (")
		}
	}
	if depth > 0 {
		b.stop(line, "syntax: the section %s is not closed", section)
	}
	r.declareNodes()
}

func (r *sndlibReader) entry(section, text string, line int) {
	switch section {
	case "META":
		if unit := sndlibUnit.FindStringSubmatch(text); unit != nil {
			r.unit = unit[1] + "bit/s"
		}
	case "NODES":
		if n := sndlibNode.FindStringSubmatch(text); n == nil {
			r.stop(line, "syntax: expected a node such as Berlin ( 13.40 52.52 )")
		} else if r.nodes = append(r.nodes, [3]attribute{{"id", n[1], line}, {"longitude", n[2], line}, {"latitude", n[3], line}}); len(r.nodes) > r.rules.MaxNodes {
			r.limit(line, "nodes", r.rules.MaxNodes)
		}
	case "LINKS":
		if l := sndlibLink.FindStringSubmatch(text); l == nil || len(strings.Fields(l[5]))%2 != 0 {
			r.stop(line, "syntax: expected a link such as L1 ( Berlin Hamburg ) 155 0 0 0 ( 622 40 )")
		} else {
			attributes := append(r.capacity(l[4], strings.Fields(l[5]), line), attribute{"id", l[1], line})
			r.edge(attribute{"source", l[2], line}, attribute{"target", l[3], line}, line, bothWays, attributes)
		}
	default:
		r.note(diagnostic.Diagnostic{Mistake: "skipped_section", Line: line, Message: "the entries of " + section + " are skipped"})
	}
}

// capacity returns the bandwidth of a link: its pre-installed capacity, or else its
// smallest module. modules alternate between capacity and cost.
func (r *sndlibReader) capacity(capacity string, modules []string, line int) []attribute {
	if installed, ok := layout.Number(capacity); ok && installed == 0 {
		smallest := math.Inf(1)
		for module := range slices.Chunk(modules, 2) {
			if size, _ := layout.Number(module[0]); 0 < size && size < smallest {
				smallest, capacity = size, module[0]
			}
		}
		if math.IsInf(smallest, 1) {
			r.note(diagnostic.Diagnostic{Mistake: "no_capacity", Line: line, Message: "the link has no capacity and no modules; using the default bandwidth"})
			return nil
		}
		r.note(diagnostic.Diagnostic{Mistake: "smallest_module", Line: line, Message: "the link has no pre-installed capacity; using its smallest module"})
	}
	unit := cmp.Or(r.rules.Assume.units[bandwidth], r.unit)
	if unit == "" {
		unit = "Mbit/s"
		r.note(diagnostic.Diagnostic{Mistake: "no_unit", Line: line,
			Message: "the capacity has no unit; assuming Mbit/s (--assume bandwidth=kbit/s overrides this)",
			Refusal: "the capacity has no unit, so it may be in kbit/s, Mbit/s or Gbit/s; " +
				"add unit = MBITPERSEC to the section META (--assume bandwidth=Mbit/s does the same)"})
	}
	return []attribute{{"capacity", capacity + " " + unit, line}}
}

// declareNodes adds the nodes. Some networks have the coordinates of a drawing in place of
// degrees, which shows only when all nodes are known.
func (r *sndlibReader) declareNodes() {
	drawn := slices.ContainsFunc(r.nodes, func(n [3]attribute) bool {
		return !mayBeDegrees(n[1].value.(string), n[2].value.(string))
	})
	for _, n := range r.nodes {
		if drawn {
			n[1].name, n[2].name = "x", "y"
		}
		r.node(n[0], n[1:])
	}
}
