package draw

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"math"
	"slices"

	"meshsim/netmodel"
)

// ErrNotOnEarth is returned for a picture that GeoJSON can't hold.
var ErrNotOnEarth = errors.New("GeoJSON needs nodes with lat and lon, and this network has none")

type feature struct {
	Type       string         `json:"type"`
	Geometry   *geometry      `json:"geometry"` // null for a node without a position, and for its links
	Properties map[string]any `json:"properties"`
}

type geometry struct {
	Type        string `json:"type"`
	Coordinates any    `json:"coordinates"`
}

// GeoJSON writes nodes as points, and links and proposals as lines, as RFC 7946 defines them. A link whose
// directions differ is two lines.
func (p *Picture) GeoJSON(w io.Writer) error {
	if !slices.ContainsFunc(p.Nodes, func(n Node) bool { return n.Place.Kind == netmodel.OnEarth }) {
		return ErrNotOnEarth
	}
	var features []feature
	for i := range p.Nodes {
		features = append(features, p.Nodes[i].feature())
	}
	for _, e := range p.edges() {
		for _, l := range []*Link{e.forward, e.backward} {
			if l != nil && (!e.symmetric || l == e.forward) {
				features = append(features, p.linkFeature(l, !e.symmetric))
			}
		}
	}
	for _, proposal := range p.Proposals {
		f := p.line(proposal.A, proposal.B)
		f.Properties["proposed"] = true
		features = append(features, f)
	}
	out, separator := bufio.NewWriter(w), `{"type":"FeatureCollection","features":[`
	for _, f := range features {
		text, err := json.Marshal(f)
		if err != nil {
			return err
		}
		out.WriteString(separator + "\n" + string(text))
		separator = ","
	}
	out.WriteString("\n]}\n")
	return out.Flush()
}

func (n *Node) feature() feature {
	f := feature{"Feature", nil, map[string]any{"id": n.ID, "cut_point": n.Cut, "community": n.Group + 1}}
	if n.Place.Kind == netmodel.OnEarth {
		f.Geometry = &geometry{"Point", position(n.Place)}
	}
	f.addTexts(map[string]string{"label": n.Label, "kind": n.Kind, "role": n.Role})
	for name, v := range n.Measures {
		f.Properties[name] = v
	}
	return f
}

func (p *Picture) linkFeature(l *Link, directed bool) feature {
	f := p.line(l.From, l.To)
	f.Properties["directed"], f.Properties["bridge"] = directed, l.Bridge
	if l.Added {
		f.Properties["added"] = true
	}
	if l.Level != nil {
		f.Properties["level_dbm"] = *l.Level
	}
	if l.Radio {
		f.Properties["medium"] = "radio"
	} else if !l.IsUntimed {
		f.Properties["latency_ms"] = float64(l.Latency) / 1e6
	}
	if l.Bandwidth > 0 {
		f.Properties["bandwidth_bps"] = l.Bandwidth
	}
	f.addTexts(map[string]string{"loss": l.Loss})
	if l.Routes != nil {
		f.Properties["routes"] = *l.Routes
	}
	return f
}

func (f *feature) addTexts(texts map[string]string) {
	for name, text := range texts {
		if text != "" {
			f.Properties[name] = text
		}
	}
}

// line returns the feature between two nodes. It is cut in two if it crosses the antimeridian.
func (p *Picture) line(from, to int) feature {
	f := feature{"Feature", nil, map[string]any{"source": p.Nodes[from].ID, "target": p.Nodes[to].ID}}
	km, known := netmodel.Distance(p.Nodes[from].Place, p.Nodes[to].Place)
	if !known {
		return f
	}
	f.Properties["length_km"] = math.Round(km*1000) / 1000
	a, b := position(p.Nodes[from].Place), position(p.Nodes[to].Place)
	f.Geometry = &geometry{"LineString", [][2]float64{a, b}}
	if span := math.Abs(a[0] - b[0]); span > 180 && span < 360 {
		edge := math.Copysign(180, a[0])
		lat := math.Round((a[1]+(b[1]-a[1])*math.Abs(edge-a[0])/(360-span))*1e7) / 1e7
		f.Geometry = &geometry{"MultiLineString", [][][2]float64{{a, {edge, lat}}, {{-edge, lat}, b}}}
	}
	return f
}

// position returns longitude and latitude, in that order.
func position(p netmodel.Place) [2]float64 { return [2]float64{float64(p.X) / 1e7, float64(p.Y) / 1e7} }
