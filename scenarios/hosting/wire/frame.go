package wire

import (
	"encoding/binary"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
)

// A command reads each Input from one descriptor, and writes a slice of Actions to the other. It exits at the end of its input.
const (
	InputDescriptor  = 3
	ActionDescriptor = 4
)

// Variable makes a binary act as a command. Its value is the descriptor from which the command learns how to start.
const Variable = "MESHSIM_GUEST"

// Environ returns the real environment for the first start of a command.
func Environ(env []string) []string { return EnvironFrom(InputDescriptor, env) }

// EnvironFrom is Environ with another value of Variable. Goroutines take turns, so more threads would only cost time.
func EnvironFrom(descriptor int, env []string) []string {
	all := []string{fmt.Sprint(Variable, "=", descriptor), "GOMAXPROCS=1"}
	for _, variable := range env {
		if name, _, _ := strings.Cut(variable, "="); slices.Contains(runtimeVariables, name) {
			all = append(all, variable)
		}
	}
	return all
}

// runtimeVariables are read before the guest sets the program's environment. No others may reach the real process:
// LD_PRELOAD would run code outside the simulation, and an empty Variable would run the whole program there.
var runtimeVariables = []string{"GODEBUG", "GOGC", "GOMEMLIMIT"}

// MaxFrame limits the size of an encoded value on a pipe.
const MaxFrame = 256 << 20

const headerSize = 4

var errLongFrame = fmt.Errorf("wire: a frame exceeds %d MiB", MaxFrame>>20)

// Append appends the encoding of the value to which p points.
func Append(data []byte, p any) []byte {
	e := encoder{data: data}
	e.value(reflect.ValueOf(p).Elem())
	return e.data
}

// Decode is the inverse of Append. Byte slices in the result refer to data; empty slices are nil, and maps never are.
func Decode(data []byte, p any) error {
	d, v := decoder{data: data}, reflect.ValueOf(p).Elem()
	v.SetZero()
	d.value(v)
	if len(d.data) > 0 {
		return errMalformed
	}
	return d.err
}

// Write sends the value to which p points, in one frame.
func Write(w io.Writer, p any) error {
	frame := Append(make([]byte, headerSize, 256), p)
	if len(frame)-headerSize > MaxFrame {
		return errLongFrame
	}
	binary.LittleEndian.PutUint32(frame, uint32(len(frame)-headerSize))
	_, err := w.Write(frame)
	return err
}

// Read is the inverse of Write.
func Read(r io.Reader, p any) error {
	var header [headerSize]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return err
	}
	size := binary.LittleEndian.Uint32(header[:])
	if size > MaxFrame {
		return errLongFrame
	}
	data := make([]byte, size)
	if _, err := io.ReadFull(r, data); err != nil {
		return err
	}
	return Decode(data, p)
}
