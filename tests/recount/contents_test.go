//go:build full

package recount

import (
	"maps"
	"slices"

	"github.com/tidwall/gjson"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/trace"
)

// content is what an envelope contains, and events omit.
type content struct {
	claim string // its id
	file  int32  // trace.Flow.File
}

// overhear returns options with which a run stores the contents of its envelopes by id.
func overhear(contents map[string]content) scenarios.Options {
	hear := func(e *mesh.Envelope) {
		c := content{file: e.Flow.File}
		if _, external := e.Payload.(mesh.RawPayload); e.Type == "LIP_EVIDENCE" && e.Payload != nil && !external {
			c.claim = gjson.GetBytes(e.Payload.AppendJSON(nil), "payload.id").Str
		}
		contents[e.ID.String()] = c
	}
	return scenarios.Options{OnSent: hear, OnOffered: hear, Sinks: []trace.Sink{unsentContents(contents)}}
}

// unsentContents is a sink that adds the messages which never become an envelope.
type unsentContents map[string]content

func (unsentContents) ReadsAnnotations() {}

func (c unsentContents) Emit(e *trace.Event) {
	if e.Kind == trace.MessageUnsent {
		c[e.ID.String()] = content{file: e.Flow.File}
	}
}

// fileRow replaces the flow of an event if that is the number of a row.
type fileRow struct {
	file int32
	row  float64
}

func (r *countedRun) addFiles(contents map[string]content) {
	for _, e := range slices.AppendSeq(slices.Clone(r.events), maps.Values(r.firstUnsent)) {
		if row, is := e.Flow.(float64); is {
			e.Flow = fileRow{contents[e.ID].file, row}
		}
	}
}
