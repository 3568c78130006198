package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// A matrix is told by its shape, wherever the names of its places stand.
func TestLayoutsOfMatrices(t *testing.T) {
	t.Parallel()
	const named = "a>b=3 a>c=4 b>a=30 b>c=5 c>a=40 c>b=50"
	numbered := strings.NewReplacer("a", "n0", "b", "n1", "c", "n2").Replace(named)
	for text, want := range map[string]string{
		"a,b,c\n0,3,4\n30,0,5\n40,50,0\n":                                                          named, // could be the ends of links
		",a,b,c\na,0,3,4\nb,30,0,5\nc,40,50,0\n":                                                   named, // pandas
		"ms,a,b,c\na,0,3,4\nb,30,0,5\nc,40,50,0\n":                                                 named,
		"a;b;c\na;0;3,0;4\nb;30;0;5\nc;40;50;0\n":                                                  named,
		"a,0,3,4\nb,30,0,5\nc,40,50,0\n":                                                           named,
		",c,a,b\na,4,0,3\nb,5,30,0\nc,0,40,50\n":                                                   named, // columns in another order
		",0,1,2\n0,0.0,3,4\n1,30,0.0,5\n2,40,50,0.0\n":                                             numbered,
		",0,1,2\n0,,3,4\n1,30,,5\n2,40,50,\n":                                                      numbered,
		"Latencies\n\n,a,b,c,Remarks\n,-,-,-,\na,0,3,4,ok\nb,30,0,5,\nc,40,50,0\nTotal,70,53,9,\n": named,
		"sep=,\n,a,b,c,\na,0,３,4,\nb,30,0,5,\nc,40,50,0,\n":                                        named,
		"0 3 4\n30 0 5\n40 50 0\n":                                                                 numbered,
		"a,b,latency_ms\n0,3,4\n3,2,5\n2,0,7\n":                                                    "n0>n3=4 n3>n0=4 n3>n2=5 n2>n3=5 n2>n0=7 n0>n2=7", // links
		"from,to\n0,3\n3,2\n":                                                                      "n0>n3=0 n3>n0=0 n3>n2=0 n2>n3=0",
	} {
		network, _ := parse(CSV, []byte(text), 100, 100)
		var links []string
		for _, l := range network.Links {
			links = append(links, fmt.Sprintf("%s>%s=%d", network.Nodes[l.From].ID, network.Nodes[l.To].ID, l.Latency/1e6))
		}
		assert.ElementsMatch(t, strings.Fields(want), links, text)
	}
}
