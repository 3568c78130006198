package export

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"slices"
	"testing"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testmem"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

func TestJoinedParquetColumnsAreTheFileThatTheLibraryWrites(t *testing.T) {
	// The names are sorted, as those of a Group are. Columns of the same type share a writer.
	table := &Table{Name: "t", Columns: []Column{
		{Name: "a", Type: Integer}, {Name: "b", Type: Text}, {Name: "c", Type: Integer}, {Name: "d", Type: Text},
		{Name: "e", Type: Real}, {Name: "f", Type: Boolean}, {Name: "g", Type: Integers}, {Name: "h", Type: Texts},
		{Name: "id", Type: Text},
	}}
	type row = map[string]any
	full := row{
		"a": int64(1 << 60), "b": "x", "c": int64(-1), "d": "y", "e": 0.5, "f": true,
		"g": []int64{3, 4}, "h": []string{"p", "q"}, "id": "n1/1",
	}
	sparse := row{"c": int64(7), "d": "z", "e": math.NaN(), "h": []string{"r"}}
	for name, groups := range map[string][][]row{
		"no rows":      nil,
		"only nulls":   {{{}}},
		"one group":    {{full, sparse, {}}},
		"three groups": {{sparse}, {full, {}, full}, {{}, sparse}},
	} {
		t.Run(name, func(t *testing.T) {
			var got, want bytes.Buffer
			joined := newParquet(&got, table, &Run{Header: trace.Header{Meshsim: "1.2.3", Scenario: "s", Seed: 9}})
			fields := parquet.Group{}
			for _, c := range table.Columns {
				fields[c.Name] = parquetNode(c)
			}
			whole := parquet.NewGenericWriter[any](&want, append(joined.options, parquet.NewSchema("t", fields))...)
			for _, rows := range groups {
				for _, r := range rows {
					for i, c := range table.Columns {
						joined.cell(i, cellOrListOf(r[c.Name]))
					}
					joined.endRow()
					_, err := whole.Write([]any{r})
					require.NoError(t, err)
				}
				joined.flush(true)
				require.NoError(t, whole.Flush())
			}
			require.NoError(t, joined.close())
			require.NoError(t, whole.Close())
			assert.Equal(t, want.Bytes(), got.Bytes())
		})
	}
}

func cellOrListOf(v any) cell {
	switch v := v.(type) {
	case []string:
		return cell{texts: v}
	case []int64:
		var c cell
		for _, n := range v {
			c.integers = append(c.integers, uint64(n))
		}
		return c
	}
	return cellOf(v)
}

func TestTallParquetTableIsSplitIntoRowGroups(t *testing.T) {
	const rows = parquetRowGroup + parquetBatch + 1
	var out bytes.Buffer
	table := newParquet(&out, &Table{Name: "t", Columns: []Column{{Name: "up", Type: Integer}, {Name: "down", Type: Integer}}}, &Run{})
	for i := range int64(rows) {
		table.cell(0, integer(i))
		table.cell(1, integer(-i))
		table.endRow()
	}
	require.NoError(t, table.close())

	file := openParquet(t, &out)
	require.Len(t, file.RowGroups(), 2)
	assert.EqualValues(t, rows, file.NumRows())
	reader := parquet.NewReader(file)
	for _, i := range []int64{0, parquetRowGroup - 1, parquetRowGroup, rows - 1} {
		require.NoError(t, reader.SeekToRow(i)) // finds the page by the offset index
		got := map[string]any{}
		require.NoError(t, reader.Read(&got))
		assert.Equal(t, map[string]any{"up": i, "down": -i}, got)
	}
}

func openParquet(t *testing.T, b *bytes.Buffer) *parquet.File {
	file, err := parquet.OpenFile(bytes.NewReader(b.Bytes()), int64(b.Len()))
	require.NoError(t, err)
	return file
}

// writeWideTable returns a function that writes one row, as a sweep does with the metrics of all flows.
func writeWideTable(t *testing.T, columns int64) func(io.Writer) {
	table := &Table{Name: "runs"}
	var row []any
	for i := range columns {
		table.Columns = append(table.Columns, Column{Name: fmt.Sprint("c", i), Type: Integer})
		row = append(row, i)
	}
	return func(w io.Writer) {
		_, err := WriteTable(w, "parquet", table, trace.Header{}, slices.Values([][]any{row}))
		require.NoError(t, err)
	}
}

func TestWideParquetTableNeedsLittleMemoryPerColumn(t *testing.T) {
	allocated := func(columns int64) int {
		write := writeWideTable(t, columns)
		return testmem.Allocated(func() { write(io.Discard) })
	}
	allocated(1) // the library prepares its encoders once
	perColumn := (allocated(1100) - allocated(100)) / 1000
	t.Logf("%d bytes per column", perColumn)
	assert.Less(t, perColumn, 3000)
}

func TestParquetTableMayHaveMoreColumnsThanTheLibraryAllows(t *testing.T) {
	testsize.FullOnly(t)
	const columns = parquet.MaxColumnIndex + 2
	var out bytes.Buffer
	writeWideTable(t, columns)(&out)

	// The library's reader has the same limit, so only the footer can be checked.
	end := out.Len() - 8
	start := end - int(binary.LittleEndian.Uint32(out.Bytes()[end:]))
	var footer format.FileMetaData
	require.NoError(t, thrift.Unmarshal(new(thrift.CompactProtocol), out.Bytes()[start:end], &footer))
	require.Len(t, footer.RowGroups[0].Columns, columns)
	last := footer.RowGroups[0].Columns[columns-1].MetaData
	assert.EqualValues(t, []string{"c65535"}, last.PathInSchema)
	assert.EqualValues(t, 65535, binary.LittleEndian.Uint64(last.Statistics.MaxValue))
}
