package export

import (
	"bytes"
	"slices"
	"testing"

	"github.com/parquet-go/parquet-go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

func TestWriteTable(t *testing.T) {
	table := &Table{Name: "t", Columns: []Column{{Name: "n", Type: Integer}, {Name: "mean", Type: Real}, {Name: "ok", Type: Boolean}, {Name: "who", Type: Text}}}
	rows := [][]any{{int64(1 << 60), 0.1, true, "=a"}, {nil, nil, nil, nil}, {int64(-1), 1e21, false, "b,c"}}
	var text, columns bytes.Buffer
	notes, err := WriteTable(&text, "csv", table, trace.Header{}, slices.Values(rows))
	require.NoError(t, err)
	assert.Len(t, notes, 1)
	assert.Equal(t, "n,mean,ok,who\n1152921504606846976,0.1,true,'=a\n,,,\n-1,1000000000000000000000,false,\"b,c\"\n", text.String())

	_, err = WriteTable(&columns, "parquet", table, trace.Header{Scenario: "s"}, slices.Values(rows))
	require.NoError(t, err)
	type row struct {
		N    *int64   `parquet:"n"`
		Mean *float64 `parquet:"mean"`
		OK   *bool    `parquet:"ok"`
		Who  *string  `parquet:"who"`
	}
	got, err := parquet.Read[row](bytes.NewReader(columns.Bytes()), int64(columns.Len()))
	require.NoError(t, err)
	require.Len(t, got, 3)
	assert.Equal(t, int64(1<<60), *got[0].N)
	assert.Equal(t, 0.1, *got[0].Mean)
	assert.Equal(t, "=a", *got[0].Who, "Parquet says that it is text")
	assert.Equal(t, row{}, got[1])
	assert.Equal(t, 1e21, *got[2].Mean)

	_, err = WriteTable(&text, "dot", table, trace.Header{}, slices.Values(rows))
	assert.Error(t, err)
}
