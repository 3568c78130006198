package wire

import (
	"encoding/binary"
	"errors"
	"reflect"
	"syscall"
	"time"
	"unsafe"
)

// The codec copies a graph of values, with unexported fields and cycles, between programs that have the same types.
// It omits functions and time zones. The only interface that it supports is an error that holds a syscall.Errno.

var (
	errMalformed = errors.New("wire: malformed frame")
	errorType    = reflect.TypeFor[error]()
	zoneType     = reflect.TypeFor[*time.Location]()
)

// exported returns an addressable value without the restrictions of an unexported field.
func exported(v reflect.Value) reflect.Value {
	if v.CanSet() {
		return v
	}
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

// memory returns the bytes of an addressable number.
func memory(v reflect.Value) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(v.UnsafeAddr())), v.Type().Size())
}

type encoder struct {
	data []byte
	ids  map[any]int // of pointers, from 1
}

func (e *encoder) count(n int) { e.data = binary.AppendUvarint(e.data, uint64(n)) }

func (e *encoder) value(v reflect.Value) {
	v = exported(v)
	switch kind := v.Kind(); {
	case kind <= reflect.Complex128:
		e.data = append(e.data, memory(v)...)
	case kind == reflect.String:
		e.count(v.Len())
		e.data = append(e.data, v.String()...)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			e.value(v.Field(i))
		}
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		e.count(v.Len())
		e.data = append(e.data, v.Bytes()...)
	case kind == reflect.Slice:
		e.count(v.Len())
		fallthrough
	case kind == reflect.Array:
		for i := range v.Len() {
			e.value(v.Index(i))
		}
	case kind == reflect.Map:
		e.count(v.Len())
		key, elem := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		for entry := v.MapRange(); entry.Next(); {
			key.SetIterKey(entry)
			elem.SetIterValue(entry)
			e.value(key)
			e.value(elem)
		}
	case kind == reflect.Func, v.Type() == zoneType:
	case kind != reflect.Pointer && v.Type() != errorType:
		panic("wire: can't encode " + v.Type().String())
	case v.IsNil():
		e.count(0)
	case kind == reflect.Pointer:
		e.pointer(v)
	default:
		e.count(int(v.Interface().(syscall.Errno)))
	}
}

func (e *encoder) pointer(v reflect.Value) {
	if id, known := e.ids[v.Interface()]; known {
		e.count(id)
		return
	}
	if e.ids == nil {
		e.ids = map[any]int{}
	}
	id := len(e.ids) + 1
	e.ids[v.Interface()] = id
	e.count(id)
	e.value(v.Elem())
}

// After an error, a decoder has no data left and yields zeros.
type decoder struct {
	data     []byte
	pointers []reflect.Value
	err      error
}

func (d *decoder) fail() { d.data, d.err = nil, errMalformed }

func (d *decoder) count(limit int) int {
	n, size := binary.Uvarint(d.data)
	if size <= 0 || n > uint64(limit) {
		d.fail()
		return 0
	}
	d.data = d.data[size:]
	return int(n)
}

func (d *decoder) length() int { return d.count(len(d.data)) }

func (d *decoder) take(n int) (b []byte) {
	if n > len(d.data) {
		d.fail()
	} else if n > 0 {
		b, d.data = d.data[:n:n], d.data[n:]
	}
	return b
}

// value fills v, which must be zero.
func (d *decoder) value(v reflect.Value) {
	const maxErrno = 4095
	v = exported(v)
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		v.SetBool(d.count(1) == 1)
	case kind <= reflect.Complex128:
		number := memory(v)
		copy(number, d.take(len(number)))
	case kind == reflect.String:
		v.SetString(string(d.take(d.length())))
	case kind == reflect.Struct:
		for i := range v.NumField() {
			d.value(v.Field(i))
		}
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes(d.take(d.length()))
	case kind == reflect.Slice:
		for i, n := 0, d.length(); i < n && d.err == nil; i++ {
			v.Grow(1) // a wrong length must not allocate
			v.SetLen(i + 1)
			d.value(v.Index(i))
		}
	case kind == reflect.Array:
		for i := range v.Len() {
			d.value(v.Index(i))
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for n := d.length(); n > 0 && d.err == nil; n-- {
			key, elem := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			d.value(key)
			d.value(elem)
			v.SetMapIndex(key, elem)
		}
	case kind == reflect.Func, v.Type() == zoneType:
	case kind == reflect.Pointer:
		d.pointer(v)
	default:
		if errno := syscall.Errno(d.count(maxErrno)); errno != 0 {
			v.Set(reflect.ValueOf(errno))
		}
	}
}

func (d *decoder) pointer(v reflect.Value) {
	switch id := d.count(len(d.pointers) + 1); {
	case id == 0:
	case id > len(d.pointers):
		p := reflect.New(v.Type().Elem())
		d.pointers = append(d.pointers, p)
		v.Set(p)
		d.value(p.Elem())
	case d.pointers[id-1].Type() == v.Type():
		v.Set(d.pointers[id-1])
	default:
		d.fail()
	}
}
