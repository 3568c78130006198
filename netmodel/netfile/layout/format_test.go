package layout

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestFormat(t *testing.T) {
	for _, c := range []struct {
		text, format string
		certain      bool
	}{
		{`{"links": []}`, "json", true},
		{`<?xml version="1.0"?>`, "graphml", true},
		{"strict digraph net {", "dot", true},
		{"graph {", "dot", true},
		{"graph\n[", "gml", true},
		{`Creator "yFiles"`, "gml", true},
		{"source,target", "", false},
		{"graph = { a = 1 }", "", false},

		// Each network is followed by a scenario that begins alike.
		{`[{"source": "a", "target": "b"}]`, "json", false},
		{"[topology]", "json", false},
		{"Version 1", "gml", false},
		{"version = 5", "gml", false},
	} {
		format, certain := Format(c.text)
		assert.Equal(t, c.format, format, c.text)
		assert.Equal(t, c.certain, certain, c.text)
	}
}
