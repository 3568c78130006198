package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesTellLinksApart(t *testing.T) {
	const graphML = `<graphml><graph edgedefault="undirected"><node id="p"/><node id="q"/>%s</graph></graphml>`
	const lab = "topology:\n  nodes: {p: {}, q: {}}\n  links:\n"
	for name, c := range map[string]struct {
		format  Format
		text    string
		links   int    // between p and q
		warning string // "" for none
	}{
		"two pings":               {CSV, "from,to,rtt_ms\np,q,4\np,q,5", 1, "repeated_link"},
		"identical rows":          {CSV, "from,to,rtt_ms\np,q,4\np,q,4", 1, "parallel_links"},
		"numbered samples":        {CSV, "sample,from,to,rtt_ms,Weather\n1,p,q,4,fog\n2,p,q,5,sun", 1, "repeated_link"},
		"hours":                   {CSV, "hour,from,to,bandwidth_mbps\n1,p,q,4\n2,p,q,5", 1, "repeated_link"},
		"a row number":            {CSV, "index,from,to,rtt_ms\n0,p,q,4\n1,p,q,5", 1, "repeated_link"},
		"a log with row ids":      {CSV, "id,time,from,to,rtt_ms\n1,10:00,p,q,4\n2,10:05,p,q,5", 1, "repeated_measurements"},
		"a log of two cables":     {CSV, "cable,time,from,to,rtt_ms\nA,10:00,p,q,4\nB,10:00,p,q,5\nA,10:05,p,q,6", 2, "parallel_links"},
		"TCP ports":               {CSV, "time,from,to,src_port,rtt_ms\n10:00,p,q,50004,4\n10:05,p,q,50005,5", 1, "repeated_measurements"},
		"row ids beside a cable":  {CSV, "id,cable,from,to\n1,D,p,q\n2,D,p,q", 1, "repeated_link"},
		"an omitted port":         {CSV, "from,to,Port A,Port B\np,q,e1,e2\np,q,e1,", 1, "repeated_link"},
		"a list in two orders":    {CSV, "from,to,Duct\np,q,x;y\np,q,y; x", 1, "repeated_link"},
		"opposite, crossed ports": {CSV, "from,to,Port A,Port B\np,q,e1,e2\nq,p,e1,e2\nq,r,e3,e1", 1, "two_media"},
		"counters of a port":      {CSV, "from,to,Port errors\np,q,3\np,q,7", 1, "repeated_link"},
		"throughputs":             {CSV, "from,to,Throughput (Mbps)\np,q,94\np,q,91", 1, "repeated_link"},
		"capacities":              {CSV, "from,to,Capacity (Mbps)\np,q,100\np,q,10", 2, "parallel_links"},
		"one id, two ducts":       {CSV, "link_id,from,to,Duct\nL4,p,q,lane\nL4,p,q,field", 1, "repeated_link"},
		"lines":                   {CSV, "LINE,from,to\n1,p,q\n2,p,q", 2, "parallel_links"},
		"keys":                    {CSV, "source,target,key\np,q,0\np,q,1", 2, "parallel_links"},
		"crossed ports":           {CSV, "from,to,Port A,Port B\np,q,1,2\np,q,2,1", 2, "parallel_links"},
		"texts":                   {CSV, "from,to,Medium\np,q,fibre\np,q,lte", 2, "parallel_links"},
		"texts in two cases":      {CSV, "from,to,rtt_ms,Medium\np,q,4,LTE\np,q,5,lte", 1, "repeated_link"},
		"media with losses":       {CSV, "from,to,loss,Medium\np,q,1%,fibre\np,q,9%,lte", 2, "parallel_links"},
		"opposite names":          {CSV, "from,to,Circuit\np,q,C1\nq,p,C2\nq,r,C3", 1, "two_media"},
		"settled as two":          {CSV, "from,to,Circuit,direction\np,q,C1,both\nq,p,C2,both\nq,r,C3,both", 2, "parallel_links"},
		"numbered directions":     {CSV, "from,to,Circuit\np,q,C1\nq,p,C2\nq,r,C3\nr,q,C4", 1, ""},
		"opposite ports":          {CSV, "from,to,Port A,Port B\np,q,e1,e2\nq,p,e2,e1\nq,r,e3,e1", 1, ""},
		"a remark on one row":     {CSV, "from,to,Medium,Note\np,q,dsl,\nq,p,dsl,upstream\nq,r,dsl,", 1, ""},
		"DOT ports":               {DOT, "graph { p:e1 -- q:e1; p:e2 -- q:e2 }", 2, "parallel_links"},
		"DOT ends swapped":        {DOT, "graph { p:e1 -- q:e2 [latency=1]; q:e2 -- p:e1 [latency=2] }", 1, "repeated_link"},
		"DOT compass points":      {DOT, "graph { p:n -- q:s [latency=1]; p:e -- q:w [latency=2] }", 1, "repeated_link"},
		"GraphML ids": {GraphML, strings.Replace(graphML, "%s", `<edge id="e0" source="p" target="q"/><edge id="e1" source="p" target="q"/>`, 1),
			2, "parallel_links"},
		"a lab": {YAML, lab + "    - endpoints: ['p:e1', 'q:e1']\n    - endpoints: ['p:e2', 'q:e2']\n", 2, "parallel_links"},
		"a lab's long form": {YAML, lab + "    - endpoints: [{node: p, interface: e1}, {node: q, interface: e1}]\n" +
			"    - endpoints: [{node: p, interface: e2}, {node: q, interface: e2}]\n", 2, "parallel_links"},
		"JSON records": {JSON, `{"directed": false, "links": [{"a": "p", "b": "q", "latency_ms": 1}, {"a": "q", "b": "p", "latency_ms": 2}]}`,
			2, "parallel_links"},
		"too many": {CSV, "from,to,cable\n" + numberedRows(maxParallel+1), 1, "repeated_link"},
	} {
		network, problems := parse(c.format, []byte(c.text), 100, 1000)
		links := 1
		for _, l := range network.Parallel {
			links = max(links, l.Number)
		}
		assert.Equal(t, c.links, links, name)
		var mistakes []string
		for _, p := range problems {
			mistakes = append(mistakes, p.Mistake)
		}
		if c.warning == "" {
			assert.Empty(t, mistakes, name)
		} else {
			assert.Contains(t, mistakes, c.warning, name)
		}
	}
}

func numberedRows(count int) (rows string) {
	for i := range count {
		rows += "p,q," + strings.Repeat("x", i+1) + "\n"
	}
	return rows
}

func TestOnlyWordsUnderAPossibleStatusAreRefused(t *testing.T) {
	for cell, isRefused := range map[string]bool{
		"Planned": true, "planned 2027": true, "2 - Planned": true, "2027 planned": true, "in design": true, "down(2)": true, "false": true,
		"Active": false, "in service": false, "n/a": false, "-": false, "3": false, "12 days": false, "2026-03-01": false, `"Jan 5, 2026"`: false,
	} {
		_, problems := parse(CSV, []byte("from,to,Link Status\np,q,"+cell), 100, 100)
		assert.Equal(t, isRefused, strings.Contains(told(problems), "may mean that the link doesn't work"), cell)
	}
}

func TestTheSummaryShowsLabels(t *testing.T) {
	network, _ := parse(CSV, []byte("from,to,Estado\np,q,Activo\nq,r,Activo\nr,s,Inactivo"), 100, 100)
	assert.Contains(t, network.Summary("l.csv")[1], `Estado = text ("Activo", "Inactivo")`)
}
