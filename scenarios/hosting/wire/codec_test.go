package wire

import (
	"bytes"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

type graph struct {
	input    Input
	err      error
	pair     [2]int16
	parent   *graph
	children map[string]*graph
}

func sampleGraph() *graph {
	root := &graph{err: syscall.Errno(32), pair: [2]int16{-1, 2}, input: Input{
		Kind: Receive, From: Everyone, Packet: []byte{0, 1}, View: View{DiskKept: true}, Program: &Program{Args: []string{"a", ""}},
	}}
	child := &graph{parent: root, children: map[string]*graph{}}
	root.children = map[string]*graph{"a": child, "b": child, "c": nil}
	return root
}

func TestFramesKeepSharingAndCycles(t *testing.T) {
	var pipe bytes.Buffer
	want, got := sampleGraph(), new(graph)
	require.NoError(t, Write(&pipe, &want))
	require.NoError(t, Read(&pipe, &got))
	require.Equal(t, want, got)
	require.Same(t, got.children["a"], got.children["b"])
	require.Same(t, got, got.children["a"].parent)
}

func TestWrongLengthsAreErrors(t *testing.T) {
	g := sampleGraph()
	data := Append(nil, &g)
	for size := range data {
		require.ErrorIs(t, Decode(data[:size], &g), errMalformed)
	}
	require.ErrorIs(t, Decode(append(data, 0), &g), errMalformed)
	require.ErrorIs(t, Read(strings.NewReader("text"), &g), errLongFrame)
}

func FuzzDecode(f *testing.F) {
	f.Add(Append(nil, new(sampleGraph())))
	f.Add(Append(nil, &[]Action{{Kind: Send, Name: "TCP", Data: []byte{1}, Value: 0.5}}))
	f.Fuzz(func(t *testing.T, data []byte) {
		_ = Decode(data, new([]Action))
		var first, second *graph
		if Decode(data, &first) == nil {
			require.NoError(t, Decode(Append(nil, &first), &second))
			require.Equal(t, first, second)
		}
	})
}
