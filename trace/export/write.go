package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"iter"

	"meshsim/trace"
)

// WriteTable writes a table whose rows are not events but values at hand: of type int64,
// float64, bool or string, as the columns say, and nil where there is none. The format is
// one of those with tables. Notes are what readers of the output have to know.
func WriteTable(w io.Writer, format string, t *Table, about trace.Header, rows iter.Seq[[]any]) (notes []string, err error) {
	out := &output{w: w}
	buffer := bufio.NewWriterSize(out, 1<<16)
	var table tableWriter
	switch format {
	case csvFormat.Name:
		table = newCSV(buffer, t, false, "Parquet keeps the exact text")
	case parquetFormat.Name:
		table = newParquet(buffer, t, &Run{Header: about})
	default:
		return nil, fmt.Errorf("%s is not a table format", format)
	}
	for row := range rows {
		for i, v := range row {
			table.cell(i, cellOf(v))
		}
		if table.endRow(); out.err != nil {
			return nil, out.err
		}
	}
	err = cmp.Or(table.close(), buffer.Flush())
	return table.notes(), err
}

func cellOf(v any) cell {
	switch v := v.(type) {
	case int64:
		return cell{integer: v}
	case float64:
		return cell{real: v}
	case bool:
		return cell{boolean: v}
	case string:
		return cell{text: v}
	}
	return null
}
