package export

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"reflect"
	"strconv"
	"unsafe"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

var parquetFormat = Format{
	Name: "parquet", Doc: "a table with typed columns", Opens: "DuckDB, pandas, Polars, Spark", Endings: []string{".parquet"}, Binary: true, Tables: true,
	open: func(w io.Writer, r *Run) (encoder, error) {
		return openTable(r, func(t *Table) tableWriter { return newParquet(w, t, r) })
	},
}

const (
	parquetBatch    = 1 << 10 // rows that are handed on at once
	parquetRowGroup = 1 << 18 // rows that are gathered in memory
	parquetBuffer   = 1 << 12 // bytes; the buffer of an open column grows by this much
)

// parquetTable writes a table column by column. Any cell may be null.
//
// A sweep may have 100,000 columns, but a writer of the library takes 12 KB for each, and panics beyond 65,535.
// So the library writes each column of a row group as a file of its own, and parquetFile joins these.
// If the table fits into one batch, a single writer serves all columns of a type in turn.
type parquetTable struct {
	name    string
	columns []Column
	batch   [][]parquet.Value // by column
	filled  []int             // rows of a column in the batch; those that it lacks are null
	rows    int               // in the batch
	group   int               // rows in the row group, without the batch

	options []parquet.WriterOption
	open    []*columnWriter // by column; nil between row groups
	idle    map[parquet.Node][]*columnWriter
	encoded bytes.Buffer // writers write only when they are closed, so they share this
	file    *parquetFile
	err     error
}

// columnWriter writes a file of one column. It gets values, so its type of rows doesn't matter.
type columnWriter = parquet.GenericWriter[any]

func newParquet(w io.Writer, t *Table, r *Run) *parquetTable {
	n := len(t.Columns)
	return &parquetTable{
		name: t.Name, columns: t.Columns, batch: make([][]parquet.Value, n), filled: make([]int, n),
		options: []parquet.WriterOption{
			parquet.Compression(&parquet.Zstd), parquet.DataPageVersion(1), parquet.CreatedBy("meshsim", r.Header.Meshsim, ""),
			parquet.ColumnPageBuffers(parquet.NewChunkBufferPool(parquetBuffer)), parquet.WriteBufferSize(0),
			parquet.KeyValueMetadata("meshsim.scenario", r.Header.Scenario),
			parquet.KeyValueMetadata("meshsim.seed", strconv.FormatUint(uint64(r.Header.Seed), 10)),
		},
		open: make([]*columnWriter, n), idle: map[parquet.Node][]*columnWriter{},
		file: &parquetFile{w: w, columns: n},
	}
}

// cell adds values to the batch. They all name column 0, which is the only one of their writer.
func (p *parquetTable) cell(column int, v cell) {
	if v.null {
		return
	}
	p.fill(column)
	p.filled[column]++
	values := p.batch[column]
	switch t := p.columns[column].Type; {
	case t == Integer:
		values = append(values, parquet.Int64Value(v.integer).Level(0, 1, 0))
	case t == Real:
		values = append(values, parquet.DoubleValue(v.real).Level(0, 1, 0))
	case t == Boolean:
		values = append(values, parquet.BooleanValue(v.boolean).Level(0, 1, 0))
	case t == Text:
		values = append(values, textValue(v.text).Level(0, 1, 0))
	case len(v.integers)+len(v.texts) == 0:
		values = append(values, parquet.NullValue().Level(0, 1, 0))
	default:
		again := 0 // of an element that goes on with a list
		for _, n := range v.integers {
			values = append(values, parquet.Int64Value(int64(n)).Level(again, 2, 0))
			again = 1
		}
		for _, s := range v.texts {
			values = append(values, textValue(s).Level(again, 2, 0))
			again = 1
		}
	}
	p.batch[column] = values
}

// nulls are cells without a value.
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
	p.rows++
	if p.rows == parquetBatch {
		p.flush(p.group+p.rows >= parquetRowGroup)
	}
}

// flush hands the batch on.
func (p *parquetTable) flush(endsGroup bool) {
	for i := range p.columns {
		p.fill(i)
		if p.err == nil {
			_, p.err = p.writer(i).ColumnWriters()[0].WriteRowValues(p.batch[i])
		}
		if p.err == nil && endsGroup {
			p.err = p.closeColumn(i)
		}
		p.batch[i], p.filled[i] = p.batch[i][:0], 0
	}
	p.group += p.rows
	p.rows = 0
	if endsGroup {
		p.group = 0
	}
}

// writer returns the writer of a column, which it opens if necessary.
func (p *parquetTable) writer(column int) *columnWriter {
	if p.open[column] != nil {
		return p.open[column]
	}
	node := parquetNode(p.columns[column])
	if idle := p.idle[node]; len(idle) > 0 {
		p.open[column] = idle[len(idle)-1]
		p.idle[node] = idle[:len(idle)-1]
	} else {
		schema := parquet.NewSchema(p.name, parquet.Group{"unnamed": node})
		p.open[column] = parquet.NewGenericWriter[any](&p.encoded, append(p.options, schema)...)
	}
	return p.open[column]
}

// closeColumn moves a column of the row group to the file, and frees its writer.
func (p *parquetTable) closeColumn(column int) error {
	w := p.open[column]
	if err := w.Close(); err != nil {
		return err
	}
	err := p.file.add(p.columns[column].Name, w.File(), p.encoded.Bytes())
	p.encoded.Reset()
	w.Reset(&p.encoded)
	node := parquetNode(p.columns[column])
	p.idle[node] = append(p.idle[node], w)
	p.open[column] = nil
	return err
}

func (p *parquetTable) close() error {
	p.flush(true) // also without rows, for the schema
	if p.err != nil {
		return p.err
	}
	return p.file.close()
}

func (p *parquetTable) notes() []string { return nil }

// Columns use only plain and dictionary encoding. The delta encodings are smaller,
// but fastparquet refuses or misreads them.
var (
	parquetWord  = parquet.Encoded(parquet.String(), &parquet.RLEDictionary)
	parquetID    = parquet.Optional(parquet.Encoded(parquet.String(), &parquet.Plain)) // seldom twice the same
	parquetNodes = map[Type]parquet.Node{
		Integer:  parquet.Optional(parquet.Int(64)),
		Boolean:  parquet.Optional(parquet.Leaf(parquet.BooleanType)),
		Text:     parquet.Optional(parquetWord),
		Real:     parquet.Optional(parquet.Leaf(parquet.DoubleType)),
		Integers: parquet.Optional(parquet.List(parquet.Int(64))),
		Texts:    parquet.Optional(parquet.List(parquetWord)),
	}
)

func parquetNode(c Column) parquet.Node {
	if c.Name == "id" {
		return parquetID
	}
	return parquetNodes[c.Type]
}

// parquetMagic begins and ends a file.
const parquetMagic = "PAR1"

// parquetFile joins files of one column into the file that the library would write for the whole table:
// the chunks of all row groups, their column indexes, their offset indexes, and the footer.
type parquetFile struct {
	w       io.Writer
	size    int64 // written so far
	columns int

	// Until close, the footer locates each index within its buffer.
	footer        parquetFooter
	columnIndexes bytes.Buffer
	offsetIndexes bytes.Buffer
}

func (f *parquetFile) Write(b []byte) (int, error) {
	n, err := f.w.Write(b)
	f.size += int64(n)
	return n, err
}

// add appends the next column from its file, which has at most one row group.
func (f *parquetFile) add(name string, file parquet.FileView, encoded []byte) error {
	source := file.Metadata()
	if f.size == 0 {
		if err := f.begin(source); err != nil {
			return err
		}
	}
	if len(f.footer.ColumnOrders) < f.columns { // later row groups repeat the schema
		field := source.Schema[1]
		field.Name = name
		f.footer.Schema = append(append(f.footer.Schema, field), source.Schema[2:]...)
		f.footer.ColumnOrders = append(f.footer.ColumnOrders, source.ColumnOrders...)
	}
	if source.NumRows == 0 {
		return nil
	}
	chunk := &source.RowGroups[0].Columns[0]
	chunk.MetaData.PathInSchema[0] = name
	return f.addChunk(f.openGroup(source.NumRows), chunk, &file.OffsetIndexes()[0], encoded)
}

// begin takes what describes the whole table from the file of its first column.
func (f *parquetFile) begin(first *format.FileMetaData) error {
	root := first.Schema[0]
	root.NumChildren.Set(int32(f.columns))
	f.footer = parquetFooter{
		Version: first.Version, CreatedBy: first.CreatedBy, KeyValueMetadata: first.KeyValueMetadata,
		Schema: append(make([]format.SchemaElement, 0, 1+f.columns), root),
	}
	_, err := io.WriteString(f, parquetMagic)
	return err
}

// openGroup returns the row group that lacks columns, which may be a new one.
func (f *parquetFile) openGroup(rows int64) *parquetGroup {
	n := len(f.footer.RowGroups)
	if n == 0 || len(f.footer.RowGroups[n-1].Columns) == f.columns {
		f.footer.NumRows += rows
		f.footer.RowGroups = append(f.footer.RowGroups, parquetGroup{
			Columns: make([]parquetChunk, 0, f.columns), NumRows: rows, FileOffset: f.size, Ordinal: int16(n),
		})
	}
	return &f.footer.RowGroups[len(f.footer.RowGroups)-1]
}

// addChunk copies the pages of a chunk, and shifts the offsets that point to them.
func (f *parquetFile) addChunk(group *parquetGroup, chunk *format.ColumnChunk, pages *format.OffsetIndex, encoded []byte) error {
	meta := &chunk.MetaData
	shift := f.size - int64(len(parquetMagic))
	meta.DataPageOffset += shift
	if meta.DictionaryPageOffset != 0 {
		meta.DictionaryPageOffset += shift
	}
	for i := range pages.PageLocations {
		pages.PageLocations[i].Offset += shift
	}
	encodedMeta, metaErr := thrift.Marshal(new(thrift.CompactProtocol), meta)
	offsetIndex, indexErr := thrift.Marshal(new(thrift.CompactProtocol), pages)
	group.Columns = append(group.Columns, parquetChunk{
		MetaData:          thriftStruct(encodedMeta),
		OffsetIndexOffset: int64(f.offsetIndexes.Len()), OffsetIndexLength: int32(len(offsetIndex)),
		ColumnIndexOffset: int64(f.columnIndexes.Len()), ColumnIndexLength: chunk.ColumnIndexLength,
	})
	group.TotalByteSize += meta.TotalUncompressedSize
	group.TotalCompressedSize += meta.TotalCompressedSize
	f.offsetIndexes.Write(offsetIndex)
	f.columnIndexes.Write(encoded[chunk.ColumnIndexOffset:][:chunk.ColumnIndexLength])
	_, err := f.Write(encoded[len(parquetMagic):][:meta.TotalCompressedSize])
	return cmp.Or(metaErr, indexErr, err)
}

func (f *parquetFile) close() error {
	for _, group := range f.footer.RowGroups {
		for i := range group.Columns {
			chunk := &group.Columns[i]
			chunk.OffsetIndexOffset += f.size + int64(f.columnIndexes.Len())
			chunk.ColumnIndexOffset += f.size
			if chunk.ColumnIndexLength == 0 { // the library omitted it
				chunk.ColumnIndexOffset = 0
			}
		}
	}
	if _, err := io.Copy(f, io.MultiReader(&f.columnIndexes, &f.offsetIndexes)); err != nil {
		return err
	}
	start := f.size
	if err := thrift.NewEncoder(new(thrift.CompactProtocol).NewWriter(f)).Encode(&f.footer); err != nil {
		return err
	}
	length := binary.LittleEndian.AppendUint32(nil, uint32(f.size-start))
	_, err := f.Write(append(length, parquetMagic...))
	return err
}

// parquetFooter, parquetGroup and parquetChunk are FileMetaData, RowGroup and ColumnChunk of package format,
// but keep the metadata of each chunk encoded, which takes a quarter of the memory.
type (
	parquetFooter struct {
		Version          int32                  `thrift:"1,required"`
		Schema           []format.SchemaElement `thrift:"2,required"`
		NumRows          int64                  `thrift:"3,required"`
		RowGroups        []parquetGroup         `thrift:"4,required"`
		KeyValueMetadata []format.KeyValue      `thrift:"5,optional"`
		CreatedBy        string                 `thrift:"6,optional"`
		ColumnOrders     []format.ColumnOrder   `thrift:"7,optional"`
	}
	parquetGroup struct {
		Columns             []parquetChunk         `thrift:"1,required"`
		TotalByteSize       int64                  `thrift:"2,required"`
		NumRows             int64                  `thrift:"3,required"`
		SortingColumns      []format.SortingColumn `thrift:"4,optional,writezero"` // empty
		FileOffset          int64                  `thrift:"5,optional"`
		TotalCompressedSize int64                  `thrift:"6,optional"`
		Ordinal             int16                  `thrift:"7,optional,writezero"`
	}
	parquetChunk struct {
		FileOffset        int64        `thrift:"2,required"`
		MetaData          thriftStruct `thrift:"3,required"`
		OffsetIndexOffset int64        `thrift:"4,optional"`
		OffsetIndexLength int32        `thrift:"5,optional"`
		ColumnIndexOffset int64        `thrift:"6,optional"`
		ColumnIndexLength int32        `thrift:"7,optional"`
	}
)

// thriftStruct is a struct that is already encoded. It implements thrift.Value, for writing only.
type thriftStruct string

func (thriftStruct) Type() thrift.Type { return thrift.STRUCT }

func (thriftStruct) EncodeFunc(thrift.EncodeFuncCache) thrift.EncodeFunc {
	return func(w thrift.Writer, v reflect.Value, _ thrift.Flags) error {
		_, err := io.WriteString(w.Writer(), v.String())
		return err
	}
}

func (thriftStruct) DecodeFunc(thrift.DecodeFuncCache) thrift.DecodeFunc { return nil }

func (thriftStruct) NullFunc() thrift.NullFunc { return reflect.Value.IsZero }
