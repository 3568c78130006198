package netfile

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/netmodel"
	"meshsim/report/draw"
	"meshsim/sim"
)

// drawnLink is what a file says of a direction of a link.
type drawnLink struct {
	from, to  string
	latency   time.Duration
	bandwidth int64
	loss      sim.Ratio
}

// Every format that is both written and read keeps names, places and the values of links.
func TestEveryPictureIsReadBack(t *testing.T) {
	losses := map[string]sim.Ratio{"": 0, "0.5%": sim.One / 200, "1%": sim.One / 100, "100%": sim.One}
	text := rapid.StringMatching(`[a-zÄ£🌲"'<>&;\\,=/]([a-zA-Z0-9 _:\[\]{}"'<>&;\\,=/.%🌲-]{0,8}[a-zÄ£🌲"'<>&;\\,=/])?`).Filter(func(s string) bool {
		return !strings.Contains(s, "->") && !IsNothing(s) && !isBareNumber(s)
	})
	rapid.Check(t, func(t *rapid.T) {
		p := draw.Picture{Title: text.Draw(t, "title")}
		ids := rapid.SliceOfNDistinct(text, 1, 6, rapid.ID).Draw(t, "ids")
		onEarth := rapid.Bool().Draw(t, "on earth")
		for _, id := range ids {
			n := draw.Node{ID: id, Kind: rapid.SampledFrom([]string{"", "agent", "router"}).Draw(t, "kind")}
			if rapid.Bool().Draw(t, "labelled") {
				n.Label = text.Draw(t, "label")
			}
			if onEarth {
				n.Place = netmodel.Place{Kind: netmodel.OnEarth, X: rapid.Int64Range(-180e7, 180e7).Draw(t, "x"), Y: rapid.Int64Range(-90e7, 90e7).Draw(t, "y")}
			}
			p.Nodes = append(p.Nodes, n)
		}
		want := map[[2]string]drawnLink{}
		both := rapid.Bool().Draw(t, "both ways")
		for from := range ids {
			for to := range ids {
				if from == to || both && from > to || !rapid.Bool().Draw(t, "linked") {
					continue
				}
				l := draw.Link{
					From: from, To: to, Latency: time.Duration(rapid.Int64Range(0, 1e10).Draw(t, "latency")),
					Bandwidth: rapid.OneOf(rapid.Int64Range(0, 2000), rapid.Int64Range(0, 1e15)).Draw(t, "bandwidth"),
					Loss:      rapid.SampledFrom([]string{"", "0.5%", "1%", "100%"}).Draw(t, "loss"),
				}
				for range map[bool]int{true: 2, false: 1}[both] {
					p.Links = append(p.Links, l)
					a, b := ids[l.From], ids[l.To]
					want[[2]string{a, b}] = drawnLink{a, b, l.Latency, l.Bandwidth, losses[l.Loss]}
					l.From, l.To = l.To, l.From
				}
			}
		}
		for format, write := range map[Format]func(io.Writer) error{DOT: p.DOT, GraphML: p.GraphML, JSON: p.Web4} {
			var file bytes.Buffer
			require.NoError(t, write(&file))
			network, problems := parse(format, file.Bytes(), 100, 1000)
			require.Empty(t, problems, "%s", &file)
			require.Len(t, network.Nodes, len(ids), "%s", &file)
			for i, n := range network.Nodes {
				require.Equal(t, []any{p.Nodes[i].ID, p.Nodes[i].Label, p.Nodes[i].Place}, []any{n.ID, n.Label, n.Place}, "%s", &file)
			}
			got := map[[2]string]drawnLink{}
			for _, l := range network.Links {
				a, b := network.Nodes[l.From].ID, network.Nodes[l.To].ID
				got[[2]string{a, b}] = drawnLink{a, b, time.Duration(l.Latency), l.Bandwidth, l.Loss}
			}
			require.Equal(t, want, got, "%s", &file)
		}
	})
}
