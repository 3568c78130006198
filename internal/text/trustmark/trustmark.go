// Package trustmark gives each trust level its colour and shape on maps, and has the wording that views of trust share.
package trustmark

import "fmt"

// Mark is the symbol of a node that holds a peer at one trust level.
type Mark struct {
	Name   string
	Colour string // the fill on white paper; the light ones need an outline
	Path   string // SVG path data around the origin, for a node of radius 1
}

// Levels is indexed by trust level. The colours differ in lightness, for colour-blind readers and greyscale.
// None is orange, which means loss or failure: to block a liar is a success.
var Levels = [...]Mark{
	{"unknown", "#ffffff", "M-.65 0a.65 .65 0 1 0 1.3 0a.65 .65 0 1 0-1.3 0Z"}, // small circle
	{"probing", "#b3cee6", "M0-1.2L1.15 .8H-1.15Z"},                            // triangle
	{"trusted", "#1f5a92", "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0Z"},               // circle
	{"blocked", "#b080d0", "M-.9-.9H.9V.9H-.9Z"},                               // square
}

var verbs = map[string]struct{ one, many string }{
	"unknown": {"doesn't know", "don't know"},
	"probing": {"probes", "probe"},
	"trusted": {"trusts", "trust"},
	"blocked": {"blocks", "block"},
}

// Verb says what n nodes at this level do, as in "48 block n7". "48 blocked" would read as an outage.
func (m Mark) Verb(n int) string {
	if n == 1 {
		return verbs[m.Name].one
	}
	return verbs[m.Name].many
}

// Peer is the star that marks the peer whom the levels refer to.
var Peer = Mark{"peer", "#222222", "M0-1.5L.4-.55 1.43-.46 .65 .21 .88 1.21 0 .68-.88 1.21-.65 .21-1.43-.46-.4-.55Z"}

// SVG draws the mark for a node of radius r. Its outline is one pixel wide, in the inherited colour.
func (m Mark) SVG(x, y, r float64) string {
	const format = `<path d="%s" transform="translate(%.1f %.1f) scale(%.3g)" fill="%s" stroke-width="%.2g"/>`
	return fmt.Sprintf(format, m.Path, x, y, r, m.Colour, 1/r)
}

// WhyUncounted says why a trusted peer's vote doesn't count, given the fields of a mesh.UncountedVote.
func WhyUncounted(shared, with string) string {
	if shared == "" {
		return "the trust model leaves it out"
	}
	return "its path shares " + shared + " with that of " + with
}
