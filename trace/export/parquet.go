package export

import (
	"io"
	"reflect"
	"strconv"
	"unsafe"

	"github.com/parquet-go/parquet-go"
)

var parquetFormat = Format{
	Name: "parquet", Doc: "a table with typed columns", Opens: "DuckDB, pandas, Polars, Spark", Endings: []string{".parquet"}, Binary: true, Tables: true,
	open: func(w io.Writer, r *Run) (encoder, error) {
		return openTable(r, func(t *Table) (tableWriter, error) { return newParquet(w, t, r), nil })
	},
}

const (
	parquetBatch    = 1 << 10 // rows that are handed on at once
	parquetRowGroup = 1 << 18 // rows that are gathered in memory
	parquetChunk    = 1 << 12 // bytes; each column takes at least one chunk, and a sweep may have 100,000 columns
)

// parquetTable writes a table column by column. Any cell may be null.
type parquetTable struct {
	w       *parquet.GenericWriter[any]
	columns []Column
	batch   [][]parquet.Value // by column
	filled  []int             // rows of a column in the batch; those that it lacks are null
	rows    int               // in the batch
	group   int               // rows in the row group, without the batch
	err     error
}

func newParquet(w io.Writer, t *Table, r *Run) *parquetTable {
	return &parquetTable{
		w: parquet.NewGenericWriter[any](w, parquet.NewSchema(t.Name, newParquetRow(t.Columns)),
			parquet.Compression(&parquet.Zstd), parquet.DataPageVersion(1), parquet.CreatedBy("meshsim", r.Header.Meshsim, ""),
			parquet.ColumnPageBuffers(parquet.NewChunkBufferPool(parquetChunk)),
			parquet.KeyValueMetadata("meshsim.scenario", r.Header.Scenario),
			parquet.KeyValueMetadata("meshsim.seed", strconv.FormatUint(uint64(r.Header.Seed), 10))),
		columns: t.Columns, batch: make([][]parquet.Value, len(t.Columns)), filled: make([]int, len(t.Columns)),
	}
}

func (p *parquetTable) cell(column int, v cell) {
	if v.null {
		return
	}
	p.fill(column)
	p.filled[column]++
	values := p.batch[column]
	switch t := p.columns[column].Type; {
	case t == Integer:
		values = append(values, parquet.Int64Value(v.integer).Level(0, 1, column))
	case t == Real:
		values = append(values, parquet.DoubleValue(v.real).Level(0, 1, column))
	case t == Boolean:
		values = append(values, parquet.BooleanValue(v.boolean).Level(0, 1, column))
	case t == Text:
		values = append(values, textValue(v.text).Level(0, 1, column))
	case len(v.integers)+len(v.texts) == 0:
		values = append(values, parquet.NullValue().Level(0, 1, column))
	default:
		again := 0 // of an element that goes on with a list
		for _, n := range v.integers {
			values = append(values, parquet.Int64Value(int64(n)).Level(again, 2, column))
			again = 1
		}
		for _, s := range v.texts {
			values = append(values, textValue(s).Level(again, 2, column))
			again = 1
		}
	}
	p.batch[column] = values
}

// nulls are cells without a value; columns are told apart by who gets them.
var nulls = make([]parquet.Value, parquetBatch)

// fill gives a column its nulls up to the row that is being written.
func (p *parquetTable) fill(column int) {
	p.batch[column] = append(p.batch[column], nulls[:p.rows-p.filled[column]]...)
	p.filled[column] = p.rows
}

// textValue shares the bytes of a string, which nobody changes.
func textValue(s string) parquet.Value {
	return parquet.ByteArrayValue(unsafe.Slice(unsafe.StringData(s), len(s)))
}

func (p *parquetTable) endRow() {
	if p.rows++; p.rows == parquetBatch {
		p.flush()
	}
}

// flush hands the batch on, and the row group if it is full.
func (p *parquetTable) flush() {
	for i, column := range p.w.ColumnWriters() {
		p.fill(i)
		if p.err == nil {
			_, p.err = column.WriteRowValues(p.batch[i])
		}
		p.batch[i], p.filled[i] = p.batch[i][:0], 0
	}
	p.group += p.rows
	p.rows = 0
	if p.group >= parquetRowGroup && p.err == nil {
		p.group, p.err = 0, p.w.Flush()
	}
}

func (p *parquetTable) close() error {
	if p.rows > 0 {
		p.flush()
	}
	if p.err != nil {
		return p.err
	}
	return p.w.Close()
}

func (p *parquetTable) notes() []string { return nil }

// parquetRow is the schema of a row. A Group would sort the columns by name.
type parquetRow struct {
	parquet.Group
	fields []parquet.Field
}

func (r parquetRow) Fields() []parquet.Field { return r.fields }

// parquetColumn is a column of the schema.
type parquetColumn struct {
	parquet.Node
	name string
}

func (c parquetColumn) Name() string { return c.name }

// Value is for rows that are Go values, of which there are none.
func (c parquetColumn) Value(reflect.Value) reflect.Value { return reflect.Value{} }

// newParquetRow uses only plain and dictionary encoding. The delta encodings are smaller,
// but fastparquet refuses or misreads them.
func newParquetRow(columns []Column) parquetRow {
	word := parquet.Encoded(parquet.String(), &parquet.RLEDictionary)
	nodes := map[Type]parquet.Node{
		Integer: parquet.Int(64), Boolean: parquet.Leaf(parquet.BooleanType), Text: word,
		Real: parquet.Leaf(parquet.DoubleType), Integers: parquet.List(parquet.Int(64)), Texts: parquet.List(word),
	}
	r := parquetRow{Group: parquet.Group{}}
	for _, c := range columns {
		node := nodes[c.Type]
		if c.Name == "id" { // seldom twice the same
			node = parquet.Encoded(parquet.String(), &parquet.Plain)
		}
		r.Group[c.Name] = parquet.Optional(node)
		r.fields = append(r.fields, parquetColumn{r.Group[c.Name], c.Name})
	}
	return r
}
