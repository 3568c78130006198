package draw

import (
	"fmt"
	"slices"
	"strings"
)

// In a picture with radios, wires are solid and dark, and radio links are dashed.
const (
	radioStyle = ` stroke-dasharray="5 3"`
	wireStyle  = ` stroke="` + ink + `" stroke-width="2.4"`
)

func (p *Picture) hasRadios() bool {
	return slices.ContainsFunc(p.Links, func(l Link) bool { return l.Radio })
}

// levels is the label of a radio link: the level of each direction, unless they are equal.
func (e *edge) levels() string {
	var texts []string
	for _, l := range []*Link{e.forward, e.backward} {
		if l != nil && l.Level != nil {
			texts = append(texts, fmt.Sprintf("%.0f", *l.Level))
		}
	}
	if texts == nil {
		return ""
	}
	return strings.Join(slices.Compact(texts), "/") + " dBm"
}
