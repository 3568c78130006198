package netfile

import "testing"

func TestArrowheadsOfYEd(t *testing.T) {
	gml := func(creator, graphics string) string {
		return `Creator "` + creator + `" graph [ directed 1 node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 ` + graphics + ` ] ]`
	}
	graphml := func(arrows string) string {
		return `<graphml><graph edgedefault="directed"><node id="n0"/><node id="n1"/>
			<edge source="n0" target="n1"><data><y:Arrows ` + arrows + `/></data></edge></graph></graphml>`
	}
	twoWay := both("n0", "n1", "")
	checkReadings(t, []reading{
		{"none", GML, gml("yFiles", `graphics [ fill "#000000" ]`), twoWay, ""},
		{"two", GML, gml("yFiles", `graphics [ sourceArrow "standard" targetArrow "standard" ]`), twoWay, ""},
		{"at the source", GML, gml("yFiles", `graphics [ sourceArrow "standard" ]`), "n1>n0", ""},
		{"at the target", GML, gml("yFiles", `graphics [ sourceArrow "none" targetArrow "delta" ]`), "n0>n1", ""},
		{"first", GML, gml("yFiles", `graphics [ arrow "first" ]`), "n1>n0", ""},
		{"last", GML, gml("yFiles", `graphics [ arrow "last" ]`), "n0>n1", ""},
		{"not drawn", GML, gml("yFiles", ""), "n0>n1", ""},
		{"another creator", GML, gml("Gephi", `graphics [ fill "#000000" ]`), "n0>n1", ""},
		{"none in GraphML", GraphML, graphml(`source="none" target="none"`), twoWay, ""},
		{"two in GraphML", GraphML, graphml(`source="standard" target="standard"`), twoWay, ""},
		{"at the source in GraphML", GraphML, graphml(`source="standard" target="none"`), "n1>n0", ""},
	})
}

func TestInnermostEdgeDefaultApplies(t *testing.T) {
	nested := func(outer, inner string) string {
		return `<graphml><graph edgedefault="` + outer + `"><node id="a"/>
			<node id="site"><graph ` + inner + `><node id="b"/><node id="c"/><edge source="b" target="c"/></graph></node>
			<edge source="a" target="b"/></graph></graphml>`
	}
	checkReadings(t, []reading{
		{"undirected inside", GraphML, nested("directed", `edgedefault="undirected"`), "b>c, c>b, a>b", ""},
		{"directed inside", GraphML, nested("undirected", `edgedefault="directed"`), "b>c, a>b, b>a", ""},
		{"inherited", GraphML, nested("directed", ""), "b>c, a>b", ""},
	})
}
