package netfile

import (
	"cmp"
	"fmt"
	"math/bits"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
)

// babelDump is what one babeld says of itself and its neighbours.
type babelDump struct {
	self       string
	addresses  []string // of its interfaces
	neighbours []babelNeighbour
	ids        map[string]string // router ids by the address of a neighbour
}

type babelNeighbour struct {
	line  int
	words map[string]string
}

// parseBabel reads what babeld prints on its local interface after "dump". Several dumps,
// one from each node, make one mesh.
func parseBabel(b *builder, text string) {
	b.implied, b.directed, b.endNames = true, true, [2]string{"neighbour", "my-id"}
	dumps := babelDumps(text)
	nameByInterface(dumps)
	dumped := map[string]bool{}
	for _, d := range dumps {
		dumped[d.self] = true
	}
	for _, d := range dumps {
		for _, n := range d.neighbours {
			b.babelLink(d, n, dumped[d.id(n)])
		}
	}
}

// nameByInterface identifies each neighbour whose address belongs to exactly one node. Routes
// alone don't suffice, because they expire on a bad link.
func nameByInterface(dumps []*babelDump) {
	owners := map[string]string{}
	for _, d := range dumps {
		for _, address := range d.addresses {
			if owner, seen := owners[address]; !seen {
				owners[address] = d.self
			} else if owner != d.self {
				owners[address] = ""
			}
		}
	}
	for _, d := range dumps {
		for _, n := range d.neighbours {
			if address := n.words["address"]; address != "" && owners[address] != d.self {
				d.ids[address] = cmp.Or(d.ids[address], owners[address])
			}
		}
	}
}

// babelDumps cuts a text where a node names itself.
func babelDumps(text string) (dumps []*babelDump) {
	line := 0
	next := func(self string) *babelDump {
		dumps = append(dumps, &babelDump{self: self, ids: map[string]string{}})
		return dumps[len(dumps)-1]
	}
	var dump *babelDump
	for row := range strings.Lines(text) {
		line++
		words := strings.Fields(row)
		switch {
		case len(words) > 1 && words[0] == "my-id":
			dump = next(words[1])
		case len(words) > 3 && words[0] == "add" && words[1] == "self":
			dump = next(words[3])
		case len(words) > 2 && words[0] == "add":
			if dump == nil {
				dump = next("here")
			}
			dump.add(line, words)
		}
	}
	return dumps
}

// add reads a line: what it is about, a name, and pairs of words.
func (d *babelDump) add(line int, words []string) {
	pairs := map[string]string{}
	for i := 3; i+1 < len(words); i += 2 {
		pairs[words[i]] = words[i+1]
	}
	switch words[1] {
	case "interface":
		d.addresses = append(d.addresses, pairs["ipv6"])
	case "neighbour":
		d.neighbours = append(d.neighbours, babelNeighbour{line, pairs})
	case "route":
		if pairs["refmetric"] == "0" { // the neighbour's own, so that it tells who that is
			d.ids[pairs["via"]] = pairs["id"]
		}
	}
}

// id is the router id of a neighbour, or else its address.
func (d *babelDump) id(n babelNeighbour) string {
	address := n.words["address"]
	return cmp.Or(d.ids[address], address)
}

// babelLink adds the link from a neighbour, and that to it unless the file has the neighbour's
// own dump. The hellos that arrived of the last 16 tell the loss.
func (b *builder) babelLink(d *babelDump, n babelNeighbour, dumped bool) {
	var both []attribute
	if rtt := n.words["rtt"]; strings.Trim(rtt, "0.") != "" {
		both = append(both, attribute{"rtt", rtt + "ms", n.line})
	}
	from := both
	if reach, err := strconv.ParseUint(n.words["reach"], 16, 16); err == nil {
		from = append(from[:len(from):len(from)], attribute{"quality", fmt.Sprintf("%d.%02d%%", 10000*bits.OnesCount64(reach)/16/100, 10000*bits.OnesCount64(reach)/16%100), n.line})
	}
	source, target := attribute{"neighbour", d.id(n), n.line}, attribute{"my-id", d.self, n.line}
	b.edge(source, target, n.line, oneWay, from)
	if !dumped && n.words["txcost"] != "65535" { // an infinite cost means that the neighbour doesn't hear this node
		b.note(diagnostic.Diagnostic{Mistake: "no_dump", Line: n.line, Message: "the file has no dump from this neighbour, so the loss towards it is unknown; using the default"})
		b.edge(target, source, n.line, oneWay, both)
	}
}
