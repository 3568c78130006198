package netfile

import "testing"

func TestShapesOfJSON(t *testing.T) {
	checkReadings(t, []reading{
		{"links alone", JSON, `[{"source":"a","target":"b","latency_ms":4}]`, "a>b 4000000ns, b>a 4000000ns", ""},
		{"two pairs", JSON, `[["a","b"],["b","c"]]`, "a>b, b>a, b>c, c>b", ""},
		{"pairs with values", JSON, `{"directed":true,"links":[["a","b",{"latency_ms":4}],["b","c",6]]}`, "a>b 4000000ns, b>c", "unknown link attribute: weight"},
		{"ffmap-backend", JSON, `{"batadv":{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":0,"target":1,"tq":1.25}]}}`, "a>b 200000000ppb, b>a 200000000ppb", "by their index"},
		{"lines of batadv-vis", JSON, `{"primary":"a"}` + "\n" + `{"router":"a","neighbor":"b","label":"1.250"}` + "\n" + `{"router":"a","gateway":"c","label":"TT"}`, "a>b 200000000ppb", "clients"},
		{"containerlab with a number", YAML, "topology:\n  nodes: {a: {}, 3: {}}\n  links:\n  - endpoints: [{node: a}, {node: 3}]\n", "a>n3, n3>a", ""},
	})
}
