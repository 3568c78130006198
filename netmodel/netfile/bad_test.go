package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/diagnostic"
	"meshsim/tests/testsize"
)

// Each text is refused with exactly these lines, and all of them.
func TestBadInput(t *testing.T) {
	for _, c := range []struct {
		name   string
		format Format
		text   string
		want   string
	}{
		{"empty", GML, " \n", "1: is empty; allowed: a network with at least one node"},

		{"GML: other text", GML, "\nversion = 5\nname \"x\"\n", "2: syntax: expected a key"},
		{"GML: no graph", GML, "Creator \"x\"", "1: has no graph; allowed: graph [ node [ id 0 ] … ]"},
		{"GML: no nodes", GML, "graph [ ]", "1: has no nodes; allowed: at least one"},
		{"GML: truncated", GML, "graph [\nnode [ id 0\n", "3: node[0]: syntax: unexpected end of file; missing ]"},
		{"GML: truncated text", GML, "graph [\nnode [ id 0 label \"x\n", "2: node[0]: syntax: unterminated string"},
		{"GML: value missing", GML, "graph [ node [ id ] ]", "1: node[0]: syntax: the key id has no value"},
		{"GML: two graphs", GML, "graph [ node [ id 0 ] ]\ngraph [ ]", "2: warning: has more than one graph; reading only the first"},
		{"GML: ids", GML, "graph [\nnode [ label \"a\" ]\nnode [ id 1 ]\nnode [ id 1 ]\nnode [ id 1.5 ]\nnode [ id [ ] ]\nnode [ id 2 id 3 ]\nnode \"n\"\n]",
			"2: node[0].id: is missing from the node; allowed: a node id\n4: node[2].id = 1: is already the id of another node; ids must be unique\n6: node[4].id: is not a string or a number; allowed: a node id\n7: node[5].id = 3: is given twice; allowed: once per node\n8: node[6] = \"n\": is not a list; allowed: node [ … ]"},
		{"GML: after a text of two lines", GML, "graph [ node [ id 1 label \"a\nb\" ]\nnode [ ] ]", "3: node[1].id: is missing from the node; allowed: a node id"},
		{"GML: ends", GML, "graph [ node [ id 1 ]\nedge [ source 1 ]\nedge [ target 1 ]\nedge [ source 1 target 2 ]\nedge [ source x target 1 ] ]",
			"2: edge[0].target: is missing from the edge; allowed: a node id\n3: edge[1].source: is missing from the edge; allowed: a node id\n" +
				"4: edge[2].target = \"n2\": is not a node in this file\n5: edge[3].source = \"x\": is not a node in this file"},
		{"GML: values", GML, "graph [ directed yes\nnode [ id 1 Latitude 91 Longitude 0 ]\nnode [ id 2 x 1e300 y 0 ]\nnode [ id 3 label [ ] ]\nedge [ source 1 target 2\nlatency -5 ]\nedge [ source 1 target 3 loss 2 ]\nedge [ source 2 target 3 bandwidth \"fast\" ] ]",
			"1: warning: directed = yes: is not known; allowed: 0 1; ignored\n2: warning: node[0].Latitude = 91: is out of range; allowed: a latitude within ±90, a longitude within ±180; ignored\n3: warning: node[1].x = 1e300: is too large for a coordinate; ignored\n6: warning: edge[0].latency = -5: must not be negative; allowed: a time such as \"20ms\"; ignored\n8: warning: edge[2].bandwidth = \"fast\": is not a number with a known unit; allowed: a rate such as \"10Mbit/s\"; ignored"},
		{"GML: huge numbers", GML, "graph [ node [ id 1 ] node [ id 2 ] edge [ source 1 target 2\nlatency_s 1e9 ] edge [ source 1 target 2\nlatency 1e999999999 ] edge [ source 1 target 2\nbandwidth 1e16 ] edge [ source 1 target 2\nLinkSpeedRaw 99999999999999999999999999 ] ]",
			"2: warning: edge[0].latency_s = 1e9: is too large; allowed: at most 86400s; ignored\n3: warning: edge[1].latency = 1e999999999: is too large; allowed: a time such as \"20ms\"; ignored\n4: warning: edge[2].bandwidth = 1e16: is too large; allowed: at most 1000000000000000 bit/s; ignored\n5: warning: edge[3].LinkSpeedRaw = 99999999999999999999999999: is too large; allowed: a rate such as \"10Mbit/s\"; ignored\n2: warning: edge[1]: n1 and n2 are also linked on line 1; identical entries count as one link (if they are two, give them different names in a column link_id) (and 2 more)"},

		{"GraphML: other text", GraphML, "graph [ node [ id 0 ] ]", "1: has no graph; allowed: <graphml><graph edgedefault=\"undirected\">…"},
		{"GraphML: other XML", GraphML, "\n<html></html>", "2: the outermost element is <html>; allowed: <graphml>"},
		{"GraphML: no graph", GraphML, "<graphml/>", "1: has no graph; allowed: <graphml><graph edgedefault=\"undirected\">…"},
		{"GraphML: truncated", GraphML, "<graphml>\n<graph edgedefault=\"undirected\">\n<node id=\"a\"/>", "3: syntax: unexpected end of file inside <graph>"},
		{"GraphML: truncated tag", GraphML, "<graphml>\n<graph edgedefault=\"undir", "2: syntax: unexpected EOF"},
		{"GraphML: crossed", GraphML, "<graphml>\n<graph edgedefault=\"directed\"><node id=\"a\">\n</graph></node></graphml>", "3: node[0]: syntax: </graph> has no matching start tag"},
		{"GraphML: entity", GraphML, "<!DOCTYPE g [<!ENTITY a \"aaaa\">]>\n<graphml>&a;</graphml>", "2: syntax: invalid character entity &a;"},
		{"GraphML: ids", GraphML, "<graphml><graph edgedefault=\"sideways\">\n<node/>\n<node id=\"a\"/>\n<node id=\"a\"/>\n<node id=\"\"/>\n</graph></graphml>",
			"2: node[0].id: is missing from <node>; allowed: a node id\n4: node[2].id = \"a\": is already the id of another node; ids must be unique\n5: node[3].id = \"\": is no id\n1: warning: edgedefault = \"sideways\": is not known; allowed: directed undirected; ignored"},
		{"GraphML: ends", GraphML, "<graphml><graph edgedefault=\"directed\"><node id=\"a\"/>\n<edge source=\"a\"/>\n<edge source=\"a\" target=\"b\"/>\n<edge source=\"a\" target=\"a\" directed=\"no\"/></graph></graphml>",
			"2: edge[0].target: is missing from <edge>; allowed: a node id\n3: edge[1].target = \"b\": is not a node in this file\n4: warning: edge[2].directed = \"no\": is not known; allowed: true false; ignored\n4: warning: edge[2]: a is linked to itself; link ignored"},
		{"GraphML: values", GraphML, "<graphml><key id=\"l\" attr.name=\"latency\"/><key/><graph edgedefault=\"directed\"><node id=\"a\"/><node id=\"b\"/>\n<edge source=\"a\" target=\"b\">\n<data key=\"l\">soon</data>\n<data key=\"m\">1</data></edge></graph></graphml>",
			"1: id: is missing from <key>; allowed: the name that <data key=\"…\"> uses\n3: warning: edge[0].latency = \"soon\": is not a number with a known unit; allowed: a time such as \"20ms\"; ignored\n4: warning: ignored 1 unknown link attribute: m"},

		{"DOT: other text", DOT, "{\"nodes\": []}", "1: syntax: expected graph { … } or digraph { … }"},
		{"DOT: no nodes", DOT, "graph {}", "1: has no nodes; allowed: at least one"},
		{"DOT: truncated", DOT, "graph {\na -- b\n", "3: syntax: unexpected end of file; missing }"},
		{"DOT: truncated text", DOT, "graph {\na -- \"b\n", "2: syntax: unterminated string"},
		{"DOT: truncated comment", DOT, "graph {\n/* a -- b }", "2: syntax: unterminated comment"},
		{"DOT: edge without end", DOT, "graph { a --\n}", "2: syntax: expected a node or a subgraph { … }"},
		{"DOT: wrong edges", DOT, "graph {\na -> b\nb -- c }", "2: -> is the wrong edge operator; allowed: -- in a graph, -> in a digraph"},
		{"DOT: keyword as a name", DOT, "digraph {\nnode -> b }", "2: syntax: the keyword node is not allowed here; quote it to use it as a name"},
		{"DOT: attributes", DOT, "graph { a [label=\n] }", "2: syntax: expected a value after ="},
		{"DOT: two graphs", DOT, "graph { a }\ngraph { b }", "2: warning: has more than one graph; reading only the first"},
		{"DOT: character", DOT, "graph { a & b }", "1: syntax: unexpected character &"},
		{"DOT: values", DOT, "graph { a [pos=\"here\"]\na -- b [latency=\"-1ms\"]\nb -- c [loss=\"101%\"] }",
			"1: warning: pos = \"here\": is not a position; allowed: \"x,y\"; ignored\n2: warning: latency = \"-1ms\": must not be negative; allowed: a time such as \"20ms\"; ignored\n3: warning: loss = \"101%\": is out of range; allowed: a fraction from 0 to 1, or a percentage such as \"1.5%\"; ignored"},
		{"DOT: ids", DOT, "graph { \"\" -- a }", "1: id = \"\": is no id"},

		{"JSON: other text", JSON, "graph { a }", "1: syntax: invalid character 'g' looking for beginning of value"},
		{"JSON: a list", JSON, "[1]", "1: is not an object; allowed: { \"nodes\": […], \"links\": […] }"},
		{"JSON: something else", JSON, "{\"a\": {\"b\": [1]}}", "1: has neither nodes nor links; allowed: { \"nodes\": […], \"links\": […] }, or another layout listed in docs/reference/networks.md"},
		{"JSON: no nodes", JSON, "{\"nodes\": [], \"links\": []}", "1: has no nodes; allowed: at least one"},
		{"JSON: truncated", JSON, "{\"nodes\":\n[{\"id\": 1},\n", "3: syntax: unexpected end of file"},
		{"JSON: comma", JSON, "{\"nodes\": [{\"id\": 1},,]\n}", "1: syntax: invalid character ',' looking for beginning of value"},
		{"JSON: two documents", JSON, "{\"nodes\": [{\"id\": 1}]}\n{}", "2: warning: the file has several documents; reading only the first network"},
		{"JSON: twice", JSON, "{\"nodes\": [{\"id\": 1,\n\"id\": 2}],\n\"nodes\": []}", "1: has nodes twice; allowed: once"},
		{"JSON: wrong types", JSON, "{\"directed\": 1,\n\"nodes\": [3,\n{\"id\": true},\n{\"id\": [1]},\n{\"id\": null},\n{\"id\": 1e3}], \"links\":\n{} }",
			"5: nodes[3].id = 3: is already the id of another node; ids must be unique\n7: links is not a list; allowed: a list of objects\n5: warning: nodes[3]: has no id; using its index in the list"},
		{"JSON: ids", JSON, "{\"nodes\": [{\"id\": 1},\n{\"id\": \"1\"},\n{\"id\": \"n1\"},\n{}]}",
			"2: nodes[1].id = \"1\": is already the id of another node; ids must be unique\n3: nodes[2].id = \"n1\": would get the same id as \"1\" on line 1, because numeric ids get the prefix n; rename one of them\n4: warning: nodes[3]: has no id; using its index in the list"},
		{"JSON: ends", JSON, "{\"nodes\": [{\"id\": \"a\"}], \"links\": [\n{\"x\": 1},\n{\"a\": \"a\", \"b\": \"c\"},\n{\"a\": \"a\"},\n{\"source\": \"a\", \"target\": \"a\"}]}",
			"2: links[0].source: is missing from the link; allowed: source and target, a and b, or from and to\n4: links[2].b: is missing from the link; allowed: source and target, a and b, or from and to\n3: links[1].b = \"c\": is not a node in this file\n5: warning: links[3]: a is linked to itself; link ignored"},
		{"JSON: unlisted node of meshnet-lab", JSON, "{\"nodes\": [{\"id\": \"a\"}], \"links\": [\n{\"source\": \"a\", \"target\": \"c\"}]}", "2: warning: links[0].target = \"c\": is not in the node list; node added"},
		{"JSON: values", JSON, "{\"links\": [\n{\"source\": \"a\", \"target\": \"b\", \"source_tq\": 1.5},\n{\"source\": \"a\", \"target\": \"b\", \"latency_us\": -1},\n{\"source\": \"a\", \"target\": \"b\", \"latency_us\": {}}]}",
			"3: warning: links[1].latency_us = -1: must not be negative; allowed: a time such as \"20ms\"; ignored\n4: warning: links[2].latency_us: is not a number; allowed: a time such as \"20ms\"; ignored\n2: warning: links[0].source_tq = 1.5: has no unit and is above 1; assuming that all delivery ratios are percentages (--assume tq=tq reads them as 0 to 255)\n3: warning: links[1]: a and b are also linked on line 2; only one of these parallel links carries traffic, and the others are its backups (and 1 more)"},
		{"JSON: times without a unit", JSON, "{\"links\": [{\"source\": \"a\", \"target\": \"b\", \"latency\": 2},\n{\"source\": \"b\", \"target\": \"c\", \"latency\": 3}]}", "1: warning: links[0].latency = 2: has no unit; assuming milliseconds (--assume latency=s overrides this) (and 1 more)"},
		{"JSON: rate of 0", JSON, "{\"links\": [{\"source\": \"a\", \"target\": \"b\", \"bandwidth\": 0}]}", "1: warning: links[0].bandwidth = 0: is zero; ignored"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, problems := parse(c.format, []byte(c.text), 100, 1000)
			assert.Equal(t, c.want, told(problems))
		})
	}
}

func told(problems []diagnostic.Diagnostic) string {
	var lines []string
	for _, p := range problems {
		text := fmt.Sprintf("%d: ", p.Line)
		if p.Warning {
			text += "warning: "
		}
		if p.Key != "" {
			text += p.Key
			if s, quoted := p.RawValue.(string); quoted {
				text += fmt.Sprintf(" = %q", s)
			} else if p.RawValue != nil {
				text += fmt.Sprintf(" = %v", p.RawValue)
			}
			text += ": "
		}
		lines = append(lines, text+p.Message)
	}
	return strings.Join(lines, "\n")
}

// Large and hostile files have one problem. They are so large that a parser whose time
// grows faster than its input would not come to an end.
func TestHostileInput(t *testing.T) {
	testsize.FullOnly(t)
	const mega = 1 << 20
	chain := "a" + strings.Repeat(" -- b -- a", mega/10)
	for _, c := range []struct {
		name   string
		format Format
		text   string
		want   string
	}{
		{"10 MB of [", GML, "graph " + strings.Repeat("[", 10*mega), "1: syntax: expected a key"},
		{"10 MB of nested lists", GML, "graph [ " + strings.Repeat("a [ ", 10*mega/4), "1: syntax: lists are nested too deeply"},
		{"10 MB of [", JSON, strings.Repeat("[", 10*mega), "1: syntax: lists and objects are nested too deeply"},
		{"10 MB of nested lists", JSON, "{\"x\":" + strings.Repeat("[", 10*mega), "1: syntax: lists and objects are nested too deeply"},
		{"10 MB of {", DOT, "graph " + strings.Repeat("{", 10*mega), "1: syntax: subgraphs are nested too deeply"},
		{"10 MB of [", DOT, strings.Repeat("[", 10*mega), "1: syntax: expected graph { … } or digraph { … }"},
		{"10 MB of <", DOT, "graph { " + strings.Repeat("<", 10*mega), "1: syntax: unterminated HTML string; missing >"},
		{"10 MB of <a>", GraphML, "<graphml>" + strings.Repeat("<a>", 10*mega/3), "1: syntax: elements are nested too deeply"},
		{"10 MB of attributes", GraphML, "<graphml " + strings.Repeat("a=\"\" ", 2*mega), "1: syntax: an element is longer than 1 MiB"},
		{"10 MB of [", GraphML, strings.Repeat("[", 10*mega), "1: syntax: an element is longer than 1 MiB"},
		{"too many nodes", DOT, "graph { " + strings.Repeat("a", 100) + strings.Join(numbered(200), ";") + " }", "1: has more than 100 nodes; allowed: at most 100"},
		{"too many links", DOT, "graph { " + chain + " }", "1: has more than 500 links; allowed: at most 500"},
		{"a product of links", DOT, "graph { {" + strings.Join(numbered(90), ";") + "} -- {" + strings.Join(numbered(90), ";") + "} }", "1: has more than 500 links; allowed: at most 500"},
		{"too many nodes", JSON, "{\"nodes\":[{\"id\":" + strings.Join(numbered(200), "},{\"id\":") + "}]}", "1: has more than 100 nodes; allowed: at most 100"},
		{"a million problems", JSON, "{\"nodes\":[" + strings.Repeat("1,", mega) + "1]}", ""},
		{"a long number", JSON, "{\"links\":[{\"source\":\"a\",\"target\":\"b\",\"latency\":0." + strings.Repeat("3", mega) + "}]}", "long"},
	} {
		t.Run(c.name+" "+string(c.format), func(t *testing.T) {
			_, problems := parse(c.format, []byte(c.text), 100, 1000)
			switch c.want {
			case "":
				require.Len(t, problems, 100, "as many as the report takes")
			case "long":
				require.Len(t, problems, 1)
				require.Equal(t, "is not a number; allowed: a time such as \"20ms\"; ignored", problems[0].Message)
			default:
				require.Equal(t, c.want, told(problems))
			}
		})
	}
}

// A product of subgraphs ends at the bound, not after all of its pairs.
func TestProductOfSubgraphs(t *testing.T) {
	testsize.FullOnly(t)
	many := strings.Join(numbered(90_000), ";")
	_, problems := parse(DOT, []byte("graph { {"+many+"} -- {"+many+"} }"), 100_000, 1000)
	require.Equal(t, "1: has more than 500 links; allowed: at most 500", told(problems))
}

func numbered(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprint(i)
	}
	return list
}

// Only the first warnings of a sort are told, and the others counted: a dump of a
// multigraph stays readable.
func TestManyWarnings(t *testing.T) {
	text := "graph { a -- b\n" + strings.Repeat("a -- b\n", 80) + "}"
	_, problems := parse(DOT, []byte(text), 100, 1000)
	require.Len(t, problems, 1)
	assert.Equal(t, "a and b are also linked on line 1; identical entries count as one link "+
		"(if they are two, give them different names in a column link_id) (and 79 more)", problems[0].Message)
}
