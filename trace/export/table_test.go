package export

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/trace"
	"meshsim/trace/observe"
)

const (
	id0 = "00000000-0000-0000-0000-000000000000"
	id1 = "01000000-0000-0000-0000-000000000001"
	id2 = "02000000-0000-0000-0000-000000000002"
)

func TestTables(t *testing.T) {
	for table, want := range map[string][]string{
		"messages": {
			id0 + ",MESSAGE,web,t1,0,a,c,200,10000000,25000000,15000000,2,1,,true",
			id1 + ",MESSAGE,web,t1,1,a,c,200,30000000,,,,1,loss,true",
			id2 + ",MESSAGE,web,t1,2,a,c,200,40000000,60000000,20000000,2,,,true",
		},
		"deliveries": {
			id0 + ",MESSAGE,web,t1,0,a,c,200,10000000,25000000,15000000,2,c,,true",
			id2 + ",MESSAGE,web,t1,2,a,c,200,40000000,60000000,20000000,2,c,,true",
			id1 + ",MESSAGE,web,t1,1,a,c,200,30000000,,,,c,loss,true",
		},
		"nodes": {
			"a,3,0,0,3,450,1,0,",
			"b,0,0,2,2,250,0,0,",
			"c,0,2,0,0,0,1,1,",
		},
		"links": {
			"a,b,3,450,1,333333,1000000,9666666,10000000,0",
			"b,c,2,250,0,1000000,2000000,6500000,8000000,0",
		},
		"flows":    {"t1,web,3,2,1,600,15000000,17500000,20000000,2,3,0,,20000000"},
		"sessions": {"77,c,a,35000000,1111000000,node_down,0,1,200,0,0"},
		"seconds": {
			"0,12,3,2,17500000,20000000,3,600,0,1,0,0",
			"1000000000,7,0,0,,,2,100,100,1,0,0",
		},
	} {
		r := sample(sampleNames)
		r.Classes = []observe.FlowClass{{Flow: trace.Flow{Name: "t1"}, Class: "web"}}
		assert.Equal(t, want, lines(t, r, table), table)
	}
}

func TestEvents(t *testing.T) {
	got := records(t, strings.Join(append([]string{strings.Join(names(eventColumns), ",")}, lines(t, sample(sampleNames), "events")...), "\n"))
	assert.Len(t, got, 1+len(sampleRun()))
	assert.Equal(t, []string{"seq", "t_ns", "event_type", "node", "peer", "cause"}, got[0][:6])
	row := map[string]string{}
	for i, value := range got[5] {
		if value != "" {
			row[got[0][i]] = value
		}
	}
	assert.Equal(t, map[string]string{
		"seq": "5", "t_ns": "20000000", "event_type": "envelope_transmitted", "node": "b", "peer": "c", "cause": "4",
		"id": id0, "type": "MESSAGE", "control": "false", "origin": "a", "destination": "c", "path": `["a","b","c"]`, "hops": "2", "size": "200",
		"flow": "t1", "n": "0", "copy": "0", "start_ns": "20000000", "arrive_ns": "25000000",
	}, row)
}

func names(columns []Column) []string {
	var all []string
	for _, c := range columns {
		all = append(all, c.Name)
	}
	return all
}

// No two columns of a table share a name, times say their unit, and each is explained.
func TestColumnsAreNamedWell(t *testing.T) {
	for _, table := range Tables {
		all := names(table.Columns)
		slices.Sort(all)
		assert.Equal(t, slices.Compact(slices.Clone(all)), all, table.Name)
		for _, c := range table.Columns {
			assert.NotEmpty(t, c.Doc, "%s.%s", table.Name, c.Name)
			if strings.Contains(c.Doc, ", ns") {
				assert.True(t, strings.HasSuffix(c.Name, "_ns"), "%s.%s", table.Name, c.Name)
			}
		}
	}
}

func TestCut(t *testing.T) {
	seqs := func(c Cut) string {
		r := sample(sampleNames)
		r.Cut = c
		var all []string
		for _, line := range lines(t, r, "events") {
			seq, _, _ := strings.Cut(line, ",")
			all = append(all, seq)
		}
		return strings.Join(all, " ")
	}
	assert.Equal(t, "4 5 6", seqs(Cut{From: 20 * time.Millisecond, Until: 25 * time.Millisecond}), "both ends included")
	assert.Equal(t, "9 19", seqs(Cut{Kinds: []trace.Kind{trace.EnvelopeDropped}}))
	assert.Equal(t, "2 5 6 7 10 11 12 17 18 19", seqs(Cut{Nodes: []string{"c"}}), "at it or with it")

	// What tells of several events is there if one is chosen, and tells of all.
	r := sample(sampleNames)
	r.Cut = Cut{Kinds: []trace.Kind{trace.EnvelopeDropped}}
	assert.Equal(t, []string{id1 + ",MESSAGE,,t1,1,a,c,200,30000000,,,,1,loss,true"}, lines(t, r, "messages"))
	r.Cut = Cut{From: 60 * time.Millisecond}
	assert.Equal(t, []string{"t1,,1,1,0,200,20000000,20000000,20000000,2,1,0,,20000000"}, lines(t, r, "flows"), "chosen by its arrival")
	r.Cut = Cut{From: 20 * time.Millisecond, Until: 30 * time.Millisecond, Nodes: []string{"c"}}
	assert.Equal(t, []string{id1 + ",MESSAGE,,t1,1,a,c,200,30000000,,,,c,loss,true"}, lines(t, r, "deliveries"), "chosen by its submission")
	r.Cut = Cut{Nodes: []string{"b"}}
	assert.Equal(t, []string{"b,0,0,2,2,250,0,0,"}, lines(t, r, "nodes"))
}

// A trace without transmissions can't tell how many copies there were.
func TestThinTrace(t *testing.T) {
	r := sample(sampleNames)
	r.Header.Level = trace.LevelProtocol
	r.Table = "messages"
	thin := slices.DeleteFunc(sampleRun(), func(e trace.Event) bool { return e.Kind.Level() > trace.LevelProtocol })
	out, notes := exported(t, "csv", r, thin)
	assert.Contains(t, out, id1+",MESSAGE,,t1,1,a,c,200,30000000,,,,,loss,true\n")
	assert.Len(t, notes, 1)
}
