package export

import (
	"bytes"
	"encoding/binary"
	"encoding/xml"
	"io"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/trace"
)

// hostileRun is a message that goes from each node to the next and is dropped there.
func hostileRun() (*Run, []trace.Event) {
	r := sample(hostileNames)
	r.Header.Scenario = `x"] ; <b>&`
	var run []trace.Event
	for i := range len(hostileNames) - 1 {
		from, to := sim.NodeID(i), sim.NodeID(i+1)
		e := trace.Event{Kind: trace.EnvelopeSent, T: ms, Node: from, Peer: to, Seq: uint64(3*i + 1), Payload: trace.Payload{
			ID: sampleID(byte(i)), Type: "=HYPERLINK()", Origin: from, Destination: to, Path: []sim.NodeID{from}, Copies: 1, Flow: trace.Flow{Name: "-t1"},
		}}
		run = append(run, e)
		e.Kind, e.Seq, e.Cause, e.Path, e.Copies, e.Start, e.Arrive = trace.EnvelopeTransmitted, e.Seq+1, e.Seq, []sim.NodeID{from, to}, 0, ms, 2*ms
		run = append(run, e)
		e.Kind, e.T, e.Seq, e.Cause, e.Node, e.Peer, e.Reason, e.Layer = trace.EnvelopeDropped, 2*ms, e.Seq+1, e.Seq, to, from, trace.Blocked, trace.Node
		run = append(run, e)
	}
	return r, run
}

func TestHostileNamesInCSV(t *testing.T) {
	r, run := hostileRun()
	r.Table = "nodes"
	column := func() []string {
		out, notes := exported(t, "csv", r, run)
		assert.Equal(t, r.Exact, notes == nil)
		var all []string
		for _, row := range records(t, out)[1:] {
			all = append(all, row[0])
		}
		return all
	}
	assert.Equal(t, []string{"'=1+1", "<script>alert(1)</script>", `"; --`, "two\nlines", `back\slash\N`, "'@SUM(1)", "a,b & 'c'"}, column())
	r.Exact = true
	assert.Equal(t, hostileNames, column())
}

func TestFormulas(t *testing.T) {
	for s, want := range map[string]string{
		"": "", "a": "a", "a=1": "a=1", "'": "'", "'a": "'a", " =1": " =1", "5": "5", "a;b": "a;b", "a-b": "a-b",
		"=1": "'=1", "+1": "'+1", "-": "'-", "@a": "'@a", "'=1": "''=1", "\t=1": "\t'=1", "\r=1": "\r'=1",
		"x;=2+2": "x;'=2+2", "x\t@a": "x\t'@a", "x\n-1": "x\n'-1", `x;"=1"`: `x;'"=1"`, "=1;;'+2": "'=1;;''+2",
	} {
		assert.Equal(t, want, new(csvTable).text(s), "%q", s)
	}
}

func TestFormulasInHeadersAndLists(t *testing.T) {
	var out strings.Builder
	c := newCSV(&out, &Table{Columns: []Column{{Name: "a;=1", Type: Texts}}}, false, "")
	c.cell(0, cell{texts: []string{"x;=2+2;"}})
	c.endRow()
	require.NoError(t, c.close())
	assert.Equal(t, [][]string{{"a;'=1"}, {`["x\u003b=2+2\u003b"]`}}, records(t, out.String()))
}

func TestHostileNamesInParquet(t *testing.T) {
	r, run := hostileRun()
	r.Table = "nodes"
	out, _ := exported(t, "parquet", r, run)
	type row struct {
		Node string `parquet:"node,optional"`
		Sent int64  `parquet:"sent,optional"`
	}
	rows, err := parquet.Read[row](strings.NewReader(out), int64(len(out)))
	require.NoError(t, err)
	require.Len(t, rows, len(hostileNames))
	for i, name := range hostileNames {
		assert.Equal(t, name, rows[i].Node)
	}
	assert.Equal(t, int64(1), rows[0].Sent)
}

// texts are all attributes and character data of a document, which must be well-formed.
func texts(t *testing.T, document string) (all []string) {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(document))
	for {
		token, err := d.Token()
		if err == io.EOF {
			return all
		}
		require.NoError(t, err, document)
		switch token := token.(type) {
		case xml.StartElement:
			assert.NotContains(t, []string{"script", "b"}, token.Name.Local)
			for _, a := range token.Attr {
				all = append(all, a.Value)
			}
		case xml.CharData:
			all = append(all, string(token))
		}
	}
}

func TestHostileNamesInXML(t *testing.T) {
	r, run := hostileRun()
	for _, format := range []string{"graphml", "lamport"} {
		out, _ := exported(t, format, r, run)
		all := texts(t, out)
		for _, name := range hostileNames {
			assert.Contains(t, all, name, format)
		}
	}
}

func TestHostileNamesInDOT(t *testing.T) {
	r, run := hostileRun()
	out, _ := exported(t, "dot", r, run)
	assert.True(t, strings.HasPrefix(out, `digraph "x\"] ; <b>&" {`+"\n"), out)
	for _, id := range []string{`"=1+1"`, `"<script>alert(1)</script>"`, `"\"; --"`, `"two\nlines"`, `"back\\slash\\N"`, `"a,b & 'c'"`} {
		assert.Contains(t, out, "\n  "+id+" [sent=")
	}
	assert.Contains(t, out, `"=1+1" -> "<script>alert(1)</script>" [label="1" transmissions="1"`)
}

func TestHostileNamesInPcapng(t *testing.T) {
	r, run := hostileRun()
	out, _ := exported(t, "pcapng", r, run)
	var names, comments []string
	for b := []byte(out); len(b) > 0; {
		length := binary.LittleEndian.Uint32(b[4:])
		require.Equal(t, length, binary.LittleEndian.Uint32(b[length-4:]), "a block has its length at both ends")
		require.Zero(t, length%4)
		switch body := b[8 : length-4]; binary.LittleEndian.Uint32(b) {
		case interfaceBlock:
			names = append(names, options(body[8:])[optionName])
		case enhancedPacket:
			packet := binary.LittleEndian.Uint32(body[12:])
			if comment, ok := options(body[20+(packet+3)&^3:])[optionComment]; ok {
				comments = append(comments, comment)
			}
			assert.True(t, bytes.Contains(body, []byte(`"event_type":"envelope_`)))
			assert.Regexp(t, `Subject: [^\r\n]+\r\nContent-Type: `, string(body), "a name does not end the subject")
		}
		b = b[length:]
	}
	assert.Equal(t, hostileNames, names)
	assert.Equal(t, []string{"DROPPED blocked (node)"}, comments[:1])
	assert.Len(t, comments, len(hostileNames)-1)
}

// options are those of a block, by their codes.
func options(b []byte) map[uint16]string {
	all := map[uint16]string{}
	for len(b) >= 4 {
		code, length := binary.LittleEndian.Uint16(b), int(binary.LittleEndian.Uint16(b[2:]))
		if code == 0 {
			break
		}
		all[code] = string(b[4 : 4+length])
		b = b[4+(length+3)&^3:]
	}
	return all
}

// fields are those of a protobuf message: numbers, fixed numbers and texts.
func fields(t *testing.T, b string) map[int][]any {
	t.Helper()
	all := map[int][]any{}
	for r := strings.NewReader(b); r.Len() > 0; {
		tag, err := binary.ReadUvarint(r)
		require.NoError(t, err)
		field := int(tag >> 3)
		switch tag & 7 {
		case 0:
			v, err := binary.ReadUvarint(r)
			require.NoError(t, err)
			all[field] = append(all[field], v)
		case 1:
			var v uint64
			require.NoError(t, binary.Read(r, binary.LittleEndian, &v))
			all[field] = append(all[field], v)
		case 2:
			length, err := binary.ReadUvarint(r)
			require.NoError(t, err)
			text := make([]byte, length)
			_, err = io.ReadFull(r, text)
			require.NoError(t, err)
			all[field] = append(all[field], string(text))
		default:
			t.Fatalf("field %d has wire type %d", field, tag&7)
		}
	}
	return all
}

func TestHostileNamesInPerfetto(t *testing.T) {
	r, run := hostileRun()
	out, _ := exported(t, "perfetto", r, run)
	var names []string
	for _, packet := range fields(t, out)[tracePacket] {
		if d := fields(t, packet.(string))[packetDescriptor]; d != nil {
			if process := fields(t, d[0].(string))[descriptorProcess]; process != nil {
				names = append(names, fields(t, process[0].(string))[processName][0].(string))
			}
		}
	}
	assert.Equal(t, hostileNames, names)
}
